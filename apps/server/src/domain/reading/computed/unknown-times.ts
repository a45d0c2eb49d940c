import type { Samples } from "@sensocto/formulas";
import { HISTORY } from "../../../storage/history/history-limits.ts";
import type { TimeRange } from "../signal.ts";

/** Finds the times of a range at which no known value holds, from samples in time order. */
export class UnknownTimes {
	readonly #range: TimeRange;
	readonly #holdMs: number;
	readonly #readable: readonly TimeRange[];
	readonly #found: TimeRange[] = [];
	/** Index of the readable range of the latest known sample. */
	#part = 0;
	/** End of the latest known value. */
	#knownUntil = Number.NEGATIVE_INFINITY;

	/** @param holdMs Time for which a sample holds. It never holds beyond its readable range. */
	constructor(range: TimeRange, holdMs: number, readable: readonly TimeRange[]) {
		this.#range = range;
		this.#holdMs = holdMs;
		this.#readable = readable;
	}

	/** Adds samples, all of which are readable. */
	add({ times, values }: Samples): void {
		const holdMs = this.#holdMs;
		let knownUntil = this.#knownUntil;
		let hiddenFrom = Number.NEGATIVE_INFINITY;
		for (let row = 0; row < times.length; row++) {
			const time = times[row]!;
			if (!Number.isFinite(values[row])) {
				knownUntil = Math.min(knownUntil, time);
				continue;
			}
			if (time > knownUntil) this.#record(this.#found, knownUntil, time);
			if (time >= hiddenFrom) hiddenFrom = this.#endOfPart(time);
			// `Math.min` would double the time of this loop.
			knownUntil = time + holdMs < hiddenFrom ? time + holdMs : hiddenFrom;
		}
		this.#knownUntil = knownUntil;
	}

	/** Returns the first `HISTORY.gaps` of these times. */
	finish(): TimeRange[] {
		const found = [...this.#found];
		this.#record(found, this.#knownUntil, this.#range.to);
		return found;
	}

	#endOfPart(time: number): number {
		const readable = this.#readable;
		while (this.#part + 1 < readable.length && readable[this.#part]!.to + 1 <= time) this.#part++;
		return readable[this.#part]!.to + 1;
	}

	#record(found: TimeRange[], start: number, end: number): void {
		const from = Math.floor(Math.max(start, this.#range.from));
		const to = Math.floor(Math.min(end, this.#range.to));
		if (from < to && found.length < HISTORY.gaps) found.push({ from, to });
	}
}
