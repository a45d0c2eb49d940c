import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { UnpackBudget } from "../archive/unpack-budget.ts";
import { unzip } from "../archive/unzip.ts";
import { exportedSignal } from "../testing/exported-signal.ts";
import { parseEdf } from "../testing/parse-edf.ts";
import { fileOf, NOW, readAll } from "../testing/read-all.ts";
import type { ExportedNote, ExportedSignal } from "../writing/exported-signals.ts";
import { type ExportFormat, WRITERS } from "./writers.ts";

const START = Date.UTC(2025, 5, 1, 12) + 300;

const range = (count: number): number[] => Array.from({ length: count }, (_, k) => k);

/** Returns a channel of the amplifier. Without times, it has exactly 250 Hz. */
function channel(
	attributeId: string,
	values: readonly number[],
	{ times, ...more }: Partial<ExportedSignal> & { times?: readonly number[] } = {},
): ExportedSignal {
	const samples = values.map((value, k) => [times?.[k] ?? START + 4 * k, value] as const);
	return exportedSignal(samples, { attributeId, rateHz: 250, clock: "server", ...more }, 1_000);
}

/** Returns the markers of a second computer. */
function markers(samples: readonly (readonly [number, string | number])[]): ExportedSignal {
	const precision = typeof samples[0]![1] === "string" ? "json" : 64;
	const sensor = { sensorId: "stimuli", sensorName: "Stimuli", clock: "server" } as const;
	return exportedSignal(samples, { ...sensor, attributeId: "marker", precision });
}

async function write(format: ExportFormat, signals: ExportedSignal[], notes: ExportedNote[] = []) {
	const participants = new Map(signals.map(({ sensorId }) => [sensorId, "01"]));
	const chunks = WRITERS[format].write({ signals, notes, participants, keepsDetails: true, nowMs: NOW });
	return Buffer.concat(await Array.fromAsync(chunks, (chunk) => Buffer.from(chunk)));
}

const edfOf = async (...signals: ExportedSignal[]) => parseEdf(await write("edf", signals));

/** Returns a function that finds the text of a dataset's first file with an ending. */
async function bidsOf(...signals: ExportedSignal[]): Promise<(ending: string) => string> {
	const archive = fileOf("a.zip", await write("bids", signals));
	const texts = new Map<string, string>();
	for (const file of await unzip(archive, new UnpackBudget([archive], 1e9))) {
		const bytes = await buffer(file.open());
		texts.set(file.name, (file.name.endsWith(".gz") ? gunzipSync(bytes) : bytes).toString());
	}
	return (ending) => [...texts].find(([name]) => name.endsWith(ending))![1];
}

const rowsOf = (table: string): string[][] =>
	table
		.trim()
		.split("\n")
		.map((row) => row.split("\t"));

