import type { Clock } from "@sensocto/supervision";
import type { DeliveryQueue } from "../../infrastructure/outbound/delivery-queue.ts";
import { CHANNELS, type Channel, channelsOf } from "./alarm-channels.ts";
import type { Alarm } from "./alarm-state.ts";
import { isSilenced } from "./quiet-hours.ts";
import type { Threshold, ThresholdListener } from "./thresholds.ts";

/** Interval at which a pause that ended during a mute checks whether the mute has ended, in ms. */
const MUTED_RETRY_MS = 5_000;

/** A queued notification, with the threshold as it was when the alarm started or ended. */
export interface Notice {
	/** A `pause` is due when the pause ends. Queueing it lets the pause survive a restart or a drain. */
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
 * 2. The end of an alarm is reported if its start was, unless one with another cause has replaced it.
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
		const { alarm, id, notified } = threshold;
		const previous = before.notified;
		if (is === "gone" || before.sensorId !== threshold.sensorId) {
			// The next attempt discards the notifications of a deleted threshold or sensor, which contain health data.
			for (const { lane } of this.#queue.entries) if (lane.startsWith(id)) this.#queue.retry(lane);
			return;
		}
		if (previous?.at === notified?.at) return;
		if (previous !== null) {
			const latest = [alarm, before.alarm].find((each) => each?.at === previous.at) ?? previous;
			const ended = { ...threshold, alarm: { ...latest, endedAt: latest.endedAt ?? this.#clock.now() } };
			const isDeferred = this.#queue.update(
				pauseLane(id, previous),
				(pause) =>
					pause.count !== 0 && pause.threshold.alarm?.at === previous.at && { ...pause, threshold: ended },
			);
			const isReplaced = notified !== null && pauseLane(id, notified) !== pauseLane(id, previous);
			if (is !== "reloaded" && !isReplaced && !isDeferred) this.#report({ is: "ended", threshold: ended });
		}
		if (notified === null || is === "reloaded") return;
		const defer = (pause: Notice): Notice => ({ ...pause, threshold, count: pause.count! + 1 });
		if (!this.#queue.update(pauseLane(id, notified), defer)) this.#raise(threshold, 1);
	};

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
		// While another alarm is active, `ended` would look like an all-clear.
		if (current.notified === null) this.#report({ is: "ended", threshold });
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
			if (is === "ended" && !CHANNELS[by].reportsEnd) continue;
			this.#queue.add(`${threshold.id} ${by}`, { ...notice, by });
		}
	}
}

/** Returns the lane of the pause that applies to an alarm. Each limit has its own, and so has "Cannot check". */
function pauseLane(id: string, { cause, limit, reason }: Alarm): string {
	return `${id} ${reason ? "cannot_check" : (limit?.side ?? cause)}`;
}
