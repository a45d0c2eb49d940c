import type { HostedPerson, Pacing, ProgressEntry } from "@sensocto/protocol/schemas";
import { expect, it } from "vitest";
import { practiceDays } from "../../features/practice/practice-week.ts";
import { summarise } from "./person-summary.ts";

const NONE = { value: null, problem: "no_data" } as const;

const at = (day: number, hour: number): string => new Date(2026, 2, day, hour).toISOString();
const personWith = (recent_sessions: object[]) => ({ recent_sessions }) as HostedPerson;

function entry(id: string, coherence: number, pacing: Partial<Pacing> = {}): ProgressEntry {
	const others = { heart_swing: NONE, heart_rate: NONE, rmssd: NONE, breathing_rate: NONE };
	return {
		id,
		name: id,
		from: id,
		person_name: "Bo",
		results: { ...others, coherence: { value: coherence, problem: null } },
		pacing: {
			pacer_rate: { min: 6, max: 6 },
			duration_s: 600,
			source: "pulse",
			measured_percent: 100,
			following: null,
			...pacing,
		},
	};
}

it("counts each calendar day with practice once, and no group session", () => {
	const practice = [at(30, 23), at(30, 0), at(25, 1), at(24, 23)].map((from) => ({
		from,
		is_practice: true,
	}));
	const days = practiceDays(personWith([...practice, { from: at(28, 18) }]), Date.parse(at(31, 9)));
	expect(days.map(({ hasPractice }) => Number(hasPractice))).toEqual([1, 0, 0, 0, 0, 1, 0]);
});

it("adds up the measured time of the recent sessions", () => {
	const sessions = [entry("half", 99, { measured_percent: 40 }), entry("new", 80), entry("old", 60)];
	expect(summarise(personWith([{ id: "half" }, { id: "new" }]), { sessions })).toEqual({
		measuredMinutes: 14,
		lastPaced: sessions[0],
	});
});
