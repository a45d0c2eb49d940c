import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";

const STARTED_MS = Math.floor(Date.now() / MINUTE_MS) * MINUTE_MS;

/** The start of the devices' backlogs. No time zone shows this time as the present. */
export const BACKLOG_MS = STARTED_MS - 16 * HOUR_MS;

/** Earlier times come from the script, and must be equal. Later ones come from a server's clock. */
export const PRESENT_MS = STARTED_MS - 2 * HOUR_MS;

/** Returns the start of a day in UTC. Day 0 was ten days ago. */
export function dayStart(day: number): number {
	return (Math.floor(STARTED_MS / DAY_MS) - 10 + day) * DAY_MS;
}

export function iso(ms: number): string {
	return new Date(ms).toISOString();
}

/** Returns a time such as `2026-01-31 09:00:00`, without a zone. */
export function localTime(ms: number): string {
	return iso(ms).slice(0, 19).replace("T", " ");
}

/** Returns a list with one item for each index below `length`. */
export function times<T>(length: number, itemAt: (index: number) => T): T[] {
	return Array.from({ length }, (_, index) => itemAt(index));
}
