import { DAY_MS, FEEDBACK_PRESETS } from "@sensocto/protocol";
import type { ProgressEntry } from "@sensocto/protocol/schemas";
import { SeededRng } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { trendsOf } from "./trends.ts";

const NONE = { value: null, problem: "no_data" } as const;

function feedbackEntry(day: number, level: number, trained = {}): ProgressEntry {
	const feedback = { ...FEEDBACK_PRESETS.alpha, channel: "O1", unit: "µV", ...trained };
	const others = { coherence: NONE, heart_swing: NONE, heart_rate: NONE, rmssd: NONE, breathing_rate: NONE };
	return {
		id: String(day),
		name: "",
		from: new Date(day * DAY_MS).toISOString(),
		person_name: "",
		results: { ...others, feedback_mean: { value: level, problem: null } },
		pacing: {
			feedback,
			pacer_rate: null,
			duration_s: 600,
			source: "feedback",
			measured_percent: 100,
			following: null,
		},
	};
}

interface Course {
	readonly daysPerWeek: number;
	/** How much of a good or bad day carries over to the next. */
	readonly carry: number;
	/** The change over the course, in standard deviations. */
	readonly change: number;
	readonly weeks?: number;
}

const COURSES = 500;

/** Returns the share of the courses in which a person who looks every week reads each verdict. */
function levelShares({ carry, change, daysPerWeek, weeks = 8 }: Course, levelOf: (noise: number) => number) {
	const rng = new SeededRng(2);
	const shares = { higher: 0, lower: 0 };
	for (let course = 0; course < COURSES; course++) {
		const entries: ProgressEntry[] = [];
		const read = new Set<string | undefined>();
		let noise = rng.normal();
		for (let week = 0; week < weeks; week++) {
			const chosen = rng.shuffle([0, 1, 2, 3, 4, 5, 6]).slice(0, daysPerWeek);
			for (let day = 7 * week; day < 7 * week + 7; day++) {
				noise = carry * noise + Math.sqrt(1 - carry ** 2) * rng.normal();
				const level = levelOf(noise + (change * day) / (7 * weeks));
				if (chosen.includes(day % 7)) entries.unshift(feedbackEntry(day + rng.int(7, 21) / 24, level));
			}
			read.add(trendsOf(entries)[0]!.measures.feedback_mean?.verdict);
		}
		for (const verdict of ["higher", "lower"] as const) if (read.has(verdict)) shares[verdict] += 1 / COURSES;
	}
	return shares;
}

/** A temperature scatters evenly, and an amplitude in volts is small and skewed. */
const LEVELS = [(noise: number) => 33 + 0.5 * noise, (noise: number) => 1e-5 * Math.exp(0.35 * noise)];

it.each([
	{ daysPerWeek: 1, carry: 0.5, weeks: 8 },
	{ daysPerWeek: 5, carry: 0, weeks: 8 },
	{ daysPerWeek: 5, carry: 0.5, weeks: 8 },
	{ daysPerWeek: 7, carry: 0.5, weeks: 12 },
])("claims an improvement in at most 1 of 20 courses on stationary noise: %j", (course) => {
	for (const levelOf of LEVELS) {
		const { higher, lower } = levelShares({ ...course, change: 0 }, levelOf);
		// Either can be the trained direction.
		expect(Math.max(higher, lower)).toBeLessThanOrEqual(0.05);
	}
});

it("finds a feedback's level that rises by four standard deviations", () => {
	for (const levelOf of LEVELS) {
		const { higher } = levelShares({ daysPerWeek: 5, carry: 0.5, change: 4 }, levelOf);
		expect(higher).toBeGreaterThan(0.75);
	}
});

it("compares feedbacks only if they train the same on the same channel", () => {
	const others = [{ expression: "mean(x, 1s)" }, { direction: "down" }, { channel: "Cz" }, { unit: "mV" }];
	const same = [{}, { expression: FEEDBACK_PRESETS.alpha.expression.replaceAll(" ", "") }];
	const entries = [...others, ...same].map((trained, day) => feedbackEntry(day, 8, trained));
	expect(trendsOf(entries.toReversed())).toHaveLength(others.length + 1);
});
