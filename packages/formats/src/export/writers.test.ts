import { CATALOGUE, NUMERIC } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { cellOf } from "../table/cells.ts";
import { borrowed } from "../testing/exported-signal.ts";
import type { ExportedSignal, SamplePage } from "../writing/exported-signals.ts";
import { valueAt } from "../writing/json-values.ts";
import { utcText } from "../writing/number-text.ts";
import { type ExportFormat, WRITERS } from "./writers.ts";

const SENSOR_ID = "Jörg's 💓";
const VECTORS = CATALOGUE.filter(({ shape }) => shape === "vector");

const number = fc.oneof(
	{ weight: 20, arbitrary: fc.oneof(fc.double(), fc.float(), fc.integer({ min: -1, max: 3 })) },
	{ weight: 1, arbitrary: fc.constantFrom(Number.NaN, Number.NEGATIVE_INFINITY) },
);

const signals = fc
	.record({
		type: fc.oneof(fc.constant(NUMERIC), fc.constantFrom(...VECTORS)),
		precision: fc.constantFrom(32 as const, 64 as const),
		start: fc.constantFrom(-1_500, 900, 9_900, 1.7e12, 253_402_300_000_000),
		steps: fc.array(fc.constantFrom(1, 4, 4, 4, 95, 0.5, 999, 1_000), { maxLength: 60, size: "max" }),
		numbers: fc.array(number, { minLength: 1, maxLength: 60, size: "max" }),
		pageSamples: fc.integer({ min: 1, max: 60 }),
	})
	.map(({ numbers, pageSamples, precision, start, steps, type }) => {
		const fields = type === NUMERIC ? [] : type.fields.map(({ name }) => ({ name, unit: null }));
		const width = Math.max(1, fields.length);
		let time = start;
		const times = Float64Array.from(steps, (step) => (time += step));
		const values = Float64Array.from(
			{ length: times.length * width },
			(_, at) => numbers[at % numbers.length]!,
		);
		return signalOf({ times, values }, pageSamples, { attributeType: type.type, fields, precision });
	});

function signalOf(
	all: { times: Float64Array; values: Float64Array },
	pageSamples: number,
	more: Partial<ExportedSignal> = {},
): ExportedSignal & { all: SamplePage } {
	const width = all.values.length / all.times.length;
	return {
		sensorId: SENSOR_ID,
		sensorName: "S",
		attributeId: "x",
		attributeType: "numeric",
		displayName: null,
		unit: "µV",
		rateHz: null,
		provenance: "real",
		source: null,
		clockOffsetMs: null,
		precision: 64,
		fields: [],
		all,
		async *read() {
			for (let from = 0; from < all.times.length; from += pageSamples) {
				const to = from + pageSamples;
				yield* borrowed({
					times: all.times.subarray(from, to),
					values: all.values.subarray(from * width, to * width),
				});
			}
		},
		...more,
	};
}

/** Returns the lines of a file's samples. */
async function rowsOf(format: ExportFormat, signal: ExportedSignal): Promise<string[]> {
	const chunks = await Array.fromAsync(WRITERS[format].write({ signals: [signal], notes: [], nowMs: 0 }));
	const lines = chunks.join("").split(format === "ndjson" ? "\n" : "\r\n");
	return lines.filter((line) => !line.startsWith("#")).slice(1, -1);
}

/** Checks the files of a signal against rows that are built from strings. */
async function expectPlainRows(signal: ExportedSignal & { all: SamplePage }): Promise<void> {
	const samples = Array.from(signal.all.times, (time, index) => {
		const value = valueAt({ signal, page: signal.all, index });
		const cell = typeof value === "number" ? String(value) : cellOf(JSON.stringify(value));
		return { time, value, cell, start: `${utcText(time)},${time}` };
	});
	expect(await rowsOf("ndjson", signal)).toEqual(
		samples.map(({ time, value }) =>
			JSON.stringify({ sensor_id: SENSOR_ID, attribute_id: "x", timestamp: time, payload: value }),
		),
	);
	expect(await rowsOf("csv-long", signal)).toEqual(
		samples.map(({ cell, start }) => `${start},${cellOf(SENSOR_ID)},x,${cell},µV`),
	);
	if (signal.fields.length > 0) return;
	expect(await rowsOf("csv", signal)).toEqual(samples.map(({ cell, start }) => `${start},${cell}`));
}

it("writes the same rows from copies and templates as from strings", async () => {
	await fc.assert(fc.property(signals, expectPlainRows));
});

it("continues the rows of a second in the next chunk", async () => {
	const times = Float64Array.from({ length: 6_000 }, (_, index) => 1.7e12 + index);
	const values = times.map((_, index) => Math.sin(index));
	await expectPlainRows(signalOf({ times, values }, times.length));
});
