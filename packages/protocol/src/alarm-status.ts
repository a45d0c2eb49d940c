import { DAY_MS } from "./time-units.ts";

/** The reasons why a threshold cannot be checked. */
export const UNCHECKED_REASONS = [
	"no_value",
	"unknown_value",
	"not_a_number",
	"rejected_value",
	"other_unit",
	"not_shared",
	"sensor_gone",
	"overdue",
] as const;

/** Why a threshold cannot be checked. */
export type UncheckedReason = (typeof UNCHECKED_REASONS)[number];

/** One of a threshold's two limits. */
export interface AlarmLimit {
	readonly side: "above" | "below";
	readonly value: number;
}

/** The settings of a threshold that determine its state. */
export interface AlarmConditions {
	readonly above: number | null;
	readonly below: number | null;
	readonly margin: number;
	readonly forS: number | null;
	readonly noDataS: number | null;
	readonly onOffline: boolean;
	/** Whether an overdue signal is notified, unless `noDataS` is set. By default, `onOffline` decides. */
	readonly onOverdue?: boolean | null;
}

/** When a signal that has stopped arriving raises an alarm: once it is overdue, after a fixed time, or never. */
export type StoppedArriving = "automatic" | "fixed" | "never";

/** Returns the setting of the condition "stopped arriving". */
export function stoppedArriving({
	noDataS,
	onOffline,
	onOverdue,
}: Pick<AlarmConditions, "noDataS" | "onOffline" | "onOverdue">): StoppedArriving {
	if (noDataS !== null) return "fixed";
	return (onOverdue ?? onOffline) ? "automatic" : "never";
}

/** How long a signal has not arrived. Times are server times in ms. */
export interface AlarmSilence {
	/** The last arrival that counts, or the start of watching, plus the downtime since then. */
	readonly since: number;
	/** The signal's usual interval. Null if it reports only changes, or if its interval is not known yet. */
	readonly usualMs: number | null;
	/** The grace period does not start earlier, for example because the server has only just started. */
	readonly excusedUntil: number;
}

/** The facts about a threshold's signal. Times are server times in ms. */
export interface AlarmFacts {
	/** The last known value. On and open count as 1, off and closed as 0. */
	readonly value: number | null;
	/** Arrival time of the last known value. */
	readonly knownAt: number;
	/** Time for which the values have been beyond their present limit. */
	readonly crossedForMs: number;
	/** Set while no usable values arrive, or the user may not see them. */
	readonly obstacle: { readonly reason: UncheckedReason; readonly since: number } | null;
	readonly offlineSince: number | null;
	/** Time that a device gets to reconnect, or to send a usable value again. */
	readonly graceMs: number;
	/** The condition that has been firing so far. */
	readonly firing: AlarmLimit | "offline" | "no_data" | null;
	/** Without it, the signal is never overdue. */
	readonly silence?: AlarmSilence | undefined;
}

/** The state of a threshold. `isDue` means that the user must be notified. */
export type AlarmStatus =
	| { readonly state: "ok" }
	| { readonly state: "pending" | "firing"; readonly cause: AlarmLimit["side"] }
	| { readonly state: "firing"; readonly cause: "offline" | "no_data" }
	| { readonly state: "cannot_check"; readonly reason: UncheckedReason; readonly isDue: boolean };

/** Time for which a value within the limits outlasts unusable ones, so that one failed reading changes nothing, in ms. */
const DROPOUT_MS = 2_000;

/** The reasons that do not matter to a threshold without limits. */
const LIMITS_ONLY: readonly UncheckedReason[] = ["no_value", "not_a_number", "other_unit"];

/** Number of usual intervals after which a signal is overdue. */
export const OVERDUE_INTERVALS = 4;

/** Time after which a signal without a usual interval is overdue, unless the threshold has a no-data condition, in ms. */
export const DEFAULT_OVERDUE_MS = 7 * DAY_MS;

/** Shortest silence after which a signal is overdue, in ms. */
const MIN_OVERDUE_MS = 15_000;

