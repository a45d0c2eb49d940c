import { median } from "../statistics.ts";
import type { Sample, Side, Story } from "./side.ts";

/** The most CPU time that an operation may take on the larger server, as a multiple of that on the smaller one. */
export const LIMIT = 1.5;

/** A result counts as larger from this ratio of bytes on. Longer ids and numbers alone stay below it. */
const LARGER_RESULT = 1.5;

/** A story runs until, for each operation, this many more pairs of runs are on one side of the limit than on the other. */
const LEAD = 3;

/** A story that stays undecided ends after this multiple of its minimum number of runs. */
const MAX_RUNS_FACTOR = 4;

/** A quick story runs for at least this long, because short operations are noisier, in ms. */
const MIN_STORY_MS = 4_000;

/** The cost of one operation on both sides. */
export interface Comparison {
	readonly operation: string;
	/** The median CPU times, in ms. */
	readonly smallMs: number;
	readonly largeMs: number;
	readonly ratio: number;
	readonly hasLargerResult: boolean;
	/** The ratio between the odd and the even runs on the smaller side, which only noise moves from 1. At least 1. */
	readonly noise: number;
}

/** Compares the measurements of one operation. */
export function compare(operation: string, small: readonly Sample[], large: readonly Sample[]): Comparison {
	const msOf = (samples: readonly Sample[]): number => median(samples.map(({ cpuMs }) => cpuMs));
	const halves =
		msOf(small.filter((_, run) => run % 2 === 0)) / msOf(small.filter((_, run) => run % 2 === 1));
	return {
		operation,
		smallMs: msOf(small),
		largeMs: msOf(large),
		ratio: msOf(large) / msOf(small),
		hasLargerResult: hasLargerResult(small, large),
		noise: Math.max(halves, 1 / halves),
	};
}

/** Runs a story on two sides in turn, once to warm up, and then at least `minRuns` times on each. */
export async function compareStory(
	story: Story,
	small: Side,
	large: Side,
	minRuns: number,
): Promise<Comparison[]> {
	await small.run(story);
	const operations = [...(await large.run(story)).keys()];
	const pairs = operations.map((operation) => ({ operation, small: [] as Sample[], large: [] as Sample[] }));
	const startedAt = performance.now();
	for (let run = 0; run < MAX_RUNS_FACTOR * minRuns; run++) {
		const hasMinimum = run >= minRuns && performance.now() - startedAt >= MIN_STORY_MS;
		if (hasMinimum && pairs.every((pair) => isDecided(pair.small, pair.large))) break;
		for (const name of run % 2 === 0 ? (["small", "large"] as const) : (["large", "small"] as const)) {
			const samples = await { large, small }[name].run(story);
			for (const pair of pairs) pair[name].push(samples.get(pair.operation)!);
		}
	}
	return pairs.map((pair) => compare(pair.operation, pair.small, pair.large));
}

function isDecided(small: readonly Sample[], large: readonly Sample[]): boolean {
	const over = large.filter(({ cpuMs }, run) => cpuMs > LIMIT * small[run]!.cpuMs).length;
	const under = large.length - over;
	return Math.abs(over - under) >= LEAD || hasLargerResult(small, large);
}

function hasLargerResult(small: readonly Sample[], large: readonly Sample[]): boolean {
	const bytesOf = (samples: readonly Sample[]): number => median(samples.map(({ bytes }) => bytes));
	return bytesOf(large) > LARGER_RESULT * bytesOf(small);
}
