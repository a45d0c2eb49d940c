import { attributeType, CATALOGUE, decodeStreamFrame, STREAM_FORMAT } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Attribute, type AttributeMeta, type Sample } from "../../samples/attribute.ts";
import type { LateSample } from "../topics/topic-lane.ts";
import { TopicTable } from "../topics/topic-table.ts";
import { createCodecs } from "./create-codecs.ts";

const META: AttributeMeta = {
	unit: null,
	displayName: null,
	samplingRateHz: null,
	provenance: "real",
	derivedFrom: null,
};

/** Returns an attribute with samples 10 ms apart and an arrival time of 5. */
function filled(type: string, ...samples: Sample[]) {
	const attribute = new Attribute("a", attributeType(type), META);
	for (const [k, sample] of samples.entries()) attribute.append(1_000.25 + k * 10, sample, 5);
	return { attribute, topic: new TopicTable().topic("s", "a", 1, attribute) };
}

/** Encodes an attribute's samples from a ring position onwards, and parses the result. */
function written(
	encoding: "rows" | "columns",
	type: string,
	samples: Sample[],
	from = 0,
	late?: LateSample[],
) {
	const { attribute, topic } = filled(type, ...samples);
	const text = createCodecs(0)[encoding].encode(topic, attribute, from, attribute.ring.head, late ?? null);
	return JSON.parse(String(text));
}

const ids = { sensor_id: "s", attribute_id: "a" };

describe("rows", () => {
	it("have the same text whether they are written as bytes or as strings (property)", async () => {
		const types = CATALOGUE.filter(({ delivery, shape }) => delivery !== "latest" && shape !== "structured");
		const decimal = fc
			.tuple(fc.integer(), fc.integer({ min: -12, max: 8 }))
			.map(([a, b]) => Number(`${a}e${b}`));
		const values = fc.array(fc.oneof(fc.double(), decimal), { maxLength: 4 });
		const { rows } = createCodecs(0);
		await fc.assert(
			fc.property(fc.constantFrom(...types), values, fc.nat(), ({ fields, shape, type }, numbers, ms) => {
				const samples = numbers.map((x) =>
					shape === "scalar" ? x : Float64Array.from(fields, (_, k) => x + k),
				);
				const { attribute, topic } = filled(type, ...samples);
				attribute.moveTimes(999 * ms);
				// Rows with a list of late samples are built as strings.
				expect(rows.encode(topic, attribute, 0, samples.length, null)).toBe(
					rows.encode(topic, attribute, 0, samples.length, []),
				);
			}),
			{ numRuns: Number(process.env.PROPERTY_RUNS ?? 1_000) },
		);
	});

	it("are complete if they exceed the buffer for bytes", () => {
		expect(written("rows", "ecg", Array(5_000).fill(0.125))).toHaveLength(5_000);
	});

	it.each<[type: string, samples: Sample[], payloads: object[]]>([
		["ecg", [0.125, -36.6, Number.NaN], [{ payload: 0.125 }, { payload: -36.6 }, { payload: null }]],
		[
			"accelerometer",
			[Float64Array.of(1, Number.NaN, 3), Float64Array.of(Number.NaN, Number.NaN, Number.NaN)],
			[{ payload: { x: 1, z: 3 } }, { payload: null }],
		],
		[
			"button",
			[Float64Array.of(1, 0), Float64Array.of(2, 1)],
			[
				{ payload: 1, event: "press" },
				{ payload: 2, event: "release" },
			],
		],
	])("contain every sample of %s in the device's format, with integer ms", (type, samples, payloads) => {
		expect(written("rows", type, samples)).toEqual(
			payloads.map((payload, k) => ({ ...ids, ...payload, timestamp: 1_000 + k * 10 })),
		);
	});

	it.each<[type: string, samples: Sample[], payload: unknown]>([
		["heartrate", [71.5, 72], 72],
		["numeric", [1, 0.1 + 0.2], 0.1 + 0.2],
		["rich_presence", [{ title: "first" }, { title: "second" }], { title: "second" }],
	])("contain only the newest sample of %s", (type, samples, payload) => {
		expect(written("rows", type, samples)).toEqual({ ...ids, payload, timestamp: 1_010 });
		expect(written("rows", type, [])).toBeNull();
	});

	it("start with late samples", () => {
		const late = [{ time: 990, values: [7] }];
		const rows = written("rows", "ecg", [1, 2, 3], 2, late) as { payload: number; timestamp: number }[];
		expect(rows.map(({ payload, timestamp }) => [payload, timestamp])).toEqual([
			[7, 990],
			[3, 1_020],
		]);
	});
});

describe("columns", () => {
	it("contain relative times and values flattened by stride, with unknown values as null", () => {
		const vectors = [Float64Array.of(1, 2.5, 3), Float64Array.of(Number.NaN, 5, -6.1)];
		expect(written("columns", "accelerometer", vectors)).toEqual({
			seq: 0,
			t0: 1_000,
			dt: [0.25, 10.25],
			v: [1, 2.5, 3, null, 5, -6.1],
			arrived: 5,
		});
		expect(written("columns", "numeric", [0.1 + 0.2, Number.NaN]).v).toEqual([0.1 + 0.2, null]);
		expect(written("columns", "rich_presence", [{ title: "x" }]).v).toEqual([{ title: "x" }]);
	});

	it("start with late samples, in order and with their own sequence numbers", () => {
		const late = [
			{ time: 995, values: [8] },
			{ time: 990, values: [7] },
		];
		expect(written("columns", "ecg", [1, 2, 3], 2, late)).toMatchObject({
			seq: 0,
			t0: 990,
			dt: [0, 5, 30.25],
			v: [7, 8, 3],
		});
		expect(written("columns", "ecg", [1, 2, 3], 3, late)).toMatchObject({ seq: 1, dt: [0, 5], v: [7, 8] });
	});
});

it("binary blocks start with late samples, in order and with their own sequence numbers", () => {
	const { attribute, topic } = filled(
		"accelerometer",
		...[1, 2, 3].map((n) => Float64Array.of(n, -n, n / 8)),
	);
	const late = [
		{ time: 995, values: [8, -8, 1] },
		{ time: 990, values: [7, -7, 0.5] },
	];
	const body = createCodecs(900).binary.encode(topic, attribute, 2, 3, late) as Buffer;
	const head = Buffer.from([STREAM_FORMAT, 0, 1, 0]);
	const [block] = decodeStreamFrame(Buffer.concat([head, body]), 900, () => 3).blocks;
	expect(block!.seq).toBe(0);
	expect(Array.from(block!.times, Math.round)).toEqual([990, 995, 1_020]);
	expect(Array.from(block!.values as Float64Array)).toEqual([7, -7, 0.5, 8, -8, 1, 3, -3, 0.375]);
});