describe("an amplifier whose crystal is off", () => {
	const recordings = fc.record({
		nominalHz: fc.constantFrom(128, 250, 500),
		ppm: fc.integer({ min: -990, max: 990 }),
		isDeclared: fc.boolean(),
		count: fc.integer({ min: 3_000, max: 9_000 }),
		pauseMs: fc.constantFrom(0, 1_234.5),
		marked: fc.uniqueArray(fc.nat(2_999), { minLength: 1, maxLength: 5 }),
	});

	it("has its nominal rate, with each marker on its sample", async () => {
		await fc.assert(
			fc.property(recordings, async ({ count, isDeclared, marked, nominalHz, pauseMs, ppm }) => {
				const trueHz = nominalHz * (1 + ppm / 1e6);
				const times = range(count).map((k) => START + (1_000 * k) / trueHz + (k > count / 2 ? pauseMs : 0));
				// An import stores the measured rate of a table.
				const amplifier = channel("Fz", range(count), { times, rateHz: isDeclared ? nominalHz : trueHz });
				const expected = marked.map((k) => Math.floor((k * count) / 3_000)).sort((a, b) => a - b);
				const stimuli = markers(expected.map((k) => [times[k]!, "Target"]));

				const { annotations, channels } = await edfOf(amplifier, stimuli);
				const { label, rateHz, values } = channels[0]!;
				expect([label, rateHz]).toEqual(["Fz", nominalHz]);
				expect(values.filter((value) => value >= 0)).toEqual(range(count));
				const onsets = annotations.filter(({ text }) => text === "Target").map(({ onset }) => onset);
				expect(onsets.map((onset) => values[Math.round(onset * rateHz)])).toEqual(expected);

				const file = await bidsOf(amplifier, stimuli);
				const { SamplingFrequency, StartTime } = JSON.parse(file("_physio.json"));
				expect(SamplingFrequency).toBe(nominalHz);
				const rows = file("_physio.tsv.gz").split("\n");
				const events = rowsOf(file("_events.tsv")).slice(1);
				const indices = events.map(([onset]) => Math.round((Number(onset) - StartTime) * nominalHz));
				expect(indices.map((index) => Number(rows[index]))).toEqual(expected);
			}),
			{ numRuns: 15 },
		);
	});

	const times = range(15_000).map((k) => START + (1_000 * k) / 250.2);
	const amplifier = channel("Fz", range(15_000), { times });

	it("states its measured rate", async () => {
		expect((await edfOf(amplifier)).recording).toMatch(/ nominal_250Hz measured_250\.2Hz$/);
		expect(JSON.parse((await bidsOf(amplifier))("_physio.json")).MeasuredSamplingFrequency).toBe(250.2);
	});

	it.each(["edf", "bdf", "bids"] as const)("gets its measured times back from %s", async (format) => {
		const content = await write(format, [amplifier, markers([[times[14_000]!, "Target"]])]);
		const { signals } = await readAll([fileOf(`a.${WRITERS[format].extension}`, content)]);
		const [fz, marker] = signals.toSorted((a, b) => b.times.length - a.times.length);
		expect(fz!.signal.rateHz).toBe(250);
		expect(fz!.times.at(-1)! - fz!.times[0]!).toBeCloseTo(times.at(-1)! - START, 2);
		expect(marker!.times[0]).toBeCloseTo(fz!.times[14_000]!, 2);
		if (format !== "bids") expect(fz!.times[0]).toBeCloseTo(START, 3);
	});

	it("keeps its measured rate if that is further off, or if the file has a second amplifier", async () => {
		const fast = channel("Fz", range(15_000), {
			times: range(15_000).map((k) => START + (1_000 * k) / 250.5),
		});
		expect((await edfOf(fast)).channels[0]!.rateHz).toBeCloseTo(250.5, 1);
		const file = await bidsOf(amplifier, channel("Fz", range(15_000), { sensorId: "other" }));
		expect(JSON.parse(file("01Fz_physio.json")).SamplingFrequency).toBeCloseTo(250.2, 4);
	});

	it.each([409.5, 409.6, 409.7])("has the nominal 409.6 Hz if it samples at %d Hz", async (trueHz) => {
		const own = range(15_000).map((k) => START + (1_000 * k) / trueHz);
		const { channels } = await edfOf(channel("Fz", range(15_000), { times: own, rateHz: 409.6 }));
		expect(channels[0]!.rateHz).toBeCloseTo(409.6, 9);
	});

	it("averages the jitter of timestamps around a marker", async () => {
		const jittered = times.map((ms, k) => ms + 1.9 * Math.sin(k * k));
		const { annotations } = await edfOf(
			channel("Fz", range(15_000), { times: jittered }),
			markers([[times[9_000]!, "Target"]]),
		);
		expect(annotations[0]!.onset * 250).toBeCloseTo(9_000, 1);
	});

	it("places a marker between the packets of samples that were stamped on arrival", async () => {
		const stamps = range(5_000).map((k) => START + 4 * (k - (k % 25) + 24) + (k % 25) / 1_024);
		const { annotations } = await edfOf(
			channel("Fz", range(5_000), { times: stamps }),
			markers([[START + 4 * 3_010, "Target"]]),
		);
		expect(annotations[0]!.onset * 250).toBeCloseTo(3_010, 0);
	});
});

