import { BoundedMap, DAY_MS, HOUR_MS, phrase, SensoctoError } from "@sensocto/protocol";
import type { Reading } from "../recording/recording.ts";

/** Day zero of spreadsheet dates. A time of day or a duration is stored as a date shortly after it. */
export const DAY_ZERO_MS = Date.UTC(1899, 11, 30);

/** Maximum magnitude of a valid time, in ms since 1970. */
const MAX_MS = 1e15;

/** Formatters are slow to create, and each message of a device needs one. */
const FORMATS = new BoundedMap<string, Intl.DateTimeFormat>(100);

function formatFor(zone: string): Intl.DateTimeFormat {
	const format =
		FORMATS.get(zone) ??
		new Intl.DateTimeFormat("en-US", {
			timeZone: zone,
			hourCycle: "h23",
			year: "numeric",
			month: "numeric",
			day: "numeric",
			hour: "numeric",
			minute: "numeric",
			second: "numeric",
		});
	FORMATS.set(zone, format);
	return format;
}

/** Returns whether a text is the name or the offset of a time zone. */
export function isZone(text: string): boolean {
	try {
		formatFor(text);
		return true;
	} catch {
		return false;
	}
}

/**
 * Converts local wall-clock time to UTC.
 *
 * When daylight saving time ends, one hour occurs twice. An ambiguous time resolves to the instant closer to the
 * previous result.
 */
export class LocalClock {
	readonly zone: string;
	readonly #format: Intl.DateTimeFormat | null;
	/** Cached UTC offsets before and after the most recently converted day, and the time of the transition. */
	#offsets = { day: Number.NaN, before: 0, after: 0, changeMs: 0 };
	#lastMs: number;

	/**
	 * @param nearMs The instant that resolves an ambiguous first time.
	 * @throws SensoctoError `invalid_zone`
	 */
	constructor(zone: string, nearMs = Number.NaN) {
		this.#lastMs = nearMs;
		this.zone = zone;
		try {
			this.#format = zone === "UTC" ? null : formatFor(zone);
		} catch {
			throw new SensoctoError("invalid_zone", { zone });
		}
	}

	/** @param wallMs the local date and time interpreted as UTC, in ms since 1970 */
	toUtc(wallMs: number): number {
		if (this.#format === null) return wallMs;
		if (!(Math.abs(wallMs) < MAX_MS)) return Number.NaN;
		const day = Math.floor(wallMs / DAY_MS);
		if (day !== this.#offsets.day) this.#cacheOffsets(this.#format, day);
		const { after, before, changeMs } = this.#offsets;
		const early = wallMs - before;
		const late = wallMs - after;
		const isNearer = Math.abs(late - this.#lastMs) <= Math.abs(early - this.#lastMs);
		this.#lastMs = late >= changeMs && (early >= changeMs || isNearer) ? late : early;
		return this.#lastMs;
	}

	/** Returns the local date and time of an instant, interpreted as UTC. */
	toWall(utcMs: number): number {
		return this.#format === null ? utcMs : utcMs + this.#offsetAt(this.#format, utcMs - (utcMs % 1_000));
	}

	/** Returns whether the local time of an instant occurs twice. */
	isRepeated(utcMs: number): boolean {
		if (this.#format === null || !(Math.abs(utcMs) < MAX_MS)) return false;
		const wallMs = this.toWall(utcMs);
		return wallMs === this.toWall(utcMs + HOUR_MS) || wallMs === this.toWall(utcMs - HOUR_MS);
	}

	#cacheOffsets(format: Intl.DateTimeFormat, day: number): void {
		let [from, to] = [(day - 1) * DAY_MS, (day + 2) * DAY_MS];
		const [before, after] = [this.#offsetAt(format, from), this.#offsetAt(format, to)];
		while (before !== after && to - from > 1_000) {
			const middle = Math.round((from + to) / 2_000) * 1_000;
			if (this.#offsetAt(format, middle) === before) from = middle;
			else to = middle;
		}
		this.#offsets = { day, before, after, changeMs: to };
	}

	#offsetAt(format: Intl.DateTimeFormat, utcMs: number): number {
		const parts = Object.fromEntries(
			format.formatToParts(utcMs).map(({ type, value }) => [type, Number(value)]),
		);
		const { day = 1, hour = 0, minute = 0, month = 1, second = 0, year = 1970 } = parts;
		return Date.UTC(year, month - 1, day, hour, minute, second) - utcMs;
	}
}

/** Returns the clock for a file whose times have no zone. Adds a note if it falls back to UTC. */
export function clockOf(file: string, reading: Reading): LocalClock {
	const { zone } = reading.options;
	if (zone === undefined)
		reading.note(
			"zone_assumed",
			phrase`${file} does not specify a time zone, so UTC was assumed. If that is wrong, import it again with the correct zone.`,
		);
	return new LocalClock(zone ?? "UTC");
}
