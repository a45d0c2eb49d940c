import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { typeOfAttribute } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { UnpackBudget } from "../archive/unpack-budget.ts";
import { unzip } from "../archive/unzip.ts";
import { cellsOf } from "../table/cells.ts";
import { borrowed } from "../testing/exported-signal.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";
import type { ExportedNote, ExportedSignal } from "../writing/exported-signals.ts";
import { type ExportFormat, WRITERS } from "./writers.ts";

const START = Date.UTC(2025, 5, 1, 12);

/** Returns a signal that yields its samples in pages of three. */
function signalOf(
	attributeType: string,
	values: readonly unknown[],
	{
		times = values.map((_, k) => START + (k * 1_000) / 360),
		...more
	}: Partial<ExportedSignal> & { times?: readonly number[] } = {},
): ExportedSignal {
	const type = typeOfAttribute({ attribute_id: attributeType, attribute_type: attributeType });
	const fields = type.shape === "vector" ? type.fields.map(({ name, unit = null }) => ({ name, unit })) : [];
	const stride = Math.max(1, fields.length);
	const precision = type.shape === "structured" ? "json" : (type.precision ?? 32);
	return {
		sensorId: "s:1",
		sensorName: 'Ann, "left"',
		attributeId: attributeType,
		attributeType,
		displayName: null,
		unit: type.unit,
		rateHz: 360,
		provenance: "real",
		source: null,
		clockOffsetMs: 12.5,
		precision,
		fields,
		...more,
		read: async function* () {
			for (let at = 0; at < times.length; at += 3) {
				const page = values.slice(at * stride, (at + 3) * stride);
				yield* borrowed({
					times: Float64Array.from(times.slice(at, at + 3)),
					values: precision === "json" ? (page as never) : Float64Array.from(page as number[]),
				});
			}
		},
	};
}

async function write(
	format: ExportFormat,
	signals: readonly ExportedSignal[],
	notes: readonly ExportedNote[] = [],
) {
	const pieces: Uint8Array[] = [];
	for await (const piece of WRITERS[format].write({ signals, notes, nowMs: NOW }))
		pieces.push(typeof piece === "string" ? new TextEncoder().encode(piece) : piece);
	return Buffer.concat(pieces);
}

async function again(
	format: ExportFormat,
	signals: readonly ExportedSignal[],
	notes: readonly ExportedNote[] = [],
) {
	const content = await write(format, signals, notes);
	return (await readAll([fileOf(`a.${WRITERS[format].extension}`, content, 1_000)])).signals;
}

