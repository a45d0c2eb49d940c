import { crc32 } from "node:zlib";
import { typeOfAttribute } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Attribute } from "../attribute.ts";
import { SERVER_CLOCK } from "./sample-clock.ts";

const T = 1_700_000_000_000;

type Points = readonly (readonly [time: number, value: number])[];

const HOUR_MS = 3_600_000;

/** A signal that is fed by line protocol, with its history by time. */
function signal({ paceMs = 600, replacesNewest = true, history = new Map<number, number>() } = {}) {
	const type = typeOfAttribute({ attribute_id: "v", attribute_type: "numeric" });
	const meta = { unit: null, displayName: null, derivedFrom: null, samplingRateHz: null };
	const attribute = new Attribute("v", type, { ...meta, provenance: "real" });
	const clock = { ...SERVER_CLOCK, setting: 1 };
	const write = (...requests: Points[]): void => {
		for (const points of requests) {
			const frame = { clock, arrived: T + paceMs * ++clock.frame, rounds: false };
			clock.source = { kind: "lines", checksum: crc32(JSON.stringify(points)), replacesNewest };
			// The reader of messages sorts the lines.
			const lines = points.toSorted(([a], [b]) => a - b);
			for (const [k, [timestamp, sample]] of lines.entries()) {
				const gapMs = (lines[k + 1]?.[0] ?? Number.POSITIVE_INFINITY) - timestamp;
				const time = attribute.times.place({ time: T + timestamp, sample, gapMs }, frame);
				if (typeof time !== "number") continue;
				attribute.append(time, sample, frame.arrived);
				history.set(time - T, sample);
			}
		}
	};
	const stored = () => [...history].sort(([a], [b]) => a - b);
	return { history, stored, write, values: () => stored().map(([, value]) => value) };
}

const singles = (timestamp: number, values: readonly number[]): Points[] =>
	values.map((value) => [[timestamp, value]]);

describe("a point", () => {
	it("has the last value that was written, across retries and restarts (property)", async () => {
		const point = fc.tuple(fc.nat(6), fc.nat(2));
		const request = fc.uniqueArray(point, { minLength: 1, selector: ([step]) => step });
		const steps = fc.array(fc.tuple(request, fc.constantFrom("once", "twice", "after a restart")));
		await fc.assert(
			fc.property(
				steps,
				fc.constantFrom(1, 1_000, HOUR_MS),
				fc.constantFrom(0, 0.25),
				(steps, stepMs, fraction) => {
					const expected = new Map<number, number>();
					let tank = signal();
					for (const [request, how] of steps) {
						const points = request.map(
							([step, value]) => [step * stepMs - 9 * HOUR_MS + fraction, value] as const,
						);
						if (how === "after a restart") tank = signal({ history: tank.history });
						tank.write(...(how === "twice" ? [points, points] : [points]));
						for (const [timestamp, value] of points) expected.set(Math.floor(timestamp), value);
					}
					expect(tank.history).toEqual(expected);
				},
			),
		);
	});

	it("is spaced after the newest sample under the rules of earlier releases, unless it repeats it", () => {
		const { stored, write } = signal({ replacesNewest: false });
		write(...singles(-HOUR_MS, [1, 1, 2]));
		expect(stored()).toEqual([
			[-HOUR_MS, 1],
			[-HOUR_MS + 1_000, 2],
		]);
	});
});

describe("a coarse clock", () => {
	it("repeats only its latest line, so that a switch can return to its state", () => {
		const { values, write } = signal({ paceMs: 100 });
		write(...singles(0, [1, 1, 0, 1, 0, 0, 1]));
		expect(values()).toEqual([1, 0, 1, 0, 1]);
	});

	it("keeps each line of a request, although earlier requests had its value", () => {
		const { values, write } = signal({ paceMs: 100 });
		const request = (...values: number[]): Points => values.map((value) => [0, value]);
		write(request(5, 6, 6), request(5, 6, 5));
		expect(values()).toEqual([5, 6, 6, 5, 6, 5]);
	});

	it("has its backlog spaced across requests", () => {
		const { values, write } = signal({ paceMs: 100 });
		write(...singles(0, [1, 2]), ...singles(-HOUR_MS, [3, 4, 4, 5]));
		expect(values()).toEqual([3, 4, 5, 1, 2]);
	});

	it("has a whole batch corrected", () => {
		const { values, write } = signal();
		const batch = (first: number): Points =>
			Array.from({ length: 60 }, (_, k) => [Math.floor(k / 10) * 1_000 - HOUR_MS, first + k]);
		write(batch(0), batch(100));
		expect(values()).toEqual(batch(100).map(([, value]) => value));
	});

	it("loses no line if a request arrives after its successor", () => {
		const { values, write } = signal();
		const batch = (ms: number): Points => Array.from({ length: 20 }, (_, k) => [ms, 100 * ms + k]);
		write(batch(2), batch(1));
		expect(values()).toHaveLength(40);
	});

	it("does not keep a batch from being corrected", () => {
		const { values, write } = signal();
		const batch = (last: number): Points =>
			[-9, -9, -8, -7].map((hours, k) => [hours * HOUR_MS, k < 3 ? k : last]);
		write(batch(3), batch(30));
		expect(values()).toEqual([0, 1, 2, 30]);
	});
});

/** The timestamps that InfluxDB's JavaScript client gives to a point at a time in µs, by precision. */
const STAMPS: Readonly<Record<string, (us: number, phaseUs: number) => number>> = {
	// The fraction comes from another clock than the milliseconds, so the timestamps do not always ascend.
	ns: (us, phaseUs) => Math.floor(us / 1_000) + ((us + phaseUs) % 1_000) / 1_000,
	us: (us) => us / 1_000,
	ms: (us) => Math.floor(us / 1_000),
	s: (us) => Math.floor(us / 1e6) * 1_000,
};

/** Steps and phases at which the fraction wraps next to a point without a close neighbour, or late points fill a millisecond. */
const WRAPPING_LOOPS: [number[], number][] = [
	[[1], 520],
	[[4], 996],
	[[1, 40], 971],
	[[4, 2, 40], 999],
];

describe("a retried request of line protocol", () => {
	it.each(Object.keys(STAMPS))(
		"stores each point of a loop once, with the precision %s (property)",
		async (unit) => {
			const steps = fc.array(fc.constantFrom(1, 2, 4, 9, 40), { minLength: 1, maxLength: 7 });
			await fc.assert(
				fc.property(steps, fc.nat(999), (stepsUs, phaseUs) => {
					let us = 0;
					const points = Array.from({ length: 1_500 }, (_, k) => {
						us += stepsUs[k % stepsUs.length]!;
						return [STAMPS[unit]!(us, phaseUs), k] as const;
					});
					const [first, second] = [points.slice(0, 1_000), points.slice(1_000)];
					const { write, values } = signal();
					for (const request of [first, first, second, first, second]) write(request);
					expect(values().length).toBe(points.length);
					expect(new Set(values()).size).toBe(points.length);
				}),
				{ numRuns: 20 + WRAPPING_LOOPS.length, examples: WRAPPING_LOOPS },
			);
		},
	);

	it("keeps equal points of one request apart", () => {
		const { write, values } = signal();
		const request: Points = Array(4).fill([0, 7]);
		write(request);
		write(request);
		expect(values()).toEqual([7, 7, 7, 7]);
	});
});
