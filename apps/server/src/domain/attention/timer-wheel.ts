/** Handle of a scheduled timer, used to cancel it. */
export interface WheelTimer {
	/** Tick at which the timer expires. */
	readonly due: number;
	readonly expire: () => void;
}

/** Length of a tick, in ms. */
export const WHEEL_TICK_MS = 100;

/** Ticks per revolution. A timer that is due later stays in its slot for further revolutions. */
const SLOTS = 1_024;

/**
 * A timing wheel with 100 ms ticks. It belongs to no worker, so it survives a crash of the worker that advances it.
 *
 * 1. Scheduling and cancelling take constant time. A revolution visits each pending timer at most once.
 * 2. A timer never fires early. If the wheel is advanced every tick, it fires less than two ticks late.
 * 3. A timer whose callback throws has already been removed. The other timers of its tick fire on the next `advance`.
 *
 * Times are monotonic, in ms. Source: Varghese and Lauck, "Hashed and Hierarchical Timing Wheels", SOSP 1987, scheme 6.
 */
export class TimerWheel {
	readonly #slots: Set<WheelTimer>[] = Array.from({ length: SLOTS }, () => new Set());
	/** The last fully processed tick. */
	#tick = 0;
	#size = 0;

	/** Number of pending timers. */
	get size(): number {
		return this.#size;
	}

	/** Schedules `expire` for `dueMs`, or for the next tick if that time has passed. */
	schedule(dueMs: number, expire: () => void): WheelTimer {
		const due = Math.max(Math.ceil(dueMs / WHEEL_TICK_MS), this.#tick + 1);
		const timer = { due, expire };
		this.#slot(due).add(timer);
		this.#size++;
		return timer;
	}

	/** Cancels a timer. Does nothing for null or for a timer that has already fired. */
	cancel(timer: WheelTimer | null): void {
		if (timer !== null && this.#slot(timer.due).delete(timer)) this.#size--;
	}

	/** Returns whether a timer is due by `untilMs`. */
	hasDue(untilMs: number): boolean {
		const to = Math.ceil(untilMs / WHEEL_TICK_MS);
		for (let tick = Math.max(this.#tick, to - SLOTS) + 1; tick <= to; tick++)
			for (const { due } of this.#slot(tick)) if (due <= to) return true;
		return false;
	}

	/** Advances the wheel to `nowMs`. @throws any error thrown by a timer's callback. */
	advance(nowMs: number): void {
		const to = Math.floor(nowMs / WHEEL_TICK_MS);
		// After a long pause, one revolution is enough to visit every slot.
		this.#tick = Math.max(this.#tick, to - SLOTS);
		while (this.#tick < to) {
			for (const timer of this.#slot(this.#tick + 1)) {
				if (timer.due > to) continue;
				this.cancel(timer);
				timer.expire();
			}
			this.#tick++;
		}
	}

	#slot(tick: number): Set<WheelTimer> {
		return this.#slots[tick % SLOTS]!;
	}
}