/** Returns the texts of an archive's files by path. */
async function unpacked(content: Buffer): Promise<Record<string, string>> {
	const archive = fileOf("a.zip", content);
	const texts: Record<string, string> = {};
	for (const file of await unzip(archive, new UnpackBudget([archive], 1e9))) {
		const bytes = await buffer(file.open());
		texts[file.name] = (file.name.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString();
	}
	return texts;
}

const HISTORY_STEP = 1_024;
/** Rounds a time to the resolution of the history store. */
const stored = (ms: number) => Math.round(ms * HISTORY_STEP) / HISTORY_STEP;
const float32 = fc.oneof(fc.float({ noDefaultInfinity: true }), fc.constant(Number.NaN));
const float64 = fc.oneof(fc.double({ noDefaultInfinity: true }), fc.constant(Number.NaN));
const json = fc.oneof(
	fc.string({ unit: "binary" }),
	fc.jsonValue() as fc.Arbitrary<unknown>,
	fc.constantFrom("=1+1", "'=1", "-3", "NaN", "true", "", " a ", "a\r\nb", "@x"),
);

const KINDS: readonly (readonly [type: string, value: fc.Arbitrary<unknown>, stride: number])[] = [
	["ecg", float32, 1],
	["numeric", float64, 1],
	["accelerometer", float32, 3],
	["structured", json.map((value) => JSON.parse(JSON.stringify(value)) as unknown), 1],
];

describe.each(["csv", "csv-long", "ndjson"] as const)("%s round-trips times and values exactly", (format) => {
	it.each(KINDS)("%s", async (type, value, stride) => {
		await fc.assert(
			fc.property(
				fc.uniqueArray(fc.integer({ min: 1, max: 10_000_000 }), { minLength: 1, maxLength: 8 }),
				fc.array(value, { minLength: 8 * stride, maxLength: 8 * stride }),
				async (steps, all) => {
					const times = steps.toSorted((a, b) => a - b).map((step) => START + step / HISTORY_STEP);
					const values = all.slice(0, times.length * stride);
					const [read, ...more] = await again(format, [signalOf(type, values, { times })]);
					expect(more).toEqual([]);
					expect(read!.times.map(stored)).toEqual(times);
					expect(read!.signal).toMatchObject({
						attributeId: type,
						type,
						rateHz: 360,
						device: { key: "s:1", name: 'Ann, "left"' },
					});
					const isVector = stride > 1 && format !== "csv";
					const back = isVector
						? read!.values.flatMap((sample) =>
								["x", "y", "z"].map((axis) => (sample as Record<string, number>)[axis] ?? Number.NaN),
							)
						: read!.values;
					const narrow = (each: unknown) =>
						typeof each === "number" && type !== "numeric" && type !== "structured"
							? Math.fround(each)
							: each;
					// Tables do not preserve the sign of zero.
					expect(back.map(narrow).map((each) => (each === 0 ? 0 : each))).toEqual(
						values.map((each) => (each === 0 ? 0 : each)),
					);
				},
			),
			{ numRuns: 60 },
		);
	});
});

it("keeps the sensors of a table separate, with empty cells where a sensor has no sample", async () => {
	const [a, b] = [
		signalOf("heartrate", [60, 61, 62], { times: [START, START + 1_000, START + 2_000] }),
		signalOf("heartrate", [80], { times: [START + 1_000], sensorId: "s:2", sensorName: "Ben" }),
	];
	const text = (await write("csv", [a, b])).toString();
	expect(text.split("\r\n").filter((line) => !line.startsWith("#"))).toEqual([
		"time_utc,time_ms,s:1/heartrate [bpm],s:2/heartrate [bpm]",
		"2025-06-01T12:00:00.000Z,1748779200000,60,",
		"2025-06-01T12:00:01.000Z,1748779201000,61,80",
		"2025-06-01T12:00:02.000Z,1748779202000,62,",
		"",
	]);
	const read = await again("csv", [a, b]);
	expect(read.map(({ signal, values }) => [signal.device!.key, values])).toEqual([
		["s:1", [60, 61, 62]],
		["s:2", [80]],
	]);
});

it("does not mistake a wide table for a long one when signals are named signal and value", async () => {
	const signals = ["signal", "value"].map((attributeId) => signalOf("numeric", [1, 2], { attributeId }));
	expect((await again("csv", signals)).map(({ signal }) => signal.attributeId)).toEqual(["signal", "value"]);
});

it("escapes cells that a spreadsheet would run as formulas", async () => {
	const texts = ["=cmd|' /C calc'!A0", "+1+1", "-1+1", "@SUM(A1)", "\t=1"];
	const text = (await write("csv", [signalOf("structured", texts)])).toString();
	const cells = text
		.split("\r\n")
		.filter((line) => /^2025/.test(line))
		.map((line) => line.split(",").slice(2).join(",").replace(/^"/, ""));
	expect(cells.filter((cell) => /^[=+\-@\t]/.test(cell))).toEqual([]);
	expect(cells).toHaveLength(texts.length);
});

it.each(["csv", "csv-long"] as const)(
	"escapes formulas in the names and annotations of %s, for any separator",
	async (format) => {
		const texts = fc.string({ unit: fc.constantFrom(...",;\t\n \"'=+@x"), minLength: 1 });
		await fc.assert(
			fc.property(texts, async (text) => {
				const signals = [signalOf("structured", [text], { sensorName: text, source: text })];
				const notes = [{ atMs: START, untilMs: null, text, author: text }];
				const file = (await write(format, signals, notes)).toString();
				for (const separator of ",;\t") {
					const cells = file.split("\r\n").flatMap((line) => cellsOf(line, separator));
					expect(cells.filter((cell) => /^[=+@]/.test(cell))).toEqual([]);
				}
				expect(await again(format, signals, notes)).toMatchObject([
					{ signal: { device: { name: text } }, values: [text] },
				]);
			}),
			{ numRuns: 200, examples: [["x,=1+1"], ["x;=1+1"]] },
		);
	},
);

it.each([
	["edf", "ecg", [0.5, 0.25], [START, START + 4]],
	["gpx", "geolocation", [47, 8, 3, 402, 1, 180, 2], [START]],
] as const)(
	"%s describes its clocks and keeps two sensors with the same name separate",
	async (format, type, values, times) => {
		const group = ["a", "b"].map((sensorId) => signalOf(type, values, { sensorId, times, rateHz: 250 }));
		const content = await write(format, group);
		expect(content.toString()).toContain("UTC; device clock; server minus device: 12.5 ms");
		const { signals } = await readAll([fileOf("group", content)], { zone: "Asia/Tokyo" });
		expect(signals.map((each) => each.times)).toEqual([times, times]);
		expect(new Set(signals.map(({ signal }) => signal.device!.key)).size).toBe(2);
	},
);

it.each([51.2, 130, 256, 360])(
	"edf preserves every sample of a %d Hz signal with integer ms timestamps",
	async (rate) => {
		const values = Array.from({ length: 3_000 }, (_, k) => k);
		const times = values.map((k) => START + Math.round((k * 1_000) / rate));
		const read = async function* () {
			yield { times: Float64Array.from(times), values: Float64Array.from(values) };
		};
		const [back] = await again("edf", [{ ...signalOf("ecg", [], { rateHz: null }), read }]);
		expect([back!.signal.rateHz, back!.values]).toEqual([rate, values]);
	},
);

describe("edf", () => {
	it.each([
		["grip_force", "N", false],
		["level", null, false],
		["gastrocnemius_left", "mV", false],
		["gastrocnemius_muscle_of_the_left_leg", "mL/kg/min", true],
	])(
		"describes %s in %s by an annotation only if the header has no room",
		async (attributeId, unit, isAnnotated) => {
			const signal = signalOf("numeric", [1, 2, 3, 4], { attributeId, unit, clock: "server" });
			expect((await write("edf", [signal])).includes("Signal in this file")).toBe(isAnnotated);
			const [read] = await again("edf", [signal]);
			expect(read!.signal).toMatchObject({ attributeId, type: "numeric", unit });
		},
	);

	it("round-trips values on a decimal grid exactly, including gaps and annotations", async () => {
		await fc.assert(
			fc.property(
				fc.constantFrom(0, 1, 2, 3),
				fc.array(fc.option(fc.integer({ min: -30_000, max: 30_000 }), { nil: undefined }), {
					minLength: 1,
					maxLength: 30,
				}),
				async (decimals, steps) => {
					const samples = steps.flatMap((step, k) =>
						step === undefined
							? []
							: [{ time: START + 500 + k * 250, value: Math.fround(step / 10 ** decimals) }],
					);
					if (samples.length === 0) return;
					const signal = signalOf(
						"eeg",
						samples.map(({ value }) => value),
						{ times: samples.map(({ time }) => time), rateHz: 4 },
					);
					const [read] = await again("edf", [signal]);
					expect(read!.times).toEqual(samples.map(({ time }) => time));
					expect(read!.values.map((value) => Math.fround(value as number) + 0)).toEqual(
						samples.map(({ value }) => value + 0),
					);
				},
			),
			{ numRuns: 60 },
		);
		const notes = Array.from({ length: 30 }, (_, k) => ({
			atMs: START + k * 100,
			untilMs: k === 0 ? START + 500 : null,
			text: `Moment ${k}`,
			author: "Ann",
		}));
		const read = await again("edf", [signalOf("ecg", Array(720).fill(0.5))], notes);
		expect(read[1]!.values).toEqual(
			notes.map(({ text }, k) => (k === 0 ? { text: `${text} (Ann)`, duration_s: 0.5 } : `${text} (Ann)`)),
		);
		expect(read[1]!.times).toEqual(notes.map(({ atMs }) => atMs));
	});

	it("quantises other values to 16 bits of their range and omits very long pauses", async () => {
		const times = [0, 1, 2, 3_600_000_000, 3_600_000_001].map((ms) => START + ms * 4);
		const values = [-0.123456789, 1.5, 0.3333333, 0.1, 0.7];
		const signal = signalOf("ecg", values, { times, rateHz: 250 });
		expect((await write("edf", [signal])).length).toBeLessThan(3_000);
		const [read] = await again("edf", [signal]);
		expect(read!.times.map(Math.round)).toEqual(times);
		for (const [k, value] of values.entries())
			expect(Math.abs((read!.values[k] as number) - value)).toBeLessThan(1.7 / 65_000);
	});
});

describe("marks what is missing", () => {
	const texts = (content: Buffer) => content.toString().replaceAll("\x14", "|").replaceAll("\x15", " for ");

	it("edf pads and annotates gaps in a continuous file", async () => {
		const times = [0, 250, 5_000, 5_250, 5_500, 5_750].map((ms) => START + ms);
		const signal = signalOf("ecg", [1, 2, 3, 4, 5, 6], { times, rateHz: 4 });
		expect(texts(await write("edf", [signal]))).toMatch(
			/EDF\+C +6 .*\+0\.5 for 4\.5\|BAD_ACQ_SKIP no data\|/s,
		);
		expect(await again("edf", [signal])).toMatchObject([{ times }]);
	});

	it("edf keeps text signals as annotations, and names the signals that it omits", async () => {
		const marks = ["Stroop", { text: "Rest", duration_s: 2 }];
		const signals = [
			signalOf("ecg", [1, 2, 3]),
			signalOf("structured", marks, { attributeId: "Annotations", times: [START, START + 1] }),
			signalOf("accelerometer", [1, 2, 3], { times: [START] }),
		];
		expect(texts(await write("edf", signals))).toContain("|Not in this file: accelerometer|");
		expect((await again("edf", signals))[1]!.values).toEqual(marks);
	});

	it("edf keeps every sample of a signal with jitter and an odd rate", async () => {
		const values = Array.from({ length: 5_000 }, (_, k) => k);
		const times = values.map((k) => START + (k * 1_000) / 129.94 + (k % 10 === 9 ? 4.5 : 0));
		const [back] = await again("edf", [signalOf("ecg", values, { times, rateHz: 129.94 })]);
		expect(back!.values).toEqual(values);
		expect(back!.times.at(-2)).toBeCloseTo(times.at(-2)!, 0);
	});

	const ramp = (count: number) => Array.from({ length: count }, (_, k) => k);
	const timed = (type: string, count: number, at: (k: number) => number, more: Partial<ExportedSignal>) =>
		signalOf(type, ramp(count), {
			times: ramp(count)
				.map((k) => START + at(k))
				.sort((a, b) => a - b),
			...more,
		});

	it.each<[string, number, (k: number) => number]>([
		["a length that is no multiple of the rate", 250, (k) => k * 4],
		["a slow clock", 130, (k) => (k * 1_000) / 129.5],
		["a fast clock", 130, (k) => (k * 1_000) / 130.5],
		["late packets", 250, (k) => k * 4 + ((Math.floor(k / 25) * 37) % 61) + k / 1e4],
		["packets that are timestamped on arrival", 250, (k) => Math.floor(k / 25) * 100 + (k % 25) / 1_024],
	])("edf invents no gaps or samples for %s", async (_, rateHz, at) => {
		const ecg = timed("ecg", 5_003, at, { rateHz });
		const content = texts(await write("edf", [ecg]));
		expect(content).not.toContain("BAD");
		const [back] = await again("edf", [ecg]);
		expect(back!.values).toEqual(ramp(5_003));
		expect(Math.abs(back!.times.at(-1)! - START - at(5_002))).toBeLessThan(100);
	});

	it("edf omits beat-wise signals, and does not mark a waveform as bad for a missing reading", async () => {
		const content = texts(
			await write("edf", [
				timed("ecg", 1_000, (k) => k * 10, { rateHz: 100 }),
				timed("rr", 10, (k) => k * 900, { rateHz: null }),
				timed("heartrate", 10, (k) => k * 900, { rateHz: null, provenance: "derived" }),
				timed("temperature", 9, (k) => (k < 4 ? k : k + 1) * 1_000, { rateHz: 1 }),
			]),
		);
		expect(content).toContain("|Not in this file: rr, heartrate|");
		expect(content).toContain("+4 for 1|No readings: temperature|");
		expect(content).not.toContain("BAD");
	});

	it.each([
		[["Ann Lee", "Ben"], "ecg Ann_Lee", "ecg Ben"],
		[["Ann with a chest strap", "Bén"], "ecg Ann", "ecg Ben"],
		[["Strap", "Strap"], "ecg S1", "ecg S2"],
	])("edf labels the signals and gaps of %s with their sensor", async (names, first, second) => {
		const group = names.map((sensorName, k) =>
			timed("ecg", 20 - 10 * k, (at) => at * 100, { rateHz: 10, sensorId: `s${k}`, sensorName }),
		);
		const content = texts(await write("edf", group));
		expect(content.slice(256, 288)).toBe(first.padEnd(16) + second.padEnd(16));
		expect(content).toContain(`+1 for 1|BAD_ACQ_SKIP no data: ${second}|`);
		expect((await again("edf", group)).map(({ signal }) => signal.name)).toEqual(["ecg", "ecg"]);
	});

	it("edf keeps long labels distinct", async () => {
		const signals = ["left", "right"].map((side) =>
			signalOf("emg", [1, 2], { attributeId: `gastrocnemius_muscle_${side}` }),
		);
		expect((await write("edf", signals)).toString("ascii", 256, 288)).toBe(
			"gastrocnemius_mugastrocnemius__2",
		);
	});

	it("bids fills gaps with n/a, and gives other signals their own times", async () => {
		const signals = [
			timed("ecg", 4, (k) => (k < 2 ? k : k + 1) * 100, { rateHz: 10 }),
			timed("rr", 2, (k) => 500 + k * 800, { sensorId: "s:2" }),
			timed("emg", 1_000, (k) => 500 + (k < 700 ? k * 10 : 6_300 + k), {
				sensorId: "s:2",
				rateHz: 100,
			}),
		];
		const notes = [
			{
				atMs: START + 500,
				untilMs: START + 750,
				text: "a\tb",
				author: "Kim",
				sensorTimes: new Map([["s:2", START + 500]]),
			},
		];
		const files = await unpacked(await write("bids", signals, notes));
		const [one, two] = ["01", "02"].map((label) => `sub-${label}/beh/sub-${label}_task-recording`);
		expect(files).toMatchObject({
			"participants.tsv": "participant_id\nsub-01\nsub-02\n",
			[`${one}_recording-01ecg_physio.tsv.gz`]: "0\n1\nn/a\n2\n3\n",
			[`${two}_acq-01rr_beh.tsv`]: "time\trr\n0.5\t0\n1.3\t1\n",
			[`${two}_events.tsv`]: "onset\tduration\ttrial_type\n0.5\t0.25\ta b\n",
		});
		expect(files[`${two}_acq-02emg_beh.tsv`]!.split("\n"), "too dense for its rate").toHaveLength(1_002);
		expect(JSON.parse(files[`${one}_recording-01ecg_physio.json`]!)).toMatchObject({
			SamplingFrequency: 10,
			StartTime: 0,
			Columns: ["ecg"],
			ecg: { Units: "mV" },
		});
		expect(JSON.stringify(files)).not.toMatch(/Ann|Kim/);
	});

	it.each([false, true])("bids writes only the allowed fields (keepsDetails: %s)", async (keepsDetails) => {
		const never = { sensorId: "secret", sensorName: "secret", displayName: "secret", source: "secret.csv" };
		const markers = [
			"Trial 3",
			"Zoe",
			{ text: "Zoe", duration_s: 2, by: "Zoe" },
			"1971-03-04",
			"王",
			{ by: "Zoe" },
		];
		const signals = [
			signalOf("heartrate", [70], { ...never, attributeId: "hr_zoe", unit: "Zoe" }),
			signalOf("structured", markers, never),
			signalOf("structured", [{ zoe: 1 }], never),
			signalOf("device_name", ["Zoe's phone"], never),
			signalOf("geolocation", [47.125, 8, 1, 1, 1, 1, 1], { ...never, times: [START] }),
			signalOf("numeric", [47.125], { ...never, attributeId: "gps_lat" }),
		];
		const note = { atMs: START, untilMs: null, author: "secret", sensorTimes: new Map([["secret", START]]) };
		const notes = [
			{ ...note, text: "Zoe arrives" },
			{ ...note, text: "secret", isPrivate: true },
		];
		const content = { signals, notes, keepsDetails, people: ["Zoe"], nowMs: NOW };
		const chunks = await Array.fromAsync(WRITERS.bids.write(content));
		const files = await unpacked(Buffer.concat(chunks as Uint8Array[]));
		const text = JSON.stringify(files);
		expect(text).not.toContain("secret");
		for (const detail of [/zoe/i, /1971/, /王/, /47\.125/]) expect(detail.test(text)).toBe(keepsDetails);
		if (keepsDetails) return;
		const events = files["sub-01/beh/sub-01_task-recording_events.tsv"]!.trim().split("\n");
		expect(events.map((row) => row.split("\t")[2]).join()).toBe(
			"trial_type,coded1,Trial 3,coded2,coded2,coded3,coded4",
		);
		expect(files.README).toContain("structured values: 4");
	});

	it("bids restores annotations once, next to the markers of the same sensor", async () => {
		const notes = [
			{
				atMs: START + 500,
				untilMs: null,
				text: "Rest",
				author: "",
				sensorTimes: new Map([["s:1", START + 500]]),
			},
		];
		const read = await again("bids", [signalOf("structured", ["Trial 1"], { attributeId: "cue" })], notes);
		expect(read.map(({ signal, values }) => [signal.name, values])).toEqual([
			["cue", ["Trial 1"]],
			["Annotations", ["Rest"]],
		]);
		expect(read[1]!.signal.device!.key).toBe(read[0]!.signal.device!.key);
	});

	it("bids applies the units in the sidecar of an earlier release's table", async () => {
		const sidecar = { pressure: { Units: "hPa" }, count: { Units: "n/a" }, time: { Units: "s" } };
		const rows = ramp(60).map((k) => `${2 * k}\t1000.5\t3\n`);
		const { signals } = await readAll([
			fileOf("sub-01_beh.tsv", `time\tpressure\tcount\n${rows.join("")}`),
			fileOf("sub-01_beh.json", JSON.stringify(sidecar)),
		]);
		expect(signals.map(({ signal, times }) => [signal.unit, times.at(-1)! - times[0]!])).toEqual([
			["hPa", 118_000],
			[null, 118_000],
		]);
	});

	it("bids fails instead of ending early if a signal cannot be read", async () => {
		const signal = signalOf("rr", [800]);
		let reads = 0;
		const read = async function* () {
			if (++reads > 1) throw new Error("storage is down");
			yield* signal.read();
		};
		await expect(write("bids", [{ ...signal, read }])).rejects.toThrow("storage is down");
	});

	it("rr adds the time of each beat if a beat is missing", async () => {
		const times = [800, 1_610, 3_230, 4_020].map((ms) => START + ms);
		const signal = signalOf("rr", [800, 810, 820, 790], { times });
		expect((await write("rr", [signal])).toString()).toBe(
			"0.800\t800\r\n1.610\t810\r\n3.230\t820\r\n4.020\t790\r\n",
		);
		const [back] = await again("rr", [signal]);
		expect(back!.times.map((time) => time % 60_000)).toEqual([800, 1_610, 3_230, 4_020]);
	});

	it("csv quotes a value that pandas would cut at a comment sign", async () => {
		expect((await write("csv", [signalOf("structured", ["trial #2"])])).toString()).toContain(',"trial #2"');
	});
});

it("rr and gpx round-trip exactly", async () => {
	const beats = [812, 799.5, 1_024.25];
	expect((await write("rr", [signalOf("rr", beats)])).toString()).toBe("812\r\n799.5\r\n1024.25\r\n");
	expect((await again("rr", [signalOf("rr", beats)]))[0]!.values).toEqual(beats);
	const place = [47.123456789, 8.5, 3.5, 402.25, 1.25, 180, 2];
	const [track] = await again("gpx", [signalOf("geolocation", place, { times: [START + 0.5] })]);
	expect(track!.times.map(stored)).toEqual([START + 0.5]);
	expect(Object.fromEntries(track!.signal.fields!.map((field, k) => [field, track!.values[k]]))).toEqual({
		latitude: 47.123456789,
		longitude: 8.5,
		accuracy: 3.5,
		altitude: 402.25,
		speed: 1.25,
		heading: 180,
		status: 2,
	});
});

it("rejects signals that a format cannot store, and gives the reason", async () => {
	const heart = signalOf("heartrate", [60], { rateHz: 0.5 });
	await expect(write("edf", [heart])).rejects.toThrow(/no waveforms/);
	await expect(write("rr", [heart])).rejects.toThrow(/no beat-to-beat/);
	await expect(write("rr", [signalOf("rr", [1]), signalOf("rr", [1])])).rejects.toThrow(
		/one heartbeat signal, but 2/,
	);
	await expect(write("gpx", [heart])).rejects.toThrow(/no positions/);
});
