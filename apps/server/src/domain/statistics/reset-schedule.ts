import { MINUTE_MS } from "@sensocto/protocol";
import { isReset, MAX_DAY_MS, MIN_DAY_MS, type Readings } from "./meter-readings.ts";

/** How far a device's midnight may be from the true one. A guess. */
const CLOCK_ERROR_MS = 10 * MINUTE_MS;

export type Timing = "daily" | "extra" | "unknown";

/** Compares the falls of a resetting meter with a daily reset. A fall is given by the index of its lower reading. */
export class ResetSchedule {
	readonly #readings: Readings;
	readonly #dates: Intl.DateTimeFormat;

	constructor(readings: Readings, zone: string) {
		this.#readings = readings;
		this.#dates = new Intl.DateTimeFormat("en", { timeZone: zone });
	}

	isFall(index: number): boolean {
		const { values } = this.#readings;
		return isReset("resetting", values[index - 1]!, values[index]!);
	}

	/** Returns `extra` if another fall is less than a day away, and `daily` if one is a day away or this one is at midnight. */
	timingOf(index: number): Timing {
		const nearestMs = Math.min(this.distanceMs(index, -1), this.distanceMs(index, 1));
		if (nearestMs < MIN_DAY_MS) return "extra";
		if (Number.isFinite(nearestMs)) return "daily";
		const { times } = this.#readings;
		const dateBefore = this.#dates.format(times[index - 1]! - CLOCK_ERROR_MS);
		return dateBefore === this.#dates.format(times[index]! + CLOCK_ERROR_MS) ? "unknown" : "daily";
	}

	/** Returns the longest possible time to the previous (-1) or next (1) fall, or infinity if none can be within a day. */
	distanceMs(index: number, direction: -1 | 1): number {
		const { times } = this.#readings;
		for (let other = index + direction; other > 0 && other < times.length; other += direction) {
			const first = Math.min(index, other);
			const last = Math.max(index, other);
			if (times[last - 1]! - times[first]! > MAX_DAY_MS) break;
			if (this.isFall(other)) return times[last]! - times[first - 1]!;
		}
		return Number.POSITIVE_INFINITY;
	}
}
