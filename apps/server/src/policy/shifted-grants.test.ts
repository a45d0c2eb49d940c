import * as fc from "fast-check";
import { expect, it } from "vitest";
import { coveredBy, type Grant, UNLIMITED } from "./grants.ts";
import { followShift } from "./shifted-grants.ts";

const time = fc.integer({ min: 0, max: 60 });
const range = fc.tuple(time, fc.nat(20)).map(([from, length]) => ({ from, to: from + length }));
const grants = fc.tuple(range, fc.boolean()).map(([{ from, to }, isOpen]): Grant => {
	const until = isOpen ? null : to;
	return { ...UNLIMITED, from, until, deviceFrom: from, deviceUntil: until };
});
const shifts = fc.array(fc.tuple(range, fc.integer({ min: -40, max: 40 })));
const covers = (grant: Grant, at: number) =>
	coveredBy(grant, 0).some(({ from, to }) => from <= at && at <= to);

it("covers the same samples after any sequence of shifts", async () => {
	await fc.assert(
		fc.property(grants, shifts, (first, steps) => {
			let grant = first;
			let samples = Array.from({ length: 80 }, (_, at) => ({ at, isShared: covers(first, at) }));
			for (const [source, by] of steps) {
				const moves = (at: number) => at >= source.from && at <= source.to;
				// The new times must be free.
				samples = samples.filter(({ at }) => moves(at) || !moves(at - by));
				for (const sample of samples) if (moves(sample.at)) sample.at += by;
				grant = followShift(grant, source, by, 0);
				expect(samples.filter(({ at, isShared }) => covers(grant, at) !== isShared)).toEqual([]);
			}
		}),
	);
});

it("is restored by the opposite shift", async () => {
	await fc.assert(
		fc.property(grants, range, time, (grant, { from, to }, by) => {
			const shifted = followShift(grant, { from, to }, by, 0);
			expect(followShift(shifted, { from: from + by, to: to + by }, -by, 0)).toEqual(grant);
		}),
	);
});