describe("trigger codes", () => {
	const pulses = (resting: number, ...codes: number[]): number[] =>
		range(1_000).map((k) =>
			k % 250 >= 100 && k % 250 < 103 ? (codes[Math.floor(k / 250)] ?? resting) : resting,
		);

	it.each([
		["edf", 0, 65_535],
		["edf", 65_280, 65_290],
		["bdf", 0, 65_535],
		["bdf", 0, 1_000_001],
	] as const)("are exact in %s with %d and %d, and a gap invents none", async (format, resting, code) => {
		const codes = pulses(resting, code, resting + 1);
		const times = range(1_000).map((k) => START + 4 * (k < 500 ? k : k + 250));
		const content = await write(format, [
			channel("Cz", range(1_000), { times }),
			channel("Status", codes, { times }),
		]);
		const { digits, values } = parseEdf(content).channels[1]!;
		expect(values).toEqual(codes.toSpliced(500, 0, ...Array(250).fill(resting)));
		// MNE ignores the scale of a trigger channel in BDF.
		if (format === "bdf") expect(digits).toEqual(values);
		expect((await readAll([fileOf(`a.${format}`, content)])).signals[1]!.values).toEqual(values);
	});

	it.each(["Trigger", "DIN"])("of %s need BDF+ if they have more than 16 bits", async (name) => {
		await expect(edfOf(channel(name, pulses(0, 1, 100_000)))).rejects.toThrow(/16 bits\. Choose BDF\+/);
	});

	it("of a second computer become annotations, even if they are evenly spaced or repeated", async () => {
		const { annotations, channels } = await edfOf(
			channel("Fz", range(1_000)),
			markers([1, 1, 2, 1].map((code, k) => [START + 1_000 * k, code])),
		);
		expect(channels.map(({ label }) => label)).toEqual(["Fz"]);
		expect(annotations.map(({ onset, text }) => `${text} at ${onset.toFixed(3)}`)).toEqual([
			"1 at 0.000",
			"1 at 1.000",
			"2 at 2.000",
			"1 at 3.000",
		]);
	});

	it("of a slow logger stay a channel, and a code that it holds is one event", async () => {
		const slow = { rateHz: 1, times: range(6).map((k) => START + 1_000 * k) };
		const signals = [channel("level", range(6), slow), channel("marker", [0, 3, 3, 3, 0, 3], slow)];
		expect((await edfOf(...signals)).channels.map(({ label }) => label)).toEqual(["level", "marker"]);
		expect(rowsOf((await bidsOf(...signals))("_events.tsv")).map(([onset]) => onset)).toEqual([
			"onset",
			"1",
			"5",
		]);
	});

	it("are not taken from a curve that only has a trigger's name", async () => {
		const table = await write("events", [channel("stim", range(1_000).map(Math.sin))]);
		expect(table.toString().trim().split("\r\n")).toHaveLength(1);
	});

	it("are listed once per pulse in the tables of events", async () => {
		const status = channel("ch9", pulses(65_280, 65_290, 65_320), { isTrigger: true });
		expect(rowsOf((await bidsOf(status))("_events.tsv")).slice(1)).toEqual([
			["0.4", "0", "65290"],
			["1.4", "0", "65320"],
		]);
		expect((await write("events", [status])).toString().split("\r\n").slice(1, -1)).toEqual([
			expect.stringContaining(`,${START + 400},0,lab,ch9,65290,,server`),
			expect.stringContaining(`,${START + 1_400},0,lab,ch9,65320,,server`),
		]);
	});
});

