import type { Clock, Release, Scope, Timer } from "@sensocto/supervision";

/** Interval of the one timer that wakes an idle server, in ms. */
export const IDLE_TICK_MS = 500;

/** A timer stays fast for this many ms after its last work, so that it does not switch back and forth. */
const LINGER_MS = 2_000;

/**
 * Calls `fn` every `ms` while `hasWork` returns true, and otherwise only every {@link IDLE_TICK_MS}. `fn` receives the
 * interval that has elapsed.
 *
 * @returns a function that restores the short interval immediately, for work that must not wait for the long one.
 */
export function everyWhile(
	scope: Scope,
	ms: number,
	hasWork: () => boolean,
	fn: (intervalMs: number) => void,
): () => void {
	let intervalMs = 0;
	let idleMs = 0;
	let cancel: Release | undefined;
	const run = (): void => {
		const isBusy = hasWork();
		fn(intervalMs);
		idleMs += intervalMs;
		if (isBusy) wake();
		else if (idleMs >= LINGER_MS) runEvery(IDLE_TICK_MS);
	};
	const runEvery = (next: number): void => {
		if (next === intervalMs) return;
		intervalMs = next;
		cancel?.();
		cancel = scope.every(next, run);
	};
	const wake = (): void => {
		idleMs = 0;
		runEvery(ms);
	};
	wake();
	return wake;
}

/** An interval that runs on the shared timer. */
class SharedInterval {
	readonly fn: () => void;
	readonly ticks: number;
	remaining: number;

	constructor(fn: () => void, ticks: number, remaining: number) {
		this.fn = fn;
		this.ticks = ticks;
		this.remaining = remaining;
	}
}

/**
 * Returns a clock that runs all intervals that are multiples of {@link IDLE_TICK_MS} on one timer, so that they wake the
 * process together. The first call of such an interval is up to half a tick early or late.
 */
export function coalescingClock(clock: Clock): Clock {
	const intervals = new Set<SharedInterval>();
	let timer: Timer;
	let tickedAt = 0;
	const tick = (): void => {
		tickedAt = clock.monotonic();
		for (const interval of [...intervals]) {
			if (--interval.remaining > 0 || !intervals.has(interval)) continue;
			interval.remaining = interval.ticks;
			interval.fn();
		}
	};
	return {
		...clock,
		setInterval(fn, ms) {
			const ticks = ms / IDLE_TICK_MS;
			if (!Number.isInteger(ticks) || ticks < 1) return clock.setInterval(fn, ms);
			if (intervals.size === 0) {
				tickedAt = clock.monotonic();
				timer = clock.setInterval(tick, IDLE_TICK_MS);
			}
			const isLate = clock.monotonic() - tickedAt > IDLE_TICK_MS / 2;
			const interval = new SharedInterval(fn, ticks, ticks + (isLate ? 1 : 0));
			intervals.add(interval);
			return interval;
		},
		clearInterval(interval) {
			if (!(interval instanceof SharedInterval)) clock.clearInterval(interval);
			else if (intervals.delete(interval) && intervals.size === 0) clock.clearInterval(timer);
		},
	};
}
