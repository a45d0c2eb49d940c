import { LocalClock } from "@sensocto/formats";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { SignalStatistics } from "@sensocto/protocol/schemas";

/** The periods of a request. `from` and `to` are the first and the last local date, as YYYY-MM-DD. */
export interface Calendar extends Pick<SignalStatistics, "every" | "zone"> {
	readonly from: string;
	readonly to: string;
}

/** The instant between two periods. */
export interface Boundary {
	readonly ms: number;
	/** Local time minus UTC. */
	readonly offsetMs: number;
}

/** Returns the start of each period, and the end of the last one. @throws SensoctoError `invalid_zone` */
export function boundariesOf({ every, from, to, zone }: Calendar): Boundary[] {
	const clock = new LocalClock(zone);
	const first = Date.parse(from);
	const end = Date.parse(to) + DAY_MS;
	const boundaries: Boundary[] = [];
	for (let date = first; date <= end; date += DAY_MS) {
		const isInsideMonth = date !== first && date !== end && new Date(date).getUTCDate() !== 1;
		if (every === "month" && isInsideMonth) continue;
		const start = boundaryAt(clock, clock.toUtc(date));
		const previous = boundaries.at(-1);
		// A zone that moves across the date line skips a day.
		if (previous?.ms === start.ms) continue;
		if (every === "hour" && previous) boundaries.push(...hoursBetween(clock, previous, start));
		boundaries.push(start);
	}
	return boundaries;
}

/** Formats a boundary as ISO 8601 with its offset, such as `2026-03-29T03:00:00+02:00`. */
export function boundaryText({ ms, offsetMs }: Boundary): string {
	const local = new Date(ms + offsetMs).toISOString().slice(0, 19);
	const offset = new Date(Math.abs(offsetMs)).toISOString().slice(11, 16);
	return `${local}${offsetMs < 0 ? "-" : "+"}${offset}`;
}

function boundaryAt(clock: LocalClock, ms: number): Boundary {
	return { ms, offsetMs: clock.toWall(ms) - ms };
}

function* hoursBetween(clock: LocalClock, start: Boundary, end: Boundary): Generator<Boundary> {
	for (let hour = start; ;) {
		const { offsetMs } = hour;
		const ms = (Math.floor((hour.ms + offsetMs) / HOUR_MS) + 1) * HOUR_MS - offsetMs;
		if (ms >= end.ms) return;
		// Looking up an offset is slow, and needed only until the day's change of the clock.
		hour = offsetMs === end.offsetMs ? { ms, offsetMs } : boundaryAt(clock, ms);
		yield hour;
	}
}
