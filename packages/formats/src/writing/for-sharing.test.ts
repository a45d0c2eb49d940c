import { expect, it } from "vitest";
import { readmeOf } from "../bids/bids-readme.ts";
import type { ExportedSignal } from "./exported-signals.ts";
import { forSharing, type SharedContent } from "./for-sharing.ts";

const signalOf = (attributeId: string, more: Partial<ExportedSignal> = {}): ExportedSignal => ({
	sensorId: "jane-doe-3fa4b2c1",
	sensorName: "Kim's force plate",
	attributeId,
	attributeType: "numeric",
	displayName: null,
	unit: null,
	rateHz: null,
	provenance: "replayed",
	source: "Imported from Öztürk P017.csv (Table)",
	clockOffsetMs: null,
	precision: 64,
	fields: [],
	async *read() {},
	...more,
});

const share = (...signals: ExportedSignal[]): Promise<SharedContent> =>
	forSharing({ signals, notes: [], people: ["Anne Müller", "Bo Sample"], nowMs: 0 });

it.each([
	"grip_force",
	"EXG_Channel_3",
	"soleus_left",
	"distance_from_table",
	"pm10_0",
	"elbow_angle",
	"hr_max",
])("keeps the signal name %s", async (name) => {
	expect(await share(signalOf(name))).toMatchObject({ signals: [{ attributeId: name }], renamed: [] });
});

it.each([
	["hr_jane_smith", "hr"],
	["janehr", "numeric"],
	["KimGrip", "numeric"],
	["grip_force_Anne", "grip_force"],
	["ecg_Mueller", "ecg"],
	["ecg_Muller2", "ecg"],
	["emg_bo", "emg"],
	["emg_sample", "emg"],
	["Ozturk_Gyro_X", "Gyro_X"],
	["p017_eda", "eda"],
	["ecg_1971-03-04", "ecg"],
])("reduces the signal name %s to %s", async (name, reduced) => {
	expect(await share(signalOf(name))).toMatchObject({
		signals: [{ attributeId: reduced }],
		renamed: [reduced],
	});
});

it("lists what was left out, without repeating it", async () => {
	const shared = await share(
		signalOf("hr_jane"),
		signalOf("VO2", { unit: "mL/kg/min" }),
		signalOf("load", { unit: "Kim" }),
		signalOf("kim_position", { attributeType: "geolocation" }),
	);
	const readme = readmeOf(shared);
	expect(shared.signals.map(({ unit }) => unit)).toEqual([null, "mL/kg/min", null]);
	expect(readme).toContain("positions or structured values: 1 (");
	expect(readme).toContain("name of a person, sensor or file: 1 (hr)");
	expect(readme).toContain("such a name: 1 (load)");
	expect(readme).not.toMatch(/jane|kim/i);
});
