import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Reading } from "./recording.ts";

const DAY_MS = 86_400_000;

/** Times beyond this are of no calendar, in ms since 1970. */
const MAX_MS = 1e15;

/**
 * Turns the time that a clock on a wall shows into UTC.
 *
 * Where summer time ends a clock shows one hour twice: of its two readings the one next to the time asked before counts.
 */
export class LocalClock {
	readonly zone: string;
	readonly #format: Intl.DateTimeFormat | null;
	/** The offsets before and after the day that was asked last, and when the one became the other. */
	#around = { day: Number.NaN, before: 0, after: 0, changeMs: 0 };
	#lastMs = Number.NaN;

	/** @throws SensoctoError `invalid_zone` */
	constructor(zone: string) {
		this.zone = zone;
		try {
			this.#format =
				zone === "UTC"
					? null
					: new Intl.DateTimeFormat("en-US", {
							timeZone: zone,
							hourCycle: "h23",
							year: "numeric",
							month: "numeric",
							day: "numeric",
							hour: "numeric",
							minute: "numeric",
							second: "numeric",
						});
		} catch {
			throw new SensoctoError("invalid_zone", { zone });
		}
	}

	/** @param wallMs date and time as shown, as if they were UTC, in ms since 1970 */
	toUtc(wallMs: number): number {
		if (this.#format === null) return wallMs;
		if (!(Math.abs(wallMs) < MAX_MS)) return Number.NaN;
		const day = Math.floor(wallMs / DAY_MS);
		if (day !== this.#around.day) this.#lookAround(this.#format, day);
		const { after, before, changeMs } = this.#around;
		const early = wallMs - before;
		const late = wallMs - after;
		const isNearer = Math.abs(late - this.#lastMs) <= Math.abs(early - this.#lastMs);
		this.#lastMs = late >= changeMs && (early >= changeMs || isNearer) ? late : early;
		return this.#lastMs;
	}

	#lookAround(format: Intl.DateTimeFormat, day: number): void {
		let [from, to] = [(day - 1) * DAY_MS, (day + 2) * DAY_MS];
		const [before, after] = [this.#offsetAt(format, from), this.#offsetAt(format, to)];
		while (before !== after && to - from > 1_000) {
			const middle = Math.round((from + to) / 2_000) * 1_000;
			if (this.#offsetAt(format, middle) === before) from = middle;
			else to = middle;
		}
		this.#around = { day, before, after, changeMs: to };
	}

	#offsetAt(format: Intl.DateTimeFormat, utcMs: number): number {
		const parts = Object.fromEntries(
			format.formatToParts(utcMs).map(({ type, value }) => [type, Number(value)]),
		);
		const { day = 1, hour = 0, minute = 0, month = 1, second = 0, year = 1970 } = parts;
		return Date.UTC(year, month - 1, day, hour, minute, second) - utcMs;
	}
}

/** The clock for times of a file that name no zone; notes which zone was taken. */
export function clockOf(file: string, reading: Reading): LocalClock {
	const { zone } = reading.options;
	if (zone === undefined)
		reading.note(
			"zone_assumed",
			phrase`${file} names no time zone: its times were taken as UTC. Import it again with another zone if they are not.`,
		);
	return new LocalClock(zone ?? "UTC");
}
