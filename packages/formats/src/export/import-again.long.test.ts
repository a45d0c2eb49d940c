import { normalise, typeOfAttribute } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { storedForm } from "../columns/stored-form.ts";
import { fileOf, NOW, type ReadSignal, readAll } from "../testing/read-all.ts";
import type { ExportedSignal } from "../writing/exported-signals.ts";
import { EXPORT_FORMATS, type ExportFormat, WRITERS } from "./writers.ts";

const START = Date.UTC(2025, 5, 1, 12);

/** A signal as the history stores it. A sample with several fields is a list. */
interface Stored {
	readonly sensor: number;
	readonly id: string;
	readonly type: string;
	readonly unit: string | null;
	readonly times: readonly number[];
	readonly values: readonly unknown[];
}

/** Rounds a time to the resolution of the history. */
const resolved = (ms: number): number => Math.round(ms * 1_024) / 1_024;

const sums = (steps: readonly number[]): number[] => {
	let sum = 0;
	return steps.map((step) => (sum += step));
};

const MAX_SAMPLES = 40;
const stepsOf = (step: fc.Arbitrary<number>): fc.Arbitrary<number[]> =>
	fc.array(step, { minLength: 1, maxLength: MAX_SAMPLES, size: "max" });

/** Times in ms at one of these rates, with gaps. */
const evenTimes = (...ratesHz: number[]): fc.Arbitrary<number[]> =>
	fc
		.tuple(
			fc.constantFrom(...ratesHz),
			fc.integer({ min: 12, max: MAX_SAMPLES }),
			fc.nat(MAX_SAMPLES),
			fc.nat(9),
		)
		.map(([rateHz, count, gapAt, gapLength]) =>
			Array.from({ length: count }, (_, k) => ((k + (k > gapAt ? gapLength : 0)) * 1_000) / rateHz),
		);

const anyTimes = fc.oneof(
	evenTimes(1 / 86_400, 1 / 60, 0.5),
	evenTimes(1, 4, 51.2, 250, 360),
	evenTimes(2_000, 8_000, 44_100),
	stepsOf(fc.constantFrom(7, 8, 8, 8)).map(sums),
	stepsOf(fc.integer({ min: 1, max: 900 }).map((units) => units / 1_024)).map(sums),
	stepsOf(fc.integer({ min: 1, max: 100_000_000 })).map(sums),
);

// Many of these names and units would lead a guess astray.
const ids = fc.constantFrom(
	..."grip_force power_kw temp_f rr hr ecg value time onset timestamp Fp1 lat x dob VO2_kg Pressure_hPa".split(
		" ",
	),
	"gastrocnemius_muscle_left",
	"gastrocnemius_muscle_right",
);
const units = fc.constantFrom(null, "N", "mV", "µS", "°F", "s", "%", "m/s²", "mL/kg/min", "a.u.");
const scalarTypes = fc.constantFrom("numeric", "other_number", "ecg", "heartrate", "temperature", "rr");
const decimals = fc.oneof(
	fc.integer({ min: -30_000, max: 30_000 }).map((count) => count / 100),
	fc.constant(255),
);
const numbers = fc.oneof({ weight: 9, arbitrary: decimals }, fc.constant(Number.NaN));
const texts = fc.constantFrom("Rest", "12", "=1+1", 'say "a", b', "Übung 王", "true");
const markers = fc.oneof(texts, fc.record({ text: texts, duration_s: fc.constantFrom(0.5, 2) }));
const structures = fc.oneof(
	markers,
	fc.constantFrom("n/a", "", "a\tb\n", 12, null, true, [1], { a: { b: 1 } }),
);

type Parts = { readonly [Key in "id" | "type" | "unit" | "times"]?: fc.Arbitrary<Stored[Key]> };

function signalsOf(value: fc.Arbitrary<unknown>, parts: Parts = {}): fc.Arbitrary<Stored> {
	const values = fc.array(value, { minLength: MAX_SAMPLES, maxLength: MAX_SAMPLES });
	return fc
		.record({ sensor: fc.nat(1), id: ids, type: scalarTypes, unit: units, times: anyTimes, values, ...parts })
		.map((signal) => ({
			...signal,
			type: typeOfAttribute({ attribute_id: signal.id, attribute_type: signal.type }).type,
			times: signal.times.map((ms) => resolved(START + ms)),
			values: signal.values.slice(0, signal.times.length),
		}));
}

const typed = (type: string): Parts => ({
	type: fc.constant(type),
	unit: fc.constant(typeOfAttribute({ attribute_id: type, attribute_type: type }).unit),
});

const several = (signal: fc.Arbitrary<Stored>): fc.Arbitrary<Stored[]> =>
	fc.uniqueArray(signal, { minLength: 1, maxLength: 3, selector: ({ id, sensor }) => `${sensor} ${id}` });

const place = fc.tuple(fc.nat(90), fc.nat(179), decimals, decimals, decimals, fc.nat(359), fc.nat(2));
const positions = signalsOf(place, typed("geolocation"));
const everything = several(
	fc.oneof(
		{ weight: 4, arbitrary: signalsOf(numbers) },
		signalsOf(fc.tuple(decimals, numbers, decimals), typed("accelerometer")),
		signalsOf(structures, typed("structured")),
		positions,
	),
);

