import { DAY_MS } from "@sensocto/protocol";

/** Length of the scoring window in days, including today. */
const DAYS = 7;

/** Minimum evidence for a score: the number of comparisons, and of days with at least one. */
const MIN_EVIDENCE = { comparisons: 192, days: 2 } as const;

/** One forecast, with the actual value and the predictions of the naive baselines. */
export interface Comparison {
	/** Server time of the actual value, in ms. */
	readonly at: number;
	readonly actual: number;
	readonly forecast: number;
	/** The value when the forecast was made. */
	readonly persistence: number;
	/** The value a week ago, or NaN if it is unknown. */
	readonly lastWeek: number;
}

/** Accuracy of the forecasts over the scoring window. */
export interface SkillReading {
	/** 1 − MSE / MSE of the better baseline, or null if there is too little evidence. */
	readonly skill: number | null;
	readonly comparisons: number;
	/** Mean squared errors, or null if there are no comparisons. */
	readonly mse: number | null;
	readonly persistenceMse: number | null;
	readonly lastWeekMse: number | null;
}

/**
 * One day's sums of squared errors. The last-week baseline has separate sums, since it is unknown in the first week.
 */
interface Day {
	day: number;
	n: number;
	ours: number;
	persistence: number;
	weekN: number;
	weekOurs: number;
	lastWeek: number;
}

/**
 * Scores forecasts over a rolling seven days against the better of two naive baselines: persistence ("as now") and the
 * value a week ago.
 *
 * Invariants:
 * 1. Each baseline is compared with the forecasts at the same points in time. The skill is the lower of the two scores.
 * 2. There is no score with fewer than 192 comparisons, fewer than two days, or a value that never changed. The
 *    last-week baseline counts once it has 192 comparisons.
 */
export class Skill {
	readonly #days: Day[] = [];

	/** Adds one comparison. Days older than the window do not count towards the score. */
	add({ at, actual, forecast, persistence, lastWeek }: Comparison): void {
		const today = this.#today(Math.floor(at / DAY_MS));
		const ours = (forecast - actual) ** 2;
		today.n++;
		today.ours += ours;
		today.persistence += (persistence - actual) ** 2;
		if (Number.isNaN(lastWeek)) return;
		today.weekN++;
		today.weekOurs += ours;
		today.lastWeek += (lastWeek - actual) ** 2;
	}

	/** Returns how accurate the recent forecasts were, as of `now` (ms). */
	reading(now: number): SkillReading {
		const first = Math.floor(now / DAY_MS) - DAYS + 1;
		const days = this.#days.filter(({ day }) => day >= first);
		const sum = (of: keyof Day): number => days.reduce((total, day) => total + day[of], 0);
		const [n, ours, persistence, weekN] = [sum("n"), sum("ours"), sum("persistence"), sum("weekN")];
		const [weekOurs, lastWeek] = [sum("weekOurs"), sum("lastWeek")];
		let skill: number | null = null;
		if (n >= MIN_EVIDENCE.comparisons && days.length >= MIN_EVIDENCE.days && persistence > 0) {
			skill = 1 - ours / persistence;
			if (weekN >= MIN_EVIDENCE.comparisons && lastWeek > 0) skill = Math.min(skill, 1 - weekOurs / lastWeek);
		}
		return {
			skill,
			comparisons: n,
			mse: n === 0 ? null : ours / n,
			persistenceMse: n === 0 ? null : persistence / n,
			lastWeekMse: weekN === 0 ? null : lastWeek / weekN,
		};
	}

	/** Serialises the state for {@link restore}. */
	snapshot(): string {
		return JSON.stringify(this.#days.map((day) => Object.values(day)));
	}

	/** Restores a snapshot. @throws Error if the snapshot is invalid. */
	restore(text: string): void {
		const days = JSON.parse(text) as number[][];
		if (days.some((values) => values.length !== 7 || !values.every(Number.isFinite)))
			throw new Error("each day of the skill score must have seven numbers");
		const restored = days.map(([day, n, ours, persistence, weekN, weekOurs, lastWeek]) => ({
			day: day!,
			n: n!,
			ours: ours!,
			persistence: persistence!,
			weekN: weekN!,
			weekOurs: weekOurs!,
			lastWeek: lastWeek!,
		}));
		this.#days.splice(0, this.#days.length, ...restored.slice(-DAYS));
	}

	#today(day: number): Day {
		const known = this.#days.find((other) => other.day === day);
		if (known !== undefined) return known;
		const fresh: Day = { day, n: 0, ours: 0, persistence: 0, weekN: 0, weekOurs: 0, lastWeek: 0 };
		this.#days.push(fresh);
		if (this.#days.length > DAYS) this.#days.shift();
		return fresh;
	}
}
