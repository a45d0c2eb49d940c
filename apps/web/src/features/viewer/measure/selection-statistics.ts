import { roundTo } from "@sensocto/protocol";
import type { RangeSummary } from "@sensocto/protocol/schemas";
import type { TrendStats } from "../../../charts/trend/trend-stats.ts";
import { decimalsInView } from "../../../charts/trend/value-scale.ts";
import { type ShownUnit, toShown } from "../../../text/shown-unit.ts";

/** Returns a selection's statistics from the server's summary, unless the tab has samples that the server has not stored. */
export function selectionStatistics(loaded: TrendStats, stored: RangeSummary): TrendStats {
	if (!loaded.approximate && loaded.n > stored.count) return { ...loaded, approximate: true };
	const { count, exact, first, last, max, mean, min } = stored;
	return {
		change: first === null || last === null ? undefined : last - first,
		min: min ?? undefined,
		mean: mean ?? undefined,
		max: max ?? undefined,
		n: count,
		approximate: !exact,
	};
}

/** Returns the decimals that distinguish the values between the extremes of some statistics. */
export function neededDigits(columns: readonly TrendStats[], shown: ShownUnit): number {
	const extremes = columns
		.flatMap(({ max, min }) => [min ?? [], max ?? []].flat())
		.map((value) => toShown(shown, value));
	if (extremes.length === 0) return 0;
	const [low, high] = [Math.min(...extremes), Math.max(...extremes)];
	return decimalsInView([extremes], [low, high], high - low);
}

/** Returns the decimals of a mean: one more than its samples have, unless that digit is zero. */
export function meanDigits(mean: number, digits: number): number {
	return roundTo(mean, digits) === roundTo(mean, digits + 1) ? digits : digits + 1;
}
