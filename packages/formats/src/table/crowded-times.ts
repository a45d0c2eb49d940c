import { phrase } from "@sensocto/protocol";
import { BLOCK_SAMPLES, isClockTick } from "../recording/block-builder.ts";
import { needsOption } from "../recording/unreadable.ts";

/** Number of leading rows that are examined. */
const MAX_ROWS = 10_000;

/** A time is crowded if each series has this many rows at it. */
const CROWD = 10;

/** Number of times that count as a few. */
const FEW = 10;

/** Detects a table whose guessed time column would put most rows on the same few times, where they would overwrite each other. */
export class CrowdedTimes {
	readonly #file: string;
	readonly #counts = new Map<number, number>();
	#rows = 0;
	#lastTime = Number.NaN;
	#mayOverwrite = false;

	constructor(file: string) {
		this.#file = file;
	}

	/** Counts a row. Returns true for the last one that is examined. */
	add(time: number): boolean {
		if (this.#rows === MAX_ROWS) return false;
		const earlier = this.#counts.get(time) ?? 0;
		// Consecutive rows with one timestamp get unique times within their block.
		if (earlier >= (time === this.#lastTime ? BLOCK_SAMPLES : 1)) this.#mayOverwrite = true;
		this.#counts.set(time, earlier + 1);
		this.#lastTime = time;
		return ++this.#rows === MAX_ROWS;
	}

	/** @throws SensoctoError `unreadable_file` if the user must confirm the times */
	check(series: number): void {
		if (!this.#mayOverwrite) return;
		const crowded = [...this.#counts]
			.filter(([, count]) => count >= CROWD * series)
			.sort(([a], [b]) => a - b);
		// The rows of a coarse clock are spread evenly between its ticks.
		const hasTick = (at: number): boolean =>
			crowded[at] !== undefined && at > 0 && isClockTick(crowded[at][0] - crowded[at - 1]![0]);
		const counts = crowded.filter((_, at) => !hasTick(at) && !hasTick(at + 1)).map(([, count]) => count);
		const largest = counts.sort((a, b) => b - a).slice(0, FEW);
		if (largest.reduce((sum, count) => sum + count, 0) <= this.#rows / 2) return;
		throw needsOption(
			"recipe",
			this.#file,
			phrase`the same few times in most of its rows`,
			phrase`Choose or confirm the time field in the recipe, or specify the sampling rate.`,
		);
	}
}
