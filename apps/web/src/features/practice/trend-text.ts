import { CURRENT_RESULT_MS, MIN_TREND_WEEKS } from "@sensocto/protocol";
import type { Trend, Trends } from "@sensocto/protocol/schemas";
import { numberText } from "../../text/number-text.ts";
import { feedbackMeasures } from "./feedback-measures.ts";
import { type AnyMeasure, progressMeasures } from "./progress-measures.ts";

/** Whether a session is too old to describe a person now. */
export const isOld = (from: string, nowMs: number): boolean => nowMs - Date.parse(from) > CURRENT_RESULT_MS;

/** Whether a measure is higher or lower than at the start. */
export const isChange = ({ verdict }: Trend): boolean => verdict === "higher" || verdict === "lower";

/** Returns the trend of a measure, if it has one. */
export const trendIn = ({ measures }: Trends, { key }: AnyMeasure): Trend | undefined =>
	(measures as Partial<Record<AnyMeasure["key"], Trend>>)[key];

/** Returns a feedback's level, or the first measure that has enough weeks for a trend, or else the first that has a value. */
export function mainMeasure({ conditions: { feedback }, measures }: Trends): AnyMeasure | undefined {
	if (feedback !== undefined)
		return feedbackMeasures(feedback, measures.feedback_mean?.weekly_means.at(-1)).mean;
	const withWeeks = (min: number) => progressMeasures().find(({ key }) => measures[key].weeks >= min);
	return withWeeks(MIN_TREND_WEEKS) ?? withWeeks(1);
}

/** Returns the two halves of the sentence about a trend. */
export function trendText(
	{ recent, start, verdict, weeks }: Trend,
	{ digits, unit }: AnyMeasure,
): [verdict: string, values: string] {
	if (verdict === "too_few_weeks")
		return ["Too few weeks to tell", `${weeks} measured, ${MIN_TREND_WEEKS} needed.`];
	const [first, last] = [start!, recent!].map((value) => [numberText(value, digits), unit].join("\u00a0"));
	const verdicts = {
		higher: "Higher than at the start",
		lower: "Lower than at the start",
		no_clear_change: "No clear change",
	};
	return [verdicts[verdict], `${first} at first and ${last} most recently (${weeks} measured weeks).`];
}

/** Returns a short sentence that names the measure, and its values. */
export function trendHeadline(trend: Trend, measure: AnyMeasure): [verdict: string, values: string] {
	const { recent, start, verdict } = trend;
	const { digits, title, unit } = measure;
	if (verdict === "too_few_weeks") return trendText(trend, measure);
	const [first, last] = [start!, recent!].map((value) => [numberText(value, digits), unit].join("\u00a0"));
	const verdicts = {
		higher: `${title} is higher`,
		lower: `${title} is lower`,
		no_clear_change: `${title}: no clear change`,
	};
	return [verdicts[verdict], `${first} at first, ${last} now`];
}

/** Returns the two values of a trend that has them: "from 84 to 62 %". */
export function changeText(
	{ recent, start }: Trend,
	{ digits, unit }: Pick<AnyMeasure, "digits" | "unit">,
): string {
	const last = [numberText(recent!, digits), unit].join("\u00a0");
	return `from ${numberText(start!, digits)} to ${last}`;
}
