import { describe, expect, it } from "vitest";
import { BeatDecider, type Candidate } from "./beat-decider.ts";
import { QrsLevels } from "./qrs-levels.ts";

const RATE = 250;
const INTERVAL = 200;

function candidate(index: number, change: Partial<Candidate> = {}): Candidate {
	return { index, energy: 1, bend: 1, lean: 1, match: 0.95, prevailing: 0.95, ...change };
}

/** Returns a decider that has seen `beats` regular beats, the last at sample `beats * INTERVAL`. */
function started(beats = 10): { decider: BeatDecider; found: number[]; last: number } {
	const levels = new QrsLevels();
	levels.learn([1, 1, 1, 0.2, 0.2]);
	const found: number[] = [];
	const decider = new BeatDecider(RATE, levels, (beat) => found.push(beat.index));
	for (let i = 1; i <= beats; i++) decider.consider(candidate(i * INTERVAL), i > 6);
	return { decider, found, last: beats * INTERVAL };
}

const strange: Partial<Candidate> = { match: 0.2, prevailing: 0.2 };

describe("BeatDecider", () => {
	it("rejects a peak within the refractory period", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 49), true);
		expect(found.at(-1)).toBe(last);
	});

	it("rejects a T wave, which has less curvature than the preceding complex", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 80, { bend: 0.4 }), true);
		decider.consider(candidate(last + INTERVAL), true);
		expect(found.slice(-2)).toEqual([last, last + INTERVAL]);
	});

	it("drops an early atypical peak when a normal beat follows on time", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 100, strange), true);
		expect(found.at(-1)).toBe(last);
		decider.consider(candidate(last + INTERVAL), true);
		expect(found.slice(-2)).toEqual([last, last + INTERVAL]);
	});

	it("accepts an early atypical peak as an ectopic beat when a pause follows", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 100, strange), true);
		decider.consider(candidate(last + 2 * INTERVAL), true);
		expect(found.slice(-3)).toEqual([last, last + 100, last + 2 * INTERVAL]);
	});

	it("accepts an early atypical peak when no beat follows", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 100, strange), true);
		decider.advance(last + 290);
		expect(found.at(-1)).toBe(last);
		decider.advance(last + 301);
		expect(found.at(-1)).toBe(last + 100);
	});

	it("accepts an early beat of typical shape and height immediately", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 120), true);
		expect(found.at(-1)).toBe(last + 120);
	});

	it("drops a tall P wave in favour of the complex that follows it", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + INTERVAL - 42, { energy: 0.55 }), true);
		decider.consider(candidate(last + INTERVAL), true);
		expect(found.slice(-2)).toEqual([last, last + INTERVAL]);
	});

	it("accepts a low beat once no higher peak has followed it", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + INTERVAL, { energy: 0.55 }), true);
		decider.advance(last + INTERVAL + 63);
		expect(found.at(-1)).toBe(last + INTERVAL);
	});

	it("keeps an early atypical beat in an irregular rhythm, although the next beat is on time", () => {
		const { decider, found, last } = started(0);
		let at = last;
		for (const interval of [200, 140, 260, 150, 250, 200, 145, 255]) {
			at += interval;
			decider.consider(candidate(at), true);
		}
		decider.consider(candidate(at + 100, strange), true);
		decider.consider(candidate(at + INTERVAL), true);
		expect(found.slice(-3)).toEqual([at, at + 100, at + INTERVAL]);
	});

	it("does not let P and T waves that were taken for beats lower the threshold to their own height", () => {
		const levels = new QrsLevels();
		for (const height of [1, 0.03, 0.03, 1, 0.03, 0.03, 1, 0.03]) levels.complex(height);
		expect(levels.threshold).toBeGreaterThan(0.1);
	});

	it("searches back for a low beat when the next beat is overdue", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + INTERVAL, { energy: 0.25, match: 0.6 }), true);
		decider.advance(last + 1.4 * INTERVAL);
		expect(found.at(-1)).toBe(last);
		decider.advance(last + 1.6 * INTERVAL);
		expect(found.at(-1)).toBe(last + INTERVAL);
	});

	it("does not search back in a pause that recurs after every second beat", () => {
		const { decider, found, last } = started();
		const beats = [0.5, 2.2, 2.7].map((intervals) => last + intervals * INTERVAL);
		for (const index of beats) decider.consider(candidate(index), true);
		decider.consider(candidate(last + 3.5 * INTERVAL, { energy: 0.25, match: 0.6 }), true);
		decider.advance(last + 4.3 * INTERVAL);
		expect(found.slice(-3)).toEqual(beats);
	});

	it("stores only a bounded number of the latest rejected peaks", () => {
		const { decider, found, last } = started();
		decider.consider(candidate(last + 110, { energy: 0.3, match: 0.6 }), true);
		for (let i = 0; i < 16; i++)
			decider.consider(candidate(last + 130 + i, { energy: 0.01, match: 0.6 }), true);
		decider.advance(last + 1.6 * INTERVAL);
		expect(found.at(-1)).toBe(last);
	});

	it("detects beats again a few seconds after the amplitude drops sharply", () => {
		const { decider, found, last } = started();
		for (let i = 1; i < 12; i++) {
			decider.consider(candidate(last + i * INTERVAL, { energy: 0.08, match: 0.9 }), true);
			decider.advance(last + i * INTERVAL + 100);
		}
		expect(found.at(-1)).toBeGreaterThan(last + 8 * INTERVAL);
	});
});
