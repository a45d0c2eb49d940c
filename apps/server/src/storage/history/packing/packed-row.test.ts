import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import { decodePrecedence } from "../edit-layers.ts";
import { storeChunks } from "../hours/store-chunks.ts";
import { eachHour } from "../read/chunk-overview.ts";
import { eachChunk } from "../read/chunk-query.ts";
import { encodeNumericRow, isPackedRow, setSeriesId, withPrecedence } from "../write/copy-encoder.ts";
import { decodeCodes, encodeCodes } from "./bit-codes.ts";
import { fromDifferences, toDifferences } from "./code-differences.ts";
import { encodePackedRow } from "./packed-row.ts";
import { packTimes } from "./packed-times.ts";
import { packValues, unpackValues } from "./packed-values.ts";

const T0 = Date.UTC(2026, 0, 1);
const STAMP = { arrivedMs: T0 + 5, offsetMs: 2.5 };
const exactly = (length, item) => fc.array(item, { minLength: length, maxLength: length });
const inTicks = (ms) => Math.round(ms * 1_024) / 1_024;
const rarely = (rare, usual) => fc.oneof({ arbitrary: rare, weight: 1 }, { arbitrary: usual, weight: 20 });

/** Even, jittered and repeated times with gaps, in whole or fractional ms. */
const offsets = (samples) =>
	fc
		.record({
			stepMs: fc.constantFrom(0, 4, 1_000 / 360, 1_000 / 130.02, 1_000),
			jitterMs: fc.constantFrom(0, 0, 3),
			round: fc.constantFrom(Math.round, inTicks),
			noise: exactly(samples, fc.double({ min: 0, max: 1, noNaN: true })),
			gaps: fc.oneof(fc.constant([]), exactly(samples, rarely(fc.nat(20_000), fc.constant(0)))),
		})
		.map(({ gaps, jitterMs, noise, round, stepMs }) => {
			let ms = 0;
			return Float64Array.from(noise, (each, index) => {
				ms += (index === 0 ? 0 : stepMs + each * jitterMs) + (gaps[index] ?? 0);
				return round(ms);
			});
		});

const special = fc.oneof(fc.constantFrom(Number.NaN, -0, 0, 1 / 0, -1 / 0, 5e-324, 1e-45, 3e38), fc.double());

/** Decimals, scaled converter output and arbitrary numbers, with or without special values. */
const numbers = (count) =>
	fc
		.record({
			scale: fc.constantFrom(
				(level) => level / 200,
				(level) => 3 * level,
				(level) => (level * 3.3) / 4_095 - 1.65,
				(level) => 52.5 + level / 1e7,
				(level) => level * 1e-46,
				(level) => Math.sin(level),
			),
			steps: exactly(
				count,
				rarely(fc.integer({ min: -70_000, max: 70_000 }), fc.integer({ min: -3, max: 3 })),
			),
			specials: fc.oneof(fc.constant([]), exactly(count, rarely(special, fc.constant(undefined)))),
		})
		.map(({ scale, specials, steps }) => {
			let level = 0;
			return Float64Array.from(steps, (step, index) => {
				level += step;
				return specials[index] ?? scale(level);
			});
		});

const chunks = fc
	.tuple(fc.integer({ min: 12, max: 90 }), fc.constantFrom(1, 1, 3))
	.chain(([samples, stride]) =>
		fc.record({
			dt: offsets(samples),
			values: numbers(samples * stride),
			stride: fc.constant(stride),
			bits: fc.constantFrom(32, 64),
			clockSetMs: fc.constantFrom(0, -3_600_000),
		}),
	);

