import type { FeedbackState, FeedbackStatus } from "@sensocto/formulas";
import { FEEDBACK_SIGNALS, FEEDBACK_STEP_MS, roundSignificant, roundTo } from "@sensocto/protocol";
import type { FeedbackSource } from "../../feedback/feedback-source.ts";

/** The id of a signal that stores a feedback. */
export type FeedbackSignal = (typeof FEEDBACK_SIGNALS)[keyof typeof FEEDBACK_SIGNALS];

/** A sample of `feedback_state`. The ends of the scale let a host draw the same bar. */
export type StoredState = { readonly reason: FeedbackStatus; readonly low?: number; readonly high?: number };

/** Receives a sample whose time is now. */
export type StoreSample = (signal: FeedbackSignal, value: number | StoredState | { reason: string }) => void;

/** Keeps a feedback on this device, as a practice does, instead of sharing it with the room. */
export interface DeviceStore {
	readonly results: StoreSample;
	/** Starts storing the trained signal. Returns a function that stops. */
	channel(source: FeedbackSource): () => void;
}

/** Interval at which values that rarely change are repeated, in ms. */
const REPEAT_MS = 1_000;

/** An artifact would raise the mean, so its level is left out. */
const USABLE: readonly FeedbackStatus[] = ["baseline", "reward", "miss"];

/** Turns the states of a running feedback into the samples that store it. Create a new one after each pause. */
export class FeedbackSteps {
	readonly #channel: string;
	readonly #store: StoreSample;
	/** The state at the start of the step, and the latest one. */
	#first: FeedbackState;
	#last: FeedbackState;
	#lastMs: number;
	#dueMs: number;
	#repeatMs = Number.NEGATIVE_INFINITY;
	#level = { sum: 0, ms: 0 };

	/** @param channel see `FEEDBACK_SIGNALS.channel` */
	constructor(channel: string, store: StoreSample, state: FeedbackState, nowMs: number) {
		this.#channel = channel;
		this.#store = store;
		this.#first = state;
		this.#last = state;
		this.#lastMs = nowMs;
		this.#dueMs = nowMs + FEEDBACK_STEP_MS;
	}

	/** Takes the next state. The previous one has held until now. */
	take(state: FeedbackState, nowMs: number): void {
		const { level, status } = this.#last;
		const heldMs = nowMs - this.#lastMs;
		if (level !== null && USABLE.includes(status))
			this.#level = { sum: this.#level.sum + level * heldMs, ms: this.#level.ms + heldMs };
		this.#last = state;
		this.#lastMs = nowMs;
		if (nowMs < this.#dueMs) return;
		// A late step shortens the next one by at most half, so that the rate stays as declared.
		this.#dueMs = Math.max(this.#dueMs + FEEDBACK_STEP_MS, nowMs + FEEDBACK_STEP_MS / 2);
		this.#write(state, nowMs);
		this.#first = state;
		this.#level = { sum: 0, ms: 0 };
	}

	#write({ baseline, onTargetMs, scale, status, target, trainedMs }: FeedbackState, nowMs: number): void {
		const store = this.#store;
		const isRepeated = nowMs >= this.#repeatMs;
		if (isRepeated) {
			this.#repeatMs = nowMs + REPEAT_MS;
			store(FEEDBACK_SIGNALS.channel, { reason: this.#channel });
			if (baseline !== null) store(FEEDBACK_SIGNALS.baseline, baseline);
		}
		if (isRepeated || status !== this.#first.status) {
			const ends = scale && { low: roundSignificant(scale.low), high: roundSignificant(scale.high) };
			store(FEEDBACK_SIGNALS.state, { reason: status, ...ends });
		}
		if (this.#level.ms > 0) store(FEEDBACK_SIGNALS.level, this.#level.sum / this.#level.ms);
		if (target !== null) store(FEEDBACK_SIGNALS.target, target);
		const stepMs = trainedMs - this.#first.trainedMs;
		if (stepMs > 0)
			store(FEEDBACK_SIGNALS.onTarget, roundTo((100 * (onTargetMs - this.#first.onTargetMs)) / stepMs, 1));
	}
}
