import type { PhaseTrack } from "../phase/phase-track.ts";

/** Phase synchrony of a group. */
export interface GroupIndex {
	/** Debiased phase consistency, −1 / (N − 1) .. 1. Its mean for independent signals is 0. */
	index: number;
	/** Raw Kuramoto order parameter R, 0..1. In small groups it is high even for independent signals. */
	rawR: number;
	/** Fraction of the instants at which at least two phases are known, 0..1. */
	known: number;
}

/**
 * Returns the mean phase consistency over the instants `from` (inclusive) to `to` (exclusive).
 *
 * At each instant, (N·R² − 1) / (N − 1) with R = |Σ exp(iφ)| / N (Kuramoto 1984) is the mean cosine of the phase
 * differences of all pairs. This is the pairwise phase consistency of Vinck et al. 2010 (NeuroImage 51:112), whose
 * expectation does not depend on N. Each instant is weighted by its number of pairs with known phases.
 *
 * @returns undefined if no two phases are known at the same instant.
 */
export function groupIndex(tracks: readonly PhaseTrack[], from: number, to: number): GroupIndex | undefined {
	let excess = 0;
	let pairs = 0;
	let order = 0;
	let instants = 0;
	for (let n = from; n < to; n++) {
		const at = agreementAt(tracks, n);
		if (at.pairs === 0) continue;
		excess += at.excess;
		pairs += at.pairs;
		order += at.order;
		instants++;
	}
	if (pairs === 0) return undefined;
	return {
		index: Math.min(1, excess / pairs),
		rawR: Math.min(1, order / instants),
		known: instants / (to - from),
	};
}

/**
 * The points of a trend, in phase indices: the last point, the number of points, their spacing, and each one's window.
 */
export interface TrendSpan {
	readonly end: number;
	readonly count: number;
	readonly step: number;
	readonly window: number;
}

/**
 * Returns the {@link groupIndex} at `count` points up to `end`, oldest first. An element is undefined if no two phases
 * are known in its window.
 *
 * Each instant is evaluated once, even if it lies in several windows.
 */
export function groupTrend(
	tracks: readonly PhaseTrack[],
	{ count, end, step, window }: TrendSpan,
): (Pick<GroupIndex, "index" | "known"> | undefined)[] {
	const from = end - (count - 1) * step - window;
	const excess = new Float64Array(end - from + 1);
	const pairs = new Float64Array(end - from + 1);
	const instants = new Float64Array(end - from + 1);
	for (let i = 0; i < end - from; i++) {
		const at = agreementAt(tracks, from + i);
		excess[i + 1] = excess[i]! + at.excess;
		pairs[i + 1] = pairs[i]! + at.pairs;
		instants[i + 1] = instants[i]! + (at.pairs > 0 ? 1 : 0);
	}
	return Array.from({ length: count }, (_, k) => {
		const last = window + k * step;
		const since = (sums: Float64Array): number => sums[last]! - sums[last - window]!;
		return since(pairs) === 0
			? undefined
			: { index: Math.min(1, since(excess) / since(pairs)), known: since(instants) / window };
	});
}

/** Returns one instant's terms of the index: N²·R² − N, N·(N − 1) and R for N known phases; zeros if N < 2. */
function agreementAt(tracks: readonly PhaseTrack[], n: number): typeof NOTHING {
	let re = 0;
	let im = 0;
	let known = 0;
	for (const track of tracks) {
		const cos = track.cos(n);
		const sin = track.sin(n);
		if (cos === 0 && sin === 0) continue;
		known++;
		re += cos;
		im += sin;
	}
	if (known < 2) return NOTHING;
	const square = re * re + im * im;
	return { excess: square - known, pairs: known * (known - 1), order: Math.sqrt(square) / known };
}

const NOTHING = { excess: 0, pairs: 0, order: 0 };