describe("packed rows in the database", () => {
	let temporary: TemporaryDatabase;
	let seriesId: number;

	beforeAll(async () => {
		temporary = await startTemporaryDatabase();
		const { rows } = await temporary.database.pool.query(
			`with s as (
				insert into sensors (id, external_id, name, sensor_type, provenance)
				values (gen_random_uuid(), 's', 's', 't', 'real') returning id)
			insert into sensor_attributes (id, sensor_id, attribute_id, attribute_type, value_kind, stride, provenance)
			select gen_random_uuid(), id, 'a', 'x', 'float8', 1, 'real' from s returning series_id`,
		);
		seriesId = rows[0].series_id;
	});
	afterAll(() => temporary.stop());

	/** Stores a row, and returns what the reader, the overview and the SQL view find. */
	async function readBack(encoded) {
		const row = withPrecedence(encoded, decodePrecedence(1, false));
		setSeriesId(row, 0, seriesId);
		const client = await temporary.database.pool.connect();
		try {
			await client.query("begin");
			await storeChunks(client, [row]);
			const found = [];
			await eachChunk(client, seriesId, T0, T0, (chunk) => found.push(chunk));
			await eachHour(client, seriesId, T0, T0, (summaries) => found.push(summaries));
			const view = await client.query(
				"select ts::text, value::text, payload::text, arrived_at, offset_ms, clock_set_ms from sensor_attribute_data",
			);
			return { found, view: view.rows };
		} finally {
			await client.query("rollback");
			client.release();
		}
	}

	it("read exactly as rows of arrays do", async () => {
		let packedRows = 0;
		await fc.assert(
			fc.property(chunks, async ({ bits, clockSetMs, dt, stride, values }) => {
				const chunk = [T0, dt, dt.length, values, stride, bits, { ...STAMP, clockSetMs }];
				const packed = encodePackedRow(...chunk);
				packedRows += Number(isPackedRow(packed));
				const expected = await readBack(encodeNumericRow(...chunk));
				expect(expected.view).toHaveLength(dt.length);
				expect(await readBack(packed)).toStrictEqual(expected);
			}),
		);
		expect(packedRows).toBeGreaterThan(40);
	});
});

it("restores every number bit for bit", async () => {
	const cases = fc.tuple(fc.integer({ min: 16, max: 300 }).chain(numbers), fc.constantFrom(32, 64));
	await fc.assert(
		fc.property(cases, ([values, bits]) => {
			const packed = packValues(values, values.length, bits);
			fc.pre(packed !== undefined);
			expect([...unpackValues(packed, bits)]).toEqual([
				...(bits === 32 ? Float32Array.from(values) : values),
			]);
		}),
		{ numRuns: 500 },
	);
});

it("restores codes of every width, also from their differences", async () => {
	const cases = fc
		.integer({ min: 1, max: 24 })
		.chain((bits) => fc.tuple(fc.constant(bits), fc.array(fc.nat(2 ** bits - 1))));
	await fc.assert(
		fc.property(cases, ([bits, codes]) => {
			const varbit = encodeCodes(codes, codes.length, bits);
			expect(fromDifferences(toDifferences(varbit, bits), bits)).toEqual(varbit);
			const decoded = new Int32Array(codes.length);
			decodeCodes(varbit, codes.length, bits, decoded);
			expect([...decoded]).toEqual(codes);
		}),
	);
});

it.each([250, 360, 130, 512])("needs no bits for the times of an even signal of %i Hz", (rate) => {
	for (const round of [Math.round, inTicks]) {
		const dt = Float64Array.from({ length: 1_024 }, (_, index) => round(((index + 7) * 1_000) / rate));
		expect(packTimes(dt, dt.length, round === inTicks).codes.readInt32BE()).toBe(0);
	}
});

it.each([
	["decimals", 64, (level) => (level - 200) / 200],
	["decimals", 32, (level) => (level - 200) / 200],
	["an EDF scale", 32, (level) => (level - 200.5) * (10.24 / 65_535)],
	["an offset far from zero", 32, (level) => 1.1 + (level * 3.3) / 4_095],
])("needs the converter's 9 bits for %s in %i-bit numbers", (_, bits, scale) => {
	const level = (index) => Math.round(200 + 200 * Math.sin(index / 60) ** 3);
	const values = Float64Array.from({ length: 1_024 }, (_, index) => scale(level(index)));
	values[500] = Number.NaN;
	const packed = packValues(values, values.length, bits);
	expect(packed.bits).toBe(9);
	expect(packed.exceptions.length).toBeLessThan(30);
});
