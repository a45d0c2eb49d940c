import {
	clipRanges,
	coveredBy,
	type Grant,
	mergeRanges,
	rangeOf,
	type Sharing,
	subtractRanges,
} from "../../policy/grants.ts";
import { interrupt, MAX_GRANTS } from "../rooms/sharing/grant-changes.ts";
import type { Moment } from "../rooms/sharing/moment.ts";

/** A practice that reaches the server after its end. Times are server times in ms. */
export interface PastPractice {
	readonly from: number;
	/** Exclusive. */
	readonly until: number;
	/** The earliest possible start, if the times are a guess. */
	readonly earliestFrom: number | undefined;
	readonly signals: readonly string[];
}

/** A closed grant of a sensor whose device times are server times. */
type Period = Grant & { readonly from: number; readonly until: number };

/**
 * Returns a sensor's sharing with its practice room, with grants for a past practice. The sensor is never live, so it stays
 * paused. A practice from before its owner took the sensor out of the room gets no grant.
 *
 * @param edges The times at which any of the person's grants of practice starts or ends, in order. No new grant contains
 * one, because a host reads only the grants that lie within a grant of practice.
 */
export function withPastPractice(
	before: Sharing,
	practice: PastPractice,
	edges: readonly number[],
	now: Moment,
): Sharing {
	if (before.leftAt !== null && before.leftAt > (practice.earliestFrom ?? practice.from)) return before;
	let { grants } = interrupt(before, now.serverMs, now);
	for (const period of periodsOf(practice, before.terms.history, edges, now.serverMs)) {
		const separated = grants.flatMap((grant) => separateOverlaps(grant, period));
		grants = joinGuesses(withPeriod(separated, period, edges), period);
	}
	const stops = { isPaused: true, isWithdrawn: false, isPermanent: true, leftAt: null };
	return { ...before, ...stops, grants: separateMisplaced(grants).slice(-MAX_GRANTS) };
}

function periodsOf(
	{ earliestFrom, from, signals, until }: PastPractice,
	audience: Grant["audience"],
	edges: readonly number[],
	nowMs: number,
): Period[] {
	const periodOf = (start: number, end: number): Period => ({
		audience,
		signals,
		from: start,
		until: end,
		deviceFrom: start,
		deviceUntil: end,
	});
	// A host must have a grant of practice for every time at which these samples may have been measured.
	if (earliestFrom !== undefined) {
		const possible = { from: Math.min(from, earliestFrom), until: Math.max(until, nowMs) };
		return [{ ...periodOf(from, until), ...possible, isGuess: true }];
	}
	const starts = [from, ...edges.filter((edge) => edge > from && edge < until)];
	return starts.map((start, index) => periodOf(start, starts[index + 1] ?? until));
}

/** Turns the shifted times that a grant covers within a period into guesses, so that the rest keeps its readers. */
function separateOverlaps(grant: Grant, period: Period): Grant[] {
	const { shifted, ...plain } = grant;
	if (shifted === undefined) return [grant];
	const overlaps = clipRanges(shifted.covered, rangeOf(period, 0));
	const guesses = overlaps.map(
		({ from, to }): Grant => ({ ...plain, deviceFrom: from, deviceUntil: to + 1, isGuess: true }),
	);
	const covered = subtractRanges(shifted.covered, overlaps);
	return [{ ...grant, shifted: { ...shifted, covered } }, ...guesses];
}

/** Widens the guesses that overlap a period, because a sample there may have been measured under any of these grants. */
function joinGuesses(grants: readonly Grant[], period: Period): Grant[] {
	const overlapping = grants.filter(
		(grant) => grant.isGuess && clipRanges(coveredBy(grant, 0), rangeOf(period, 0)).length > 0,
	);
	const all = [period, ...overlapping];
	const joint: Partial<Grant> = {
		audience: all.every(({ audience }) => audience === period.audience) ? period.audience : "none",
		signals: [...new Set(all.flatMap(({ signals = [] }) => signals))],
		from: Math.min(...all.map(({ from }) => from ?? 0)),
		until: Math.max(...all.map(({ until }) => until!)),
	};
	const joined = grants.map((grant) => (overlapping.includes(grant) ? { ...grant, ...joint } : grant));
	return joined.sort((a, b) => (a.from ?? 0) - (b.from ?? 0));
}

/** Extends the grant before a period if no edge separates them, so that years of practice need few grants. */
function withPeriod(grants: readonly Grant[], period: Period, edges: readonly number[]): Grant[] {
	const index = grants.findLastIndex(({ from }) => (from ?? -Infinity) <= period.from);
	const earlier = grants[index];
	if (earlier === undefined || !isExact(earlier) || !isExact(period) || earlier.audience !== period.audience)
		return grants.toSpliced(index + 1, 0, period);
	const until = Math.max(earlier.until, period.until);
	if (edges.some((edge) => edge > earlier.from && edge < until))
		return grants.toSpliced(index + 1, 0, period);
	const signals = [...new Set([...(earlier.signals ?? []), ...(period.signals ?? [])])];
	return grants.with(index, { ...earlier, until, deviceUntil: until, signals });
}

/**
 * Cuts guessed and shifted practice out of the other grants. An extended grant also covers the time between practices,
 * and these samples may have been measured at another time.
 */
function separateMisplaced(grants: readonly Grant[]): Grant[] {
	const misplaced = mergeRanges(
		grants.flatMap((grant) => (grant.isGuess ? coveredBy(grant, 0) : (grant.shifted?.covered ?? []))),
	);
	return grants.flatMap((grant) => {
		if (!isPeriod(grant)) return grant;
		const { shifted } = grant;
		// Such a grant must remain for its shifted samples, even if it loses all of its own times.
		if (shifted !== undefined) {
			const times = mergeRanges([...shifted.times, ...clipRanges(misplaced, rangeOf(grant))]);
			return { ...grant, shifted: { ...shifted, times } };
		}
		const parts = subtractRanges([rangeOf(grant)], misplaced);
		return parts.map(({ from, to }) => ({
			...grant,
			from,
			until: to + 1,
			deviceFrom: from,
			deviceUntil: to + 1,
		}));
	});
}

function isPeriod(grant: Grant): grant is Period {
	const { deviceFrom, deviceUntil, from, isGuess, until } = grant;
	return from !== null && until !== null && from === deviceFrom && until === deviceUntil && !isGuess;
}

/** Whether a grant is closed, and covers exactly the samples between its server times. */
const isExact = (grant: Grant): grant is Period => isPeriod(grant) && !grant.except && !grant.shifted;
