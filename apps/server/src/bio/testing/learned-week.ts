import { LocalWeek } from "../prediction/local-week.ts";
import { ScoredForecaster } from "../prediction/scored-forecaster.ts";
import { Skill } from "../prediction/skill.ts";
import { MINUTE_MS, MONDAY } from "./week-traffic.ts";

/** Returns the predictor's stored states after training on per-minute interest series that start on Monday at 00:00. */
export function learnedWeek(courses: ReadonlyMap<string, Float64Array>): Map<string, string> {
	const skill = new Skill();
	const week = new LocalWeek("UTC");
	const snapshots = new Map<string, string>();
	for (const [sensorId, course] of courses) {
		const interest = new ScoredForecaster(week, skill);
		course.forEach((x, minute) => {
			interest.forecaster.observe(MONDAY + minute * MINUTE_MS, x);
		});
		interest.forecaster.observe(MONDAY + course.length * MINUTE_MS, 0);
		snapshots.set(sensorId, interest.snapshot());
	}
	return snapshots.set("", skill.snapshot());
}
