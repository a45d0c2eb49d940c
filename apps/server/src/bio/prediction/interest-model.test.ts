import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { InterestModel } from "./interest-model.ts";
import { DAY_SLOTS, WEEK_SLOTS } from "./local-week.ts";

/** One quantisation step of a bin. */
const STEP = 1 / 254;

const share = fc.double({ min: 0, max: 1, noNaN: true });
const slot = fc.integer({ min: 0, max: WEEK_SLOTS - 1 });
const lessons = fc.array(fc.tuple(slot, share), { maxLength: 300 });

function taught(of: readonly (readonly [number, number])[]): InterestModel {
	const model = new InterestModel();
	for (const [at, x] of of) model.learn(at, x);
	return model;
}

/** Trains the model on `count` full weeks. */
function weeks(model: InterestModel, count: number, of: (slot: number) => number): void {
	for (let week = 0; week < count; week++) for (let at = 0; at < WEEK_SLOTS; at++) model.learn(at, of(at));
}

describe("InterestModel", () => {
	it("rejects a state of the wrong length", () => {
		expect(() => new InterestModel(new Uint8Array(671))).toThrow(RangeError);
	});

	it("returns 0 before it has learned anything", () => {
		expect(new InterestModel().typical(17)).toBe(0);
	});

	it("always returns a value between the minimum and maximum learned", async () => {
		await fc.assert(
			fc.property(lessons, slot, (of, at) => {
				const typical = taught(of).typical(at);
				const values = of.length === 0 ? [0] : of.map(([, x]) => x);
				expect(typical).toBeGreaterThanOrEqual(Math.min(...values) - STEP);
				expect(typical).toBeLessThanOrEqual(Math.max(...values) + STEP);
			}),
		);
	});

	it("converges to a constant input from any start, despite one-byte bins", async () => {
		await fc.assert(
			fc.property(share, share, (first, then) => {
				const model = new InterestModel();
				weeks(model, 1, () => first);
				weeks(model, 40, () => then);
				expect(Math.abs(model.typical(100) - then)).toBeLessThanOrEqual(STEP);
			}),
			{ numRuns: 20 },
		);
	});

	it("behaves the same after a restore", async () => {
		await fc.assert(
			fc.property(lessons, lessons, (of, more) => {
				const model = taught(of);
				const restored = new InterestModel(model.bins.slice(), model.learned);
				for (const [at, x] of more) {
					model.learn(at, x);
					restored.learn(at, x);
				}
				for (let at = 0; at < WEEK_SLOTS; at++) expect(restored.typical(at)).toBe(model.typical(at));
			}),
			{ numRuns: 30 },
		);
	});

	it("shrinks a one-week bin towards the daily profile, and that towards the overall mean", () => {
		const model = new InterestModel();
		// Monday only: 0.8 from 09:00 to 10:00, otherwise 0.
		for (let at = 0; at < DAY_SLOTS; at++) model.learn(at, at >= 36 && at < 40 ? 0.8 : 0);
		const mean = (0.8 * 4) / DAY_SLOTS;
		const day = (0.8 * 1 + mean * 2) / 3;
		expect(model.typical(37)).toBeCloseTo((0.8 + day * 1.5) / 2.5, 2);
		// Tuesday has not been observed, so it is expected to resemble the observed days.
		expect(model.typical(DAY_SLOTS + 37)).toBeCloseTo(day, 2);
		expect(model.typical(DAY_SLOTS + 50)).toBeCloseTo((mean * 2) / 3, 2);
	});

	it("gives a weekday's own bins more weight with every week", () => {
		const model = new InterestModel();
		const typical: number[] = [];
		for (let week = 0; week < 8; week++) {
			weeks(model, 1, (at) => (at >= 5 * DAY_SLOTS && at < 6 * DAY_SLOTS ? 1 : 0));
			typical.push(model.typical(5 * DAY_SLOTS + 10));
		}
		expect(typical).toEqual(typical.toSorted((a, b) => a - b));
		expect(typical[0]).toBeLessThan(0.6);
		expect(typical[7]).toBeGreaterThan(0.85);
	});

	it("follows a change of habits within four weeks", () => {
		const model = new InterestModel();
		weeks(model, 10, () => 0);
		weeks(model, 4, () => 1);
		expect(model.typical(0)).toBeGreaterThan(0.6);
	});

	it("preserves the profile's shape when rescaled", () => {
		const model = new InterestModel();
		weeks(model, 3, (at) => (at % DAY_SLOTS) / DAY_SLOTS);
		const before = model.typical(50);
		model.scale(0.5);
		expect(model.typical(50)).toBeCloseTo(before / 2, 2);
		expect(new InterestModel(new Uint8Array(WEEK_SLOTS)).typical(3)).toBe(0);
	});
});
