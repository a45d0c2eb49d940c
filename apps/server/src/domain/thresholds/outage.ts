import { HOUR_MS, outageWaitMs, type SilenceAlarm } from "@sensocto/protocol";
import type { Channel } from "./alarm-channels.ts";
import type { Alarm } from "./alarm-state.ts";

/** Longest wait for the other signals after the first has returned, in ms. One that reports only changes can take a night. */
const RECOVERY_MS = 12 * HOUR_MS;

/** One alarm of an outage. It has no name or value, so deleting a sensor or its samples leaves nothing behind. */
export interface OutageAlarm extends SilenceAlarm, Pick<Alarm, "cause" | "reason"> {
	readonly thresholdId: string;
	readonly joinedAt: number;
	/** Whether it has opened the outage, and therefore gets a message of its own. */
	readonly isFirst: boolean;
	endedAt: number | null;
	isReported: boolean;
	/** Whether the message about its end was left to the outage. */
	isEndHeld: boolean;
}

/** The receiver of an outage's messages: a person's mailbox, or one of their chats. */
export interface Audience {
	readonly owner: string;
	/** The result of `chatOf`. Absent for email. */
	readonly chat?: string | undefined;
}

/** Returns the channel that reaches an audience. */
export const channelOf = ({ chat }: Audience): Channel => (chat === undefined ? "mail" : "webhook");

/** A person's alarms about signals that fell silent together. */
export interface Outage extends Audience {
	readonly kind: "outage";
	readonly firstAlarmAt: number;
	/** Number of messages so far. */
	sent: number;
	alarms: OutageAlarm[];
}

/** A message that lists the alarms of an outage. */
export interface OutageSummary extends Audience {
	readonly kind: "summary";
	readonly alarms: readonly OutageAlarm[];
	/** Whether further alarms wait for the outage's end. */
	readonly isLast: boolean;
}

/** Whether an outage has only one alarm, which needs no summary. */
export function isSingle({ alarms }: Outage): boolean {
	return alarms.length === 1 && !alarms.some(hasNews);
}

/** Whether an alarm's start or end still has to be reported. */
export function hasNews({ isEndHeld, isReported }: OutageAlarm): boolean {
	return isEndHeld || !isReported;
}

/** Returns when the waiting alarms that are still active must be reported, or infinity. */
export function summaryDueAt({ alarms, sent }: Outage): number {
	const waiting = alarms.filter(({ endedAt, isReported }) => !isReported && endedAt === null);
	return Math.min(...waiting.map((alarm) => alarm.joinedAt + outageWaitMs(alarm, sent)));
}

/** Returns when an outage counts as over, or infinity if no signal has returned. */
export function endDueAt(outage: Outage): number {
	const { alarms } = outage;
	const ends = alarms.flatMap(({ endedAt }) => endedAt ?? []);
	if (ends.length < alarms.length) return Math.min(...ends) + RECOVERY_MS;
	// A slow signal can still raise its alarm after the network has returned.
	const waitMs = isSingle(outage) ? 0 : Math.max(...alarms.map((alarm) => outageWaitMs(alarm, 1)));
	return Math.max(...ends) + waitMs;
}
