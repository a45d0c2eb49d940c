import { DAY_MS, HOUR_MS, MINUTE_MS } from "./time-units.ts";

/** An alarm about silence. Times are server times in ms. */
export interface SilenceAlarm {
	readonly at: number;
	/** When the signal or the sensor was last known to work. */
	readonly silentSince: number;
}

/** Number of messages about one outage, after which further alarms wait for its end. */
export const MESSAGES_PER_OUTAGE = 3;

/** Whether an alarm is part of an outage. A signal that has worked since the outage's first alarm has another fault. */
export function isPartOfOutage({ silentSince }: SilenceAlarm, firstAlarmAt: number): boolean {
	return silentSince < firstAlarmAt;
}

/**
 * Returns how long an alarm waits for others of its outage, in ms. The alarms of slow signals are hours apart, so the
 * wait grows with the time that it took to notice the silence.
 *
 * @param sent Number of messages about the outage so far; at least 1.
 */
export function outageWaitMs({ at, silentSince }: SilenceAlarm, sent: number): number {
	const silentMs = at - silentSince;
	// An outage may never end, and no alarm may be lost.
	if (sent >= MESSAGES_PER_OUTAGE) return 7 * DAY_MS;
	if (sent === 1) return Math.min(Math.max(silentMs / 4, 30_000), HOUR_MS);
	return Math.min(Math.max(2 * silentMs, 5 * MINUTE_MS), 6 * HOUR_MS);
}
