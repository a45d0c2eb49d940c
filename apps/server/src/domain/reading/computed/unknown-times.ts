import type { Samples } from "@sensocto/formulas";
import { partitionPoint } from "@sensocto/protocol";
import { HISTORY } from "../../../storage/history/history-limits.ts";
import type { TimeRange } from "../signal.ts";

/** Finds the times of a range at which no known value holds, from samples in time order. */
export class UnknownTimes {
	readonly #range: TimeRange;
	#lastMs = Number.NEGATIVE_INFINITY;
	readonly #readable: readonly TimeRange[];
	readonly #found: TimeRange[] = [];
	/** Index of the readable range of the latest known sample. */
	#part = 0;
	/** End of the latest known value. */
	#knownUntil = Number.NEGATIVE_INFINITY;

	constructor(range: TimeRange, readable: readonly TimeRange[]) {
		this.#range = range;
		this.#readable = readable;
	}

	/**
	 * Adds samples, all of which are readable. It skips those that it has seen.
	 * @param holdMs Time for which a sample holds. It never holds beyond its readable range.
	 */
	add({ times, values }: Samples, holdMs: number): void {
		const first = partitionPoint(times.length, (row) => times[row]! <= this.#lastMs);
		this.#lastMs = Math.max(this.#lastMs, times[times.length - 1]!);
		let knownUntil = this.#knownUntil;
		let hiddenFrom = Number.NEGATIVE_INFINITY;
		for (let row = first; row < times.length; row++) {
			const time = times[row]!;
			if (!Number.isFinite(values[row])) {
				knownUntil = Math.min(knownUntil, time);
				continue;
			}
			if (time > knownUntil) this.#record(this.#found, knownUntil, time);
			if (time >= hiddenFrom) hiddenFrom = this.#endOfPart(time);
			row = lastOfRun(times, values, row, holdMs, hiddenFrom);
			knownUntil = Math.min(times[row]! + holdMs, hiddenFrom);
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

/** Returns the last row before `untilMs` up to which each known sample holds until the next. */
function lastOfRun(
	times: Samples["times"],
	values: Samples["values"],
	start: number,
	holdMs: number,
	untilMs: number,
): number {
	let row = start + 1;
	while (
		row < times.length &&
		times[row]! <= times[row - 1]! + holdMs &&
		times[row]! < untilMs &&
		Number.isFinite(values[row])
	)
		row++;
	return row - 1;
}