describe("a signal with a railed sample", () => {
	const wave = (hz: number, count = 2_500): number[] =>
		range(count).map((k) => 5 * Math.sin((2 * Math.PI * hz * k) / 250));

	it.each([
		["a rhythm", wave(10)],
		["a slow wave", wave(0.1, 10_000)],
		["a rhythm on a drift", wave(10).map((value, k) => value + k)],
	])("is rejected as EDF+ and kept as BDF+, if it is %s", async (_, values) => {
		const railed = channel("Fz", values.with(0, 187_500.02).with(1, -187_500.02));
		await expect(edfOf(railed)).rejects.toThrow(/Fz of Lab .* 16 bits\. Choose BDF\+/);
		const [read] = (await readAll([fileOf("a.bdf", await write("bdf", [railed]))])).signals;
		const errors = values.map((value, k) => Math.abs((read!.values[k] as number) - value));
		expect(Math.max(...errors.slice(2))).toBeLessThan(0.012);
	});

	it("is rejected as BDF+ too if 24 bits would flatten it", async () => {
		const railed = channel("Fz", wave(10).with(0, 2 ** 31));
		for (const format of ["edf", "bdf"] as const)
			await expect(write(format, [railed])).rejects.toThrow(/Choose CSV or Parquet/);
	});

	it.each([
		[
			"has only 16 bits itself",
			wave(10)
				.map((value) => Math.round(value) / 3)
				.with(0, 32_767 / 3)
				.with(1, -32_768 / 3),
		],
		["is a ramp", range(100_000).map((k) => k / 7)],
		...[0.05, 0.125, 0.25, 2].map((hz) => [`is smooth at ${hz} Hz`, wave(hz, 10_000)] as const),
	] as const)("is not confused with a signal that %s", async (_, values) => {
		expect((await edfOf(channel("Fz", values))).channels[0]!.values).toHaveLength(values.length);
	});
});

it.each([
	[
		"notch(bandpass(x, 0.1, 75), 50)",
		[
			{ kind: "highpass", hz: 0.1 },
			{ kind: "lowpass", hz: 75 },
			{ kind: "notch", hz: 50 },
		],
		"HP:0.1Hz LP:75Hz N:50Hz",
	],
	["mean(x, 1s)", undefined, "mean(x, 1s)"],
	["a = x * 2; a + 1", undefined, "filter: see annotation"],
] as const)("edf states the filter %s in its header", async (filter, cutoffs, expected) => {
	const sensors = ["Ann", "Ben"].map((name) => ({ sensorId: name, sensorName: name }));
	const signals = sensors.map((sensor) => channel("Fz", range(500), { ...sensor, filter, cutoffs }));
	const content = await write("edf", signals);
	expect(parseEdf(content).channels[1]!.prefiltering).toMatch(
		`${expected}; sensor 2 Ben; real; UTC; server clock`,
	);
	const read = (await readAll([fileOf("a.edf", content)])).signals.slice(0, 2);
	expect(read.map(({ signal }) => [signal.attributeId, signal.device!.name])).toEqual([
		["Fz", "Ann"],
		["Fz", "Ben"],
	]);
});

it.each(["csv", "csv-long", "ndjson"] as const)(
	"imports a table of elapsed time from %s again",
	async (format) => {
		const times = [-500, 0, 500, 1_000];
		const signals = ["a", "b"].map((sensorId, k) =>
			channel("level", [1, 2, 3, 4 + k], { sensorId, times, rateHz: 2, originMs: START + k * 1e6 }),
		);
		const note = {
			atMs: 500,
			untilMs: null,
			text: "Rest",
			author: "Kim",
			sensorTimes: new Map([["b", 500]]),
		};
		const content = await write(format, signals, [note]);
		expect(content.toString()).toMatch(
			format === "ndjson" ? '"time_s":0.5,"until_s":null' : "note: 0.5 s of b, Kim",
		);
		const read = await readAll([fileOf(`a.${WRITERS[format].extension}`, content)], { startMs: START });
		expect(
			read.signals.map((each) => [
				each.signal.device!.key,
				each.values,
				each.times.map((ms) => ms - each.times[1]!),
			]),
		).toEqual([
			["a", [1, 2, 3, 4], times],
			["b", [1, 2, 3, 5], times],
		]);
	},
);
