import { type AlarmFacts, type AlarmStatus, isOutOfReach } from "@sensocto/protocol";
import { type Alarm, activeAlarm, type Crossing, limitOf, type Reading } from "./alarm-state.ts";
import { LATE_MS, type Run } from "./limit-runs.ts";
import type { Threshold, Thresholds } from "./thresholds.ts";

/** What a signal's samples have shown, up to one evaluation. */
export interface Findings extends Pick<AlarmFacts, "knownAt" | "obstacle"> {
	/** The first new crossing that has lasted long enough, even if it has ended. */
	readonly crossing: Crossing | undefined;
	readonly last: Reading | null;
	readonly run: Readonly<Run>;
	/** Server time at which the signal returned within the limits of its alarm. */
	readonly returnedAt: number | null;
	/** Whether a backlog may continue. */
	readonly isSettling: boolean;
}

/** Whether the offline or the no-data condition is firing. */
export function isSilence(status: AlarmStatus): status is { state: "firing"; cause: "offline" | "no_data" } {
	return status.state === "firing" && (status.cause === "offline" || status.cause === "no_data");
}

/** Whether a late alarm stays as it is, because the rest of its backlog may cross the limit again. */
export function awaitsBacklog(threshold: Threshold, status: AlarmStatus, { isSettling }: Findings): boolean {
	return activeAlarm(threshold)?.isLate === true && status.state !== "cannot_check" && isSettling;
}

/** Raises the alarm for a crossing that has lasted long enough. */
export function raiseCrossing(thresholds: Thresholds, id: string, crossing: Crossing, now: number): void {
	const threshold = thresholds.find(id)!;
	const { limit, sampleTime, state = null, value } = crossing;
	const active = activeAlarm(threshold);
	// The opposite limit replaces an alarm, because the signal has not recovered.
	const side = active && limitOf(threshold, active)?.side;
	if (active && (!side || side === limit?.side)) thresholds.end(id, now);
	const firedAt = crossing.at + (threshold.forS ?? 0) * 1_000;
	const isLate = now - firedAt > LATE_MS;
	const cause = state === null ? "value" : "state";
	thresholds.raise(id, { at: isLate ? firedAt : now, cause, isLate, limit, sampleTime, state, value });
}

/** Makes a threshold's alarm and stored state agree with its computed status. */
export function recordStatus(
	thresholds: Thresholds,
	id: string,
	status: AlarmStatus,
	findings: Findings & { readonly lastArrival: number | null },
	now: number,
): void {
	const threshold = thresholds.find(id)!;
	const { last, lastArrival, returnedAt, run } = findings;
	const active = activeAlarm(threshold);
	const pending = status.state === "pending" ? run.start : null;
	const reason = status.state === "cannot_check" ? status.reason : null;
	const isUnchanged = active !== null && continues(threshold, active, status, run.holds);

	// This comes first, because the notification of an overdue signal quotes it.
	const lastValueAt = reason === "overdue" ? lastArrival : null;
	if (lastValueAt !== threshold.lastValueAt) thresholds.setState(id, { lastValueAt });
	if (!isUnchanged && !awaitsBacklog(threshold, status, findings)) {
		if (isSilence(status))
			thresholds.raise(id, {
				at: now,
				cause: status.cause,
				value: last?.value ?? null,
				sampleTime: last?.sampleTime,
			});
		else if (status.state === "firing") raiseCrossing(thresholds, id, run.start!, now);
		else if (status.state === "cannot_check" && status.isDue)
			thresholds.raise(id, { at: now, cause: "no_data", reason: status.reason, value: null });
		else if (active) thresholds.end(id, Math.max(returnedAt ?? now, active.at));
	}

	const recorded = thresholds.find(id)!;
	if (recorded.reason !== reason || recorded.pending?.at !== pending?.at)
		thresholds.setState(id, { pending, reason });
}

/** Whether an alarm remains active. An unknown state is no all-clear, so it ends only the alarms that it disproves. */
function continues(threshold: Threshold, alarm: Alarm, status: AlarmStatus, isSameRun: boolean): boolean {
	const side = limitOf(threshold, alarm)?.side;
	if (status.state === "firing")
		return side ? isSameRun && status.cause === side : !alarm.reason && status.cause === alarm.cause;
	if (status.state !== "cannot_check") return false;
	if (alarm.reason) return true;
	return !status.isDue && (side ? isSameRun && threshold[side] !== null : isOutOfReach(status.reason));
}
