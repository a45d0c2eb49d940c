import { describe, expect, it } from "vitest";
import { surveyFiles } from "../open/survey.ts";
import { bytes, chunk, f64, u32 } from "../testing/binary-files.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";

const table = (titles: readonly string[], stepMs = 8) =>
	fileOf(
		"t.csv",
		[["time_ms", ...titles], ...[0, 1, 2, 3].map((row) => [row * stepMs, ...titles.map(() => row)])].join(
			"\n",
		),
	);
const typesOf = async (...args: Parameters<typeof readAll>) =>
	(await readAll(...args)).signals.map(({ signal }) => signal.type);

describe("types from names", () => {
	it.each([
		["ecg", ["ECG - ECG100C", "ECG (.05 - 150 Hz)", "P1_ECG", "ECGBIT", "Shimmer_40AC_ECG_LL-RA_24BIT_CAL"]],
		["ecg", ["I", "II", "aVR", "V1", "V", "MLII", "Lead I"]],
		["ppg", ["PLETH", "PPG_A13", "Pulse - PPG100C", "cardiac", "BVP"]],
		[
			"respiration",
			[
				"RSP - RSP100C",
				"Resp oro-nasal",
				"PZT",
				"chest_belt_1",
				"respiratory",
				"Shimmer_40AC_ECG_RESP_24BIT_CAL",
			],
		],
		["eda", ["EDA - GSR100C", "Shimmer_40AC_GSR_Skin_Conductance_CAL"]],
		// A heart rate, but the values 0 to 3 do not fit it.
		["other_number", ["ECG_Rate"]],
		["breathing_rate", ["RESP [/min]"]],
		[undefined, ["ECG_R_Peaks", "PPG quality", "GSR_Range", "ECG_EMG_Status1", "response", "V1", "I"]],
	])("%s: %j", async (type, titles) => {
		expect(await typesOf([table(titles)])).toEqual(titles.map(() => type));
	});

	it("does not take a pulse rate for a pulse wave", async () => {
		expect(await typesOf([table(["Pulse"], 1_000)])).toEqual(["other_number"]);
	});

	it("reports each guess and each waveform without a type, also in a preview, but not a type that the user chose", async () => {
		const files = [table(["II", "PLETH", "RESP", "constructor"])];
		const options = { signals: { RESP: { type: "eda" } } };
		expect(await typesOf(files, options)).toEqual(["ecg", "ppg", "eda", undefined]);
		expect((await surveyFiles(files, options, NOW)).notes.slice(-2).map(({ message }) => message)).toEqual([
			"t.csv: these types were guessed from names: II (ecg), PLETH (ppg).",
			"t.csv: these signals have no type, which an analysis needs: constructor.",
		]);
	});

	it.each([
		["acceleration", false],
		["Accel X", false],
		["acc_z (g)", false],
		["ax", false],
		["gyro_y", false],
		["vertical (m/s²)", false],
		["yaw (deg/s)", false],
		["accuracy of fit", true],
		["max", true],
		["A2 (mV)", true],
	])("asks for a type only if one could fit: %s", async (title, asks) => {
		const { notes } = await surveyFiles([table([title])], {}, NOW);
		expect(notes.some(({ message }) => message.includes("have no type"))).toBe(asks);
	});
});

it.each([
	["ECG", ["<label>Strap</label>"], ["ecg"]],
	["EEG", ["<label>ECG</label><type>PPG</type>"], ["ppg"]],
	["EEG", ["C3", "ECG", "Trigger"].map((name) => `<label>${name}</label>`), ["eeg", "ecg", undefined]],
])("uses the types that an XDF stream of %s declares: %j", async (type, channels, types) => {
	const header = `<info><name>S</name><type>${type}</type><channel_count>${channels.length}</channel_count><nominal_srate>100</nominal_srate><channel_format>double64</channel_format><desc><channels>${channels.map((each) => `<channel>${each}</channel>`).join("")}</channels></desc></info>`;
	const samples = chunk(3, u32(1), [1, 1, 8], f64(5, ...channels.map(() => 1)));
	expect(await typesOf([fileOf("a.xdf", bytes("XDF:", chunk(2, u32(1), header), samples))])).toEqual(types);
});
