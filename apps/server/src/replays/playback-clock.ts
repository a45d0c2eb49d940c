/** A range of recorded time, in ms, and its playback options. */
export interface Playback {
	readonly from: number;
	readonly to: number;
	/** Recorded time that passes in one unit of live time. */
	readonly speed: number;
	/** Whether playback restarts at the end. */
	readonly isLoop: boolean;
}

/** Minimum duration of one loop round, in ms, however short or fast the recording is. */
const MIN_ROUND_MS = 1_000;

/**
 * Maps recorded time to live time.
 *
 * Each round of a loop plays the same recorded range at later live times. Nothing becomes due while paused.
 */
export class PlaybackClock {
	readonly #playback: Playback;
	readonly #roundMs: number;
	/** Live time at which the first round started, shifted by all pauses, in ms. */
	#begunAt: number;
	#pausedAt: number | null = null;

	constructor(playback: Playback, now: number) {
		const { from, speed, to } = playback;
		this.#playback = playback;
		this.#roundMs = Math.max(MIN_ROUND_MS, (to - from + 1) / speed);
		this.#begunAt = now;
	}

	get isPaused(): boolean {
		return this.#pausedAt !== null;
	}

	pause(now: number): void {
		this.#pausedAt ??= now;
	}

	resume(now: number): void {
		if (this.#pausedAt !== null) this.#begunAt += now - this.#pausedAt;
		this.#pausedAt = null;
	}

	/** Compensates for a time jump of this many ms, caused by system sleep or a clock change. */
	skip(ms: number): void {
		if (!this.isPaused) this.#begunAt += ms;
	}

	/** Returns the live time, in ms, at which a round (counted from 0) plays a recorded instant. */
	liveTime(round: number, recorded: number): number {
		const { from, speed } = this.#playback;
		return this.#begunAt + round * this.#roundMs + (recorded - from) / speed;
	}

	/** Returns the recorded time, in ms, that plays at a live time. */
	positionAt(now: number): number {
		const { from, isLoop, speed, to } = this.#playback;
		const played = (this.#pausedAt ?? now) - this.#begunAt;
		return Math.min(to, from + (isLoop ? played % this.#roundMs : played) * speed);
	}

	/** Whether playback has finished. */
	isOver(now: number): boolean {
		return !this.#playback.isLoop && !this.isPaused && now >= this.liveTime(0, this.#playback.to);
	}
}