// A list of intervals has no header, so it must be long enough to differ from a waveform.
const intervals = fc.array(fc.integer({ min: 700, max: 1_100 }), { minLength: 12, maxLength: MAX_SAMPLES });
const beats = intervals.map((values): Stored[] => [
	{ sensor: 0, id: "RR", type: "rr", unit: "ms", values, times: sums(values).map((ms) => START + ms) },
]);

const waveforms = several(
	signalsOf(decimals, { times: evenTimes(1, 4, 250, 360, 2_000) }).filter(({ type }) => type !== "rr"),
);

/** What each format can store. A new format needs an entry. */
const CONTENTS: Record<ExportFormat, fc.Arbitrary<Stored[]>> = {
	csv: everything,
	"csv-long": everything,
	ndjson: everything,
	bids: everything,
	edf: waveforms,
	bdf: waveforms,
	rr: beats,
	gpx: several(positions),
	events: several(signalsOf(markers, typed("structured"))),
};

/** The formats that have no date, and count from the start of the import. */
const UNDATED: ReadonlySet<ExportFormat> = new Set(["bids", "rr"]);

/** The formats that compute times from a rate, which may round them by a few microseconds. */
const GRIDDED: ReadonlySet<ExportFormat> = new Set(["bids", "edf", "bdf"]);

function exported({ id, sensor, times, type: name, unit, values }: Stored): ExportedSignal {
	const type = typeOfAttribute({ attribute_id: id, attribute_type: name });
	const isJson = type.shape === "structured";
	return {
		sensorId: `s${sensor}`,
		sensorName: ["Ann's belt", "Ben"][sensor]!,
		attributeId: id,
		attributeType: name,
		displayName: null,
		unit,
		rateHz: null,
		provenance: "real",
		source: null,
		clockOffsetMs: 12.345,
		precision: isJson ? "json" : 64,
		fields: type.shape === "vector" ? type.fields.map(({ name, unit = null }) => ({ name, unit })) : [],
		async *read() {
			for (let at = 0; at < times.length; at += 7) {
				const page = values.slice(at, at + 7);
				yield {
					times: Float64Array.from(times.slice(at, at + 7)),
					values: isJson ? (page as never) : Float64Array.from(page.flat() as number[]),
				};
			}
		},
	};
}

/** Returns what an import stores for a signal, with the key of its sensor. */
function imported({ signal, times, values }: ReadSignal): Comparable & { sensor: unknown } {
	const isNumeric = signal.type !== "structured" && values.every((value) => typeof value === "number");
	const block = { signal, times: new Float64Array(0), values: isNumeric ? new Float64Array(0) : [] };
	const { id, type, unit } = storedForm(block);
	const { fields = [] } = signal;
	const vectorAt = (at: number): unknown[] =>
		isNumeric
			? type.fields.map(({ name }) => values[at * fields.length + fields.indexOf(name)])
			: [...(normalise(type, values[at]) as Float64Array)];
	return {
		sensor: signal.device?.key,
		id,
		type: type.type,
		unit,
		times: times.map(resolved),
		values: type.shape === "vector" ? times.map((_, at) => vectorAt(at)) : values,
	};
}

type Comparable = Omit<Stored, "sensor">;

/** Groups signals by sensor, in an order that does not depend on the sensors' keys. */
function comparable(signals: readonly ReturnType<typeof imported>[], isUndated: boolean): Comparable[][] {
	const zeroMs = isUndated ? Math.min(...signals.map(({ times }) => times[0]!)) : START;
	const order = (a: unknown, b: unknown): number => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1);
	const sensors = Array.from(Map.groupBy(signals, ({ sensor }) => sensor).values(), (own) =>
		own.map(({ id, times, type, unit, values }) => ({
			id,
			type,
			unit,
			values,
			times: times.map((ms) => ms - zeroMs),
		})),
	);
	return sensors.map((own) => own.sort(order)).sort(order);
}

it.each(EXPORT_FORMATS.filter((format) => format !== "parquet"))(
	"%s imports again with the same sensors, names, types, units, times and values",
	async (format) => {
		const { extension, write } = WRITERS[format];
		await fc.assert(
			fc.property(CONTENTS[format], async (stored) => {
				const content = { signals: stored.map(exported), notes: [], keepsDetails: true, nowMs: NOW };
				const chunks = await Array.fromAsync(write(content), (chunk) => Buffer.from(chunk));
				const { signals } = await readAll([fileOf(`export.${extension}`, Buffer.concat(chunks))]);
				const isUndated = UNDATED.has(format);
				const timeLike = (ms: number): unknown => (GRIDDED.has(format) ? expect.closeTo(ms, 2) : ms);
				const expected = comparable(stored, isUndated).map((own) =>
					// A bare list of intervals states no unit.
					own.map((signal) => ({
						...signal,
						...(format === "rr" && { unit: null }),
						times: signal.times.map(timeLike),
					})),
				);
				expect(comparable(signals.map(imported), isUndated)).toEqual(expected);
				for (const { times } of signals) expect(new Set(times.map(resolved)).size).toBe(times.length);
			}),
			{ numRuns: Number(process.env.ROUND_TRIPS ?? 60) },
		);
	},
	600_000,
);
