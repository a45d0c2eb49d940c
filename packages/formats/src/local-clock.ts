import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Reading } from "./recording.ts";

/** Offsets of zones change at full quarters of an hour. */
const SLOT_MS = 900_000;

/** Turns the time that a clock on a wall shows into UTC. */
export class LocalClock {
	readonly zone: string;
	readonly #format: Intl.DateTimeFormat | null;
	#slot = Number.NaN;
	#offsetMs = 0;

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
		const slot = Math.floor(wallMs / SLOT_MS);
		if (slot !== this.#slot) {
			this.#slot = slot;
			const begin = slot * SLOT_MS;
			// The offset that holds at the instant itself is found at the second look, also next to a change.
			this.#offsetMs = this.#offsetAt(this.#format, begin - this.#offsetAt(this.#format, begin));
		}
		return wallMs - this.#offsetMs;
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
