import type { FeedbackState } from "@sensocto/formulas";
import { type FeedbackOutput, roundTo } from "@sensocto/protocol";
import { audio } from "../../stores/audio.svelte.ts";
import { videoFeedback } from "../../stores/video-feedback.svelte.ts";
import { Outputs } from "../rooms/outputs.svelte.ts";
import { FeedbackSound } from "./feedback-sound.ts";

/** The user's sound, volume and vibration for feedback. */
export const feedbackOutputs = new Outputs("feedback");

/** The share of its volume and brightness that a video keeps without a reward. */
const DIMMED = 0.25;

/** Time constant of the video, in ms. A reward can change several times a second, which must not flicker. */
const VIDEO_MS = 500;

const VIBRATION = { lengthMs: 40, everyMs: 1_000 } as const;

/** A signal that has not arrived within this time after the start sounds like a gap, in ms. */
const START_MS = 1_500;

/** Whether any of the outputs is audible. */
export const isAudible = (outputs: readonly FeedbackOutput[]): boolean =>
	outputs.includes("tone") || outputs.includes("chime");

/** Drives the sound, the vibration and the room's video from the states of one feedback, until it is stopped. */
export class FeedbackPlayer {
	readonly #outputs: readonly FeedbackOutput[];
	readonly #startedMs = performance.now();
	#audio: { sound?: FeedbackSound; readonly release: () => void } | undefined;
	#video = { share: 1, atMs: performance.now() };
	#vibratedMs = Number.NEGATIVE_INFINITY;

	constructor(outputs: readonly FeedbackOutput[]) {
		this.#outputs = outputs;
	}

	play(state: FeedbackState, nowMs: number): void {
		if (state.status === "gap" && nowMs - this.#startedMs < START_MS) return;
		if (isAudible(this.#outputs) && feedbackOutputs.hasSound)
			this.#sound()?.play(state, feedbackOutputs.volume);
		else this.#silence();
		if (this.#outputs.includes("video")) this.#dim(state, nowMs);
		// The switch for the vibration is shown with that for the sound.
		if (!isAudible(this.#outputs)) return;
		if (state.status !== "reward" || nowMs - this.#vibratedMs < VIBRATION.everyMs) return;
		this.#vibratedMs = nowMs;
		feedbackOutputs.vibrate(VIBRATION.lengthMs);
	}

	stop(): void {
		this.#silence();
		if (this.#outputs.includes("video")) videoFeedback.share = 1;
	}

	/** Returns the sound, or undefined while the browser has not started its audio. */
	#sound(): FeedbackSound | undefined {
		if (this.#audio !== undefined) return this.#audio.sound;
		const release = audio.use((context) => {
			this.#audio = { sound: new FeedbackSound(context, this.#outputs, release), release };
		});
		this.#audio = { release };
		return undefined;
	}

	#silence(): void {
		if (this.#audio?.sound) this.#audio.sound.stop();
		else this.#audio?.release();
		this.#audio = undefined;
	}

	#dim({ baselineLeftMs, status }: FeedbackState, nowMs: number): void {
		const wanted = baselineLeftMs > 0 || status === "reward" ? 1 : DIMMED;
		const { atMs, share } = this.#video;
		this.#video = { share: wanted + (share - wanted) * Math.exp((atMs - nowMs) / VIDEO_MS), atMs: nowMs };
		videoFeedback.share = roundTo(this.#video.share, 2);
	}
}