/**
 * Returns the silence after which a signal is overdue, in ms. For a signal without a usual interval, a no-data
 * condition takes the place of this rule.
 */
export function overdueAfterMs(usualMs: number | null, noDataS: number | null): number {
	if (usualMs !== null) return Math.max(MIN_OVERDUE_MS, OVERDUE_INTERVALS * usualMs);
	return noDataS === null ? DEFAULT_OVERDUE_MS : Number.POSITIVE_INFINITY;
}

/** Whether a reason prevents all checks, including those for an offline sensor and for missing data. */
export function isOutOfReach(reason: UncheckedReason | null | undefined): boolean {
	return reason === "not_shared" || reason === "sensor_gone";
}

/** Returns the side on which a value is beyond the limits. The margin applies to a firing limit, unless it was edited. */
export function crossedSide(
	{ above, below, margin }: Pick<AlarmConditions, "above" | "below" | "margin">,
	value: number,
	firing: AlarmLimit | null = null,
): AlarmLimit["side"] | null {
	const isFiringAbove = firing?.side === "above" && firing.value === above;
	const isFiringBelow = firing?.side === "below" && firing.value === below;
	if (above !== null && value > (isFiringAbove ? above - margin : above)) return "above";
	if (below !== null && value < (isFiringBelow ? below + margin : below)) return "below";
	return null;
}

/** Computes the state of a threshold. The server evaluates alarms with it, and the alarm form previews them. */
export function alarmStatus(conditions: AlarmConditions, facts: AlarmFacts, now: number): AlarmStatus {
	const { above, below, forS, noDataS, onOffline } = conditions;
	const { crossedForMs, firing, graceMs, knownAt, obstacle, offlineSince, value } = facts;
	const blockedMs = now - (obstacle?.since ?? now);
	// Another unit is no silence that the user has chosen to ignore: it lasts until the limits are set again.
	const isWanted = onOffline || stoppedArriving(conditions) !== "never" || obstacle?.reason === "other_unit";
	const isDue = isWanted && blockedMs >= graceMs;
	if (obstacle && isOutOfReach(obstacle.reason))
		return { state: "cannot_check", reason: obstacle.reason, isDue };

	// Going offline is a new alarm, also during one for missing data.
	const isOffline =
		onOffline && offlineSince !== null && (firing === "offline" || now - offlineSince >= graceMs);
	if (isOffline) return { state: "firing", cause: "offline" };
	if (noDataS !== null && now - knownAt >= noDataS * 1_000) return { state: "firing", cause: "no_data" };

	const firingLimit = typeof firing === "object" ? firing : null;
	const side = value === null ? null : crossedSide(conditions, value, firingLimit);
	if (obstacle && ((above ?? below) !== null || !LIMITS_ONLY.includes(obstacle.reason))) {
		const isRecent = value !== null && blockedMs < (side === null ? DROPOUT_MS : graceMs);
		if (!isRecent) return { state: "cannot_check", reason: obstacle.reason, isDue };
	}
	if (side === null) return statusWithinLimits(conditions, facts, now);
	const hasLasted = side === firingLimit?.side || crossedForMs >= (forS ?? 0) * 1_000;
	return { state: hasLasted ? "firing" : "pending", cause: side };
}

/** A value within the limits is OK only until the next one is overdue. */
function statusWithinLimits(conditions: AlarmConditions, facts: AlarmFacts, now: number): AlarmStatus {
	const { noDataS } = conditions;
	const { graceMs, silence } = facts;
	if (silence === undefined) return { state: "ok" };
	const overdueAt = silence.since + overdueAfterMs(silence.usualMs, noDataS);
	if (now < overdueAt) return { state: "ok" };
	const isWanted = stoppedArriving(conditions) === "automatic";
	const isDue = isWanted && now >= Math.max(overdueAt, silence.excusedUntil) + graceMs;
	return { state: "cannot_check", reason: "overdue", isDue };
}
