import { typeOfAttribute } from "@sensocto/protocol";
import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Attribute } from "../attribute.ts";
import { SERVER_CLOCK } from "./sample-clock.ts";

const T = 1_700_000_000_000;

type Points = readonly (readonly [time: number, value: number])[];

/** A signal that is fed by line protocol, with its history by time. */
function signal() {
	const type = typeOfAttribute({ attribute_id: "v", attribute_type: "numeric" });
	const meta = { unit: null, displayName: null, derivedFrom: null, samplingRateHz: null };
	const attribute = new Attribute("v", type, { ...meta, provenance: "real" });
	const clock = { ...SERVER_CLOCK, setting: 1, source: "points" as const };
	const history = new Map<number, number>();
	const write = (points: Points): void => {
		const arrived = T + 600 * ++clock.frame;
		for (const [k, [reported, value]] of points.entries()) {
			const gapMs = (points[k + 1]?.[0] ?? reported) - reported;
			const time = attribute.times.place(T + reported, value, arrived, clock, gapMs);
			if (Number.isNaN(time)) continue;
			attribute.append(time, value, arrived);
			history.set(time, value);
		}
	};
	return { write, values: () => [...history.values()].sort((a, b) => a - b) };
}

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
		(unit) => {
			const steps = fc.array(fc.constantFrom(1, 2, 4, 9, 40), { minLength: 1, maxLength: 7 });
			fc.assert(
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
				{ numRuns: 20 + WRAPPING_LOOPS.length, seed: 62, examples: WRAPPING_LOOPS },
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
