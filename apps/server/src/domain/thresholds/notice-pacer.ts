import type { Clock } from "@sensocto/supervision";
import type { DeliveryQueue } from "../../infrastructure/outbound/delivery-queue.ts";
import { CHANNELS, type Channel, channelsOf } from "./alarm-channels.ts";
import { type Alarm, withoutValue } from "./alarm-state.ts";
import { isSilenced } from "./quiet-hours.ts";
import type { Threshold, ThresholdListener } from "./thresholds.ts";

/** Interval at which a pause that ended during a mute checks whether the mute has ended, in ms. */
const MUTED_RETRY_MS = 5_000;

/** Interval at which a held end checks for an all-clear that its node has missed, in ms. */
const HELD_END_RETRY_MS = 60_000;

/** A queued notification, with the threshold as it was when the alarm started or ended. */
export interface Notice {
	/**
	 * A `pause` is due when the pause ends. Queueing it lets the pause survive a restart or a drain. An end that waits
	 * for the all-clear is one too.
	 */
	readonly by: Channel | "pause";
	readonly is: "raised" | "ended" | "test";
	readonly threshold: Threshold;
	/** Number of alarms that started during a pause. `threshold.alarm` is the latest of them. */
	readonly count?: number;
}

/**
 * Turns each change of a threshold's `notified` alarm into emails and webhook calls.
 *
 * 1. After a notification, alarms with the same threshold and cause wait for the end of a pause. One notification then
 *    reports the latest of them and their number, even if they have ended.
 * 2. The end of an alarm is reported if its start was, also if its threshold is deleted or its sensor is purged.
 * 3. While another alarm is active, an end would look like an all-clear. It is held until no alarm is.
 */
export class NoticePacer {
	readonly #queue: DeliveryQueue<Notice>;
	readonly #clock: Clock;

	constructor(queue: DeliveryQueue<Notice>, clock: Clock) {
		this.#queue = queue;
		this.#clock = clock;
	}

	/** Handles a change of a threshold. `reloaded` means that another node has reported it. */
	readonly take: ThresholdListener = (threshold, is, before = threshold) => {
		const { id, notified } = threshold;
		const previous = before.notified;
		if (is === "gone" || is === "deleted") return this.#detach(threshold, is === "deleted" ? notified : null);
		// A purge keeps a "Cannot check" alarm, and drops any other.
		if (before.sensorId !== threshold.sensorId)
			return this.#detach(threshold, notified === null ? previous : null);
		if (previous?.at === notified?.at) return;
		if (previous !== null) {
			const latest = [threshold.alarm, before.alarm].find((each) => each?.at === previous.at) ?? previous;
			const ended = this.#withEnded(threshold, latest);
			const isDeferred = this.#endInPause(ended);
			const isReplaced = notified !== null && pauseLane(id, notified) !== pauseLane(id, previous);
			if (is !== "reloaded" && !isDeferred) this.#end(ended, isReplaced);
		}
		if (notified === null) this.#queue.retry(heldLane(id));
		if (notified === null || is === "reloaded") return;
		const defer = (pause: Notice): Notice => ({ ...pause, threshold, count: pause.count! + 1 });
		if (!this.#queue.update(pauseLane(id, notified), defer)) this.#raise(threshold, 1);
	};

	/** Reports an end that was held, or holds it again. `current` is undefined if the threshold was deleted. */
	releaseEnd({ threshold }: Notice, current: Threshold | undefined): void {
		const isHeld = current !== undefined && current.notified !== null;
		this.#end({ ...(current ?? threshold), alarm: threshold.alarm }, isHeld);
	}

	/** Reports the alarms that started during a pause. `current` has the settings that apply now. */
	endPause(pause: Notice, current: Threshold): void {
		const { count = 0 } = pause;
		const { alarm } = pause.threshold;
		const now = this.#clock.now();
		if (count === 0 || alarm === null) return;
		if (isSilenced(current, now)) return this.#queue.add(pauseLane(current.id, alarm), pause, MUTED_RETRY_MS);
		const isActive = alarm.endedAt === null && current.notified?.at === alarm.at;
		const threshold = { ...current, alarm: { ...alarm, endedAt: isActive ? null : (alarm.endedAt ?? now) } };
		this.#raise(threshold, count);
		if (!isActive) this.#end(threshold, current.notified !== null);
	}

	/**
	 * Ends the alarm of a deleted threshold or a purged sensor, and removes its health data from the queue. Ends lose their
	 * values, and the next attempt discards all other notifications.
	 */
	#detach(threshold: Threshold, unended: Alarm | null): void {
		const ended = unended && this.#withEnded(threshold, unended);
		if (ended !== null && !this.#endInPause(ended)) this.#end(ended, false);
		for (const entry of this.#queue.entries) {
			if (!entry.lane.startsWith(threshold.id)) continue;
			const { message } = entry;
			if (message.is === "ended") {
				const alarm = message.threshold.alarm && withoutValue(message.threshold.alarm);
				const bare = { ...threshold, alarm, notified: null, pending: null, last: null, lastValueAt: null };
				entry.message = { ...message, threshold: bare };
				void this.#queue.adopt(entry);
			}
			this.#queue.retry(entry.lane);
		}
	}

	#withEnded(threshold: Threshold, alarm: Alarm): Threshold {
		return { ...threshold, alarm: { ...alarm, endedAt: alarm.endedAt ?? this.#clock.now() } };
	}

	/** Adds the end to an alarm whose start still waits in a pause. Returns false if it does not wait. */
	#endInPause(ended: Threshold): boolean {
		const alarm = ended.alarm!;
		return this.#queue.update(
			pauseLane(ended.id, alarm),
			(pause) =>
				pause.count !== 0 && pause.threshold.alarm?.at === alarm.at && { ...pause, threshold: ended },
		);
	}

	#end(threshold: Threshold, isHeld: boolean): void {
		if (!isHeld) this.#report({ is: "ended", threshold });
		else if (channelsOf(threshold).some((by) => CHANNELS[by].reportsEnd(threshold)))
			this.#queue.add(heldLane(threshold.id), { by: "pause", is: "ended", threshold }, HELD_END_RETRY_MS);
	}

	#raise(threshold: Threshold, count: number): void {
		this.#report({ is: "raised", threshold, count });
		if (channelsOf(threshold).length === 0) return;
		const pause = { by: "pause", is: "raised", threshold, count: 0 } as const;
		this.#queue.add(pauseLane(threshold.id, threshold.alarm!), pause, threshold.pauseS * 1_000);
	}

	#report(notice: Omit<Notice, "by">): void {
		const { is, threshold } = notice;
		for (const by of channelsOf(threshold)) {
			if (is === "ended" && !CHANNELS[by].reportsEnd(threshold)) continue;
			this.#queue.add(`${threshold.id} ${by}`, { ...notice, by });
		}
	}
}

/** Returns the lane of the ends that wait for a threshold's all-clear. */
function heldLane(id: string): string {
	return `${id} held`;
}

/** Returns the lane of the pause that applies to an alarm. Each limit has its own, and so has "Cannot check". */
function pauseLane(id: string, { cause, limit, reason }: Alarm): string {
	return `${id} ${reason ? "cannot_check" : (limit?.side ?? cause)}`;
}
