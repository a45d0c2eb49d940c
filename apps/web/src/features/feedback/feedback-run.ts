import { type FeedbackState, FeedbackTrainer, FormulaError, type Samples } from "@sensocto/formulas";
import { type Feedback, ListenerSet, phraseText } from "@sensocto/protocol";
import { untrack } from "svelte";
import { createSubscriber } from "svelte/reactivity";
import { word } from "../../text/word.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import { FeedbackPlayer } from "./feedback-outputs.ts";
import type { FeedbackSource } from "./feedback-source.ts";

/** Interval of the steps that notice a gap, and move a slow signal's outputs, in ms. */
const TICK_MS = 100;

/**
 * One person's training with one feedback and one signal. It owns the subscription, the sound and the video's level, and
 * `FeedbackPanel` shows it.
 *
 * 1. Each batch reaches the sound in the task in which it arrives. Only the display waits for a frame.
 * 2. {@link stop} releases everything. A later {@link start} continues with the same baseline, target and times.
 *
 * @example
 * const run = new FeedbackRun(feedback, localSources().find((source) => fitsFeedback(source, feedback)));
 * $effect(() => run.start());
 */
export class FeedbackRun {
	readonly feedback: Feedback;
	readonly source: FeedbackSource;
	/** Called after each step and each change of the target, also in a hidden tab. */
	readonly steps = new ListenerSet<[state: FeedbackState]>();
	readonly #trainer: FeedbackTrainer | undefined;
	readonly #subscribe = createSubscriber((update) => {
		this.#update = update;
	});
	#update = (): void => {};
	#frame: number | undefined;
	#state: FeedbackState | undefined;
	#problem = "";
	#running: { readonly player: FeedbackPlayer; readonly release: () => void } | undefined;

	/** An expression that does not fit the signal does not throw, but sets {@link problem}. */
	constructor(feedback: Feedback, source: FeedbackSource) {
		this.feedback = feedback;
		this.source = source;
		try {
			this.#trainer = new FeedbackTrainer(feedback, source.input);
			this.#state = this.#trainer.state;
		} catch (error) {
			this.#fail(error);
		}
	}

	/** The latest state. Undefined if the feedback does not fit the signal. Reactive, once per frame. */
	get state(): FeedbackState | undefined {
		this.#subscribe();
		return this.#state;
	}

	/** Why the feedback cannot run; "" if it can. Reactive. */
	get problem(): string {
		this.#subscribe();
		return this.#problem;
	}

	/** Reactive. */
	get isRunning(): boolean {
		this.#subscribe();
		return this.#running !== undefined;
	}

	/** Starts or continues, and returns {@link stop}. The sound plays once a tap has called `audio.unlock`. */
	start(): () => void {
		if (this.#running !== undefined || this.#problem !== "") return this.stop;
		const timer = setInterval(() => this.#step(), TICK_MS);
		// An effect that starts the run must not depend on the directory, which a subscription reads.
		const unfollow = untrack(() => this.source.follow((samples) => this.#step(samples)));
		const release = (): void => {
			clearInterval(timer);
			unfollow();
		};
		this.#running = { player: new FeedbackPlayer(this.feedback.outputs), release };
		awakeScreen.want("feedback", true);
		this.#redraw();
		return this.stop;
	}

	/** Stops the signal and all outputs. */
	readonly stop = (): void => {
		if (this.#running === undefined) return;
		this.#running.release();
		this.#running.player.stop();
		this.#running = undefined;
		this.#trainer?.pause();
		awakeScreen.want("feedback", false);
		this.#redraw();
	};

	/** Replaces the target, as a host does. */
	setTarget(target: number): void {
		this.#change((trainer) => trainer.setTarget(target));
	}

	/** Moves the target by one step. */
	nudge(towards: "easier" | "harder"): void {
		this.#change((trainer) => trainer.nudge(towards));
	}

	#change(change: (trainer: FeedbackTrainer) => void): void {
		if (this.#trainer === undefined) return;
		// The time so far counts with the previous target.
		if (this.#running) this.#trainer.step(performance.now());
		change(this.#trainer);
		this.#publish(this.#trainer.state);
	}

	#step(samples?: Samples): void {
		try {
			this.#publish(this.#trainer!.step(performance.now(), samples));
		} catch (error) {
			this.stop();
			this.#fail(error);
		}
	}

	#publish(state: FeedbackState): void {
		this.#running?.player.play(state, performance.now());
		this.#state = state;
		this.steps.emit(state);
		this.#redraw();
	}

	#fail(error: unknown): void {
		if (!(error instanceof FormulaError)) throw error;
		this.#problem = phraseText(error.phrase, word);
	}

	#redraw(): void {
		this.#frame ??= requestAnimationFrame(() => {
			this.#frame = undefined;
			this.#update();
		});
	}
}
