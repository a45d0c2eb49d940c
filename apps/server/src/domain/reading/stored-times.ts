import type { HistoryReader } from "../../storage/history/read/history-reader.ts";
import { findSignals, firstTime } from "../../storage/history/read/stored-signals.ts";
import type { TimeRange } from "./signal.ts";

/** Finds the times at which a sensor has samples, for decisions about sharing. It has no caller, and returns no values. */
export class StoredTimes {
	readonly #reader: HistoryReader;

	constructor(reader: HistoryReader) {
		this.#reader = reader;
	}

	/** Returns the device time in ms of a sensor's first sample within a range, or Infinity. */
	async first(sensorId: string, range: TimeRange): Promise<number> {
		let first = Number.POSITIVE_INFINITY;
		for (const signal of await findSignals(this.#reader, sensorId, undefined))
			first = Math.min(first, (await firstTime(this.#reader, signal, [range])) ?? first);
		return first;
	}

	/** Returns whether a sensor has a sample within ranges of device time. */
	async hasSamples(sensorId: string, ranges: readonly TimeRange[]): Promise<boolean> {
		for (const signal of await findSignals(this.#reader, sensorId, undefined))
			if ((await firstTime(this.#reader, signal, ranges)) !== undefined) return true;
		return false;
	}
}
