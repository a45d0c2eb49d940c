import { isRecord, LIMITS } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { STEP_SAMPLES } from "../../../domain/sensors/live/frame-reader.ts";
import { COMPONENTS, ScannedBatch } from "../../../domain/sensors/live/scanned-batch.ts";
import { BatchScanner } from "./batch-scanner.ts";
import { ScanKeys } from "./scan-keys.ts";

const RUNS = Number(process.env.PROPERTY_RUNS ?? 2_000);
const scanner = new BatchScanner();
const keys = new ScanKeys("sensor:a", "join");
for (const id of ["ecg", "ecg_2", "gyroscope", 'a"b']) keys.learn(id);

/** Returns a scanned payload as JSON values, after checking its rows against their text. */
function expanded(payload: object): unknown {
	if ("measurements" in payload)
		return { ...payload, measurements: expanded(payload.measurements as object) };
	if (!(payload instanceof ScannedBatch)) return payload;
	const decoded = payload.decode();
	const { column } = payload;
	if (column !== null) {
		const rowAt = (_, k) => ({
			attribute_id: column.ids[0],
			payload: column.values[k],
			timestamp: column.offsets[k],
		});
		expect(Array.from({ length: column.ends[0] }, rowAt)).toEqual(decoded);
		return decoded;
	}
	const rows = payload.rows.map(({ attributeId, components, mask, sample, time }, index) => {
		const members = COMPONENTS.flatMap((name, k) => (mask & (1 << k) ? [[name, components[k]]] : []));
		const sent = decoded[index];
		const isList = isRecord(sent) && Array.isArray(sent.payload);
		const vector = isList ? members.map(([, value]) => value) : Object.fromEntries(members);
		return { attribute_id: attributeId, payload: mask === 0 ? sample : vector, timestamp: time };
	});
	expect(rows).toEqual(decoded);
	return rows;
}

/** Fails if the scanner accepts a frame that `JSON.parse` rejects, or reads it differently. */
function agree(text: string): boolean {
	if (!scanner.scan(Buffer.from(text), keys)) return false;
	expect(["join", scanner.ref, "sensor:a", "measurements_batch", expanded(scanner.payload)]).toEqual(
		JSON.parse(text),
	);
	return true;
}

const frame = (payload: string, ref = "null"): string =>
	`["join",${ref},"sensor:a","measurements_batch",${payload}]`;
const row = (payload: string, timestamp = "1800000000123", id = "ecg"): string =>
	`{"attribute_id":"${id}","payload":${payload},"timestamp":${timestamp}}`;

const number = fc.oneof(
	fc.double({ noNaN: true, noDefaultInfinity: true }).map(String),
	fc.tuple(fc.integer(), fc.integer({ min: 1 })).map(([a, b]) => String(a / b)),
	fc
		.tuple(fc.nat(999), fc.nat(8), fc.bigInt(0n, 10n ** 19n))
		.map(([a, zeros, b]) => `${a}.${"0".repeat(zeros)}${b}`),
	// These lie at or near the middle between two doubles.
	fc
		.tuple(fc.bigInt(2n ** 51n, 2n ** 54n), fc.constantFrom("", ".5", ".25", ".5001"))
		.map(([a, b]) => `${a}${b}`),
	fc.constantFrom("0", "-0", "-0.0", "1e-05", "1e+16"),
);

const inAnyOrder = (members: string[]): fc.Arbitrary<string> =>
	fc.shuffledSubarray(members, { minLength: members.length }).map((each) => `{${each}}`);

describe("BatchScanner", () => {
	it("leaves other frames to the decoder", () => {
		const odd = [
			...["null", '"1"', "{}", "[1,2]", "[1,2,3,4]", '{"x":1,"unit":2}', "1e999", "NaN"].map((each) =>
				row(each),
			),
			...["-1", "1800000000.5", String(LIMITS.timestampMs + 1), '1,"event":"press"'].map((each) =>
				row("1", each),
			),
			...["unknown", 'a"b'].map((id) => row("1", "1", id)),
			'{"attribute_id":"ecg","payload":1}',
			'{"attribute_id":"ecg","timestamp":1}',
			'{"payload":1,"timestamp":1}',
			"",
		];
		for (const each of odd) expect(agree(frame(`[${each}]`)), each).toBe(false);
	});

	it("accepts as many samples as one step stores, but no more", () => {
		expect(agree(frame(`[${Array(STEP_SAMPLES).fill(row("1"))}]`))).toBe(true);
		expect(agree(frame(`[${Array(STEP_SAMPLES + 1).fill(row("1"))}]`))).toBe(false);
	});

	it("scans rows of one shape as a column, and agrees with JSON.parse if one byte differs (property)", async () => {
		const order = fc.shuffledSubarray([0, 1, 2], { minLength: 3 });
		const byte = fc.constantFrom(...'09.-e,:}]"x ');
		await fc.assert(
			fc.property(
				order,
				fc.array(number, { minLength: 4 }),
				fc.nat(),
				byte,
				(keyOrder, values, at, other) => {
					const rows = values.map((value, k) => {
						const members = [
							'"attribute_id":"ecg"',
							`"payload":${value}`,
							`"timestamp":${1.8e12 + k * 3.90625}`,
						];
						return `{${keyOrder.map((index) => members[index])}}`;
					});
					const text = frame(`[${rows}]`);
					expect(agree(text)).toBe(true);
					expect(scanner.payload.column).not.toBeNull();
					agree(text.slice(0, at % text.length) + other + text.slice((at % text.length) + 1));
				},
			),
			{ numRuns: RUNS / 4 },
		);
	});

	it("accepts intact frames, and agrees with JSON.parse on them and on damaged ones (property)", async () => {
		const triple = fc.tuple(number, number, number);
		const value = fc.oneof(
			number,
			triple.map((each) => `[${each}]`),
			triple.chain(([x, y, z]) => inAnyOrder([`"x":${x}`, `"y":${y}`, `"z":${z}`])),
			triple.chain(([x, y, z]) => inAnyOrder([`"roll":${x}`, `"pitch":${y}`, `"yaw":${z}`])),
		);
		const measurement = fc
			.tuple(fc.constantFrom("ecg", "ecg_2", "gyroscope"), value, fc.nat())
			.chain(([id, payload, us]) =>
				inAnyOrder([`"attribute_id":"${id}"`, `"payload":${payload}`, `"timestamp":${1.8e12 + us / 1_000}`]),
			);
		const list = fc.array(measurement, { minLength: 1, maxLength: 3 }).map((each) => `[${each}]`);
		const numbered = list.chain((each) =>
			inAnyOrder(['"seq":12', '"receipt":true', '"sent_at":1800000000123', `"measurements":${each}`]),
		);
		const damage = fc.tuple(fc.noBias(fc.nat()), fc.nat(2), fc.constantFrom("", ...'019.-+eE,:"[]{}xy \\'));
		const ref = fc.constantFrom("null", "7", '"7"', '"ü"');
		await fc.assert(
			fc.property(fc.oneof(list, numbered), ref, fc.array(damage), (payload, sentRef, damages) => {
				const text = frame(payload, sentRef);
				expect(agree(text)).toBe(true);
				for (const [position, removed, inserted] of damages) {
					const at = position % (text.length + 1);
					agree(text.slice(0, at) + inserted + text.slice(at + removed));
				}
			}),
			{ numRuns: RUNS },
		);
	});
});
