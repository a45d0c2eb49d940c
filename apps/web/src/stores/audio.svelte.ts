import { holdAudioSession } from "./audio-session.ts";
import { CHIMES, type Chime } from "./chimes.ts";
import { MediaElements } from "./media-elements.ts";
import { type Note, scheduleNote } from "./notes.ts";

/** Longest delay of a chime, in ms. A later chime would announce a change that has long happened. */
const MAX_CHIME_DELAY_MS = 1_000;

/** Time that the context may take to start before it counts as blocked, in ms. */
const START_MS = 1_500;

/** Interval at which a running context's clock is checked, in ms. */
const CLOCK_CHECK_MS = 1_000;

/** Delay of a sound, in s. The audio thread is ahead of `currentTime`, and would skip the attack, which clicks. */
const LEAD_S = 0.05;

/**
 * The page's audio output: one `AudioContext`, and the elements that play media files.
 *
 * 1. Safari starts an `AudioContext` only during a tap or key press, so the first one prepares the context.
 * 2. A blocked sound starts on the next tap or key press.
 * 3. The context is suspended while it is not in use, because a running one drains the battery.
 * 4. After a phone call, Safari can report a running context whose clock has stopped. Suspending and resuming restarts it.
 */
class PageAudio {
	readonly media = new MediaElements();
	#context: AudioContext | undefined;
	#hasStarted = false;
	#resumedAt = 0;
	#isUnlocked = $state(false);
	/** Number of sounds that are playing or waiting to play. */
	#users = 0;
	#clockCheck: ReturnType<typeof setInterval> | undefined;
	readonly #waiting = new Set<(context: AudioContext) => void>();

	constructor() {
		const prepare = (): void => {
			if (!this.#hasStarted || this.#users > 0) this.resume();
		};
		// On iOS, a tap on plain text causes no click.
		for (const type of ["click", "touchend", "keydown"])
			window.addEventListener(type, prepare, { capture: true, passive: true });
		// A phone interrupts the context while it is locked.
		document.addEventListener("visibilitychange", () => this.#users > 0 && this.resume());
	}

	/** Whether a sound is waiting for a tap. Not reactive. */
	get isBlocked(): boolean {
		return (
			this.#users > 0 && this.#context?.state !== "running" && performance.now() - this.#resumedAt > START_MS
		);
	}

	/** Whether the user has turned sound on with {@link unlock}. Only alarms play without it. */
	get isUnlocked(): boolean {
		return this.#isUnlocked;
	}

	/** Obtains the browser's permission for all later sounds and media files. Call it while handling a tap. */
	unlock(): void {
		this.#isUnlocked = true;
		this.media.unlock();
		this.resume();
	}

	/**
	 * Plays a chime if sound is turned on. Resolves when it has ended, or when it is too late for a blocked one.
	 * @param gain a factor for its volume
	 */
	async chime(chime: Chime, gain = 1): Promise<void> {
		if (!this.#isUnlocked) return;
		const notes = CHIMES[chime].map((note) => ({ ...note, gain: gain * note.gain }));
		const lengthMs = 1_000 * Math.max(...notes.map(({ delayS, lengthS }) => delayS + lengthS));
		const deadline = performance.now() + MAX_CHIME_DELAY_MS;
		// The notes of a context that is blocked or interrupted never end, so timers decide.
		await new Promise((resolve) => {
			const patience = setTimeout(resolve, MAX_CHIME_DELAY_MS);
			void this.play(notes, () => performance.now() < deadline).then(() => {
				clearTimeout(patience);
				setTimeout(resolve, lengthMs);
			});
		});
	}

	/**
	 * Plays notes as soon as the browser permits it, and resolves at that time.
	 * @param isWanted returns whether the notes should still play
	 */
	play(notes: readonly Note[], isWanted: () => boolean): Promise<void> {
		return new Promise((resolve) => {
			const release = this.use((context) => {
				const ends = (isWanted() ? notes : [])
					.map((note) => scheduleNote(context.destination, context.currentTime + LEAD_S, note))
					.map((oscillator) => new Promise((ended) => oscillator.addEventListener("ended", ended)));
				void Promise.all(ends).then(release);
				resolve();
			});
		});
	}

	/**
	 * Keeps the context running until the returned function is called.
	 * @param start called once, asynchronously, as soon as the context runs
	 */
	use(start: (context: AudioContext) => void): () => void {
		let isReleased = false;
		const releaseSession = holdAudioSession("sound");
		this.#users++;
		this.#clockCheck ??= this.#watchClock();
		this.#waiting.add(start);
		this.resume();
		return () => {
			if (isReleased) return;
			isReleased = true;
			this.#users--;
			this.#waiting.delete(start);
			this.#suspendIfIdle();
			releaseSession();
		};
	}

	/** Tries to start the context, and then the sounds that are waiting for it. */
	resume(): void {
		this.#context ??= new AudioContext();
		const context = this.#context;
		this.#resumedAt = performance.now();
		context.resume().then(
			() => {
				this.#hasStarted = true;
				for (const start of this.#waiting) {
					this.#waiting.delete(start);
					start(context);
				}
				this.#suspendIfIdle();
			},
			// The audio device is unavailable, e.g. during a phone call. The next tap tries again.
			() => {},
		);
	}

	#watchClock(): ReturnType<typeof setInterval> {
		let before: number | undefined;
		return setInterval(() => {
			const context = this.#context;
			const time = context?.state === "running" ? context.currentTime : undefined;
			const hasStopped = time !== undefined && time === before;
			before = hasStopped ? undefined : time;
			if (!hasStopped) return;
			context?.suspend().then(
				() => this.resume(),
				// The audio device is unavailable. A later check tries again.
				() => {},
			);
		}, CLOCK_CHECK_MS);
	}

	#suspendIfIdle(): void {
		if (this.#users > 0) return;
		clearInterval(this.#clockCheck);
		this.#clockCheck = undefined;
		this.#context?.suspend().catch(() => {});
	}
}

/** The audio output of this page. */
export const audio = new PageAudio();
