import { RESTING_CONTEXT_MS } from "@sensocto/formats";
import { MINUTE_MS } from "@sensocto/protocol";
import { clipRanges } from "../../policy/grants.ts";
import { ALL_TIME, type Minutes, type TimeRange, touches } from "../reading/signal.ts";
import { digitsOf, rounded } from "./compute-periods.ts";
import type { Selection, SelectionTotals } from "./range-summary.ts";
import { type Periods, totalsOfSamples } from "./sample-totals.ts";

/** Less than the distance between two times that are stored as different, in ms. */
const RESOLUTION_MS = 0.000_5;

/** Equal intervals show that a signal is evenly sampled if they cover this share of a selection. */
const MIN_COVERAGE = 0.9;

/**
 * Returns the mean of a selection, which is that of a period of the statistics with the same ends.
 *
 * @param readable the times that the caller may read, in order
 */
export async function meanOfRange(
	minutes: Minutes,
	selection: Selection,
	{ summary, totals }: SelectionTotals,
	{ readable, ...rules }: Omit<Periods, "edges"> & { readonly readable: readonly TimeRange[] },
): Promise<number | null> {
	const { coveredMs, hasEqualIntervals, isFast, needsSamples } = totals.periods[0]!;
	const isEven = isFast || (hasEqualIntervals && coveredMs >= MIN_COVERAGE * (selection.to - selection.from));
	if (summary.count === 0 || !summary.exact || (isEven && !needsSamples)) return summary.mean;
	const [from, to] = [Math.floor(selection.from), Math.floor(selection.to)];
	const parts = clipRanges(readable, ALL_TIME).filter((part) => touches(part, [{ from, to }]));
	const around = { from, to };
	// A value holds from the previous sample, and until the next one. A short search suffices for most signals.
	const findIn = async (range: TimeRange): Promise<void> => {
		for (const part of clipRanges(parts, range))
			await minutes.read(part, ({ firstMs, lastMs }) => {
				if (lastMs < from) around.from = lastMs;
				else if (around.to === to) around.to = firstMs;
			});
	};
	for (const reachMs of new Set([MINUTE_MS, Math.max(MINUTE_MS, rules.maxGapMs)])) {
		if (around.from === from) await findIn({ from: from - reachMs, to: from - 1 });
		if (around.to === to) await findIn({ from: to + 1, to: to + reachMs });
	}
	const ranges = clipRanges(parts, {
		from: Math.floor(around.from) - RESTING_CONTEXT_MS,
		to: Math.ceil(around.to) + RESTING_CONTEXT_MS,
	});
	const edges = [selection.from, selection.to + RESOLUTION_MS];
	const exact = await totalsOfSamples(minutes, ranges, totals.samples, { ...rules, edges });
	return exact === undefined ? summary.mean : rounded(exact.periods[0]!.mean, digitsOf(minutes.field));
}
