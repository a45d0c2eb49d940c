import type { Player, PlayerEvents } from "./player.ts";

/** Plays an audio or video file in a native media element. */
export class FilePlayer implements Player {
	readonly bends = true;
	readonly #element: HTMLMediaElement;
	readonly #events: PlayerEvents;
	readonly #listening = new AbortController();

	constructor(element: HTMLMediaElement, source: string, events: PlayerEvents) {
		this.#element = element;
		this.#events = events;
		const on = (event: string, listener: () => void) =>
			element.addEventListener(event, listener, { signal: this.#listening.signal });
		on("ended", () => events.ended());
		on("play", () => events.blocked(false));
		on("loadedmetadata", () => {
			if (Number.isFinite(element.duration)) events.described({ duration_ms: element.duration * 1_000 });
		});
		on("error", () =>
			events.failed(
				"This file cannot be played. It may have been deleted, or this browser may not support its format.",
			),
		);
		element.preservesPitch = true;
		element.src = source;
	}

	get positionMs(): number | undefined {
		// The position is unreliable while the media is loading.
		return this.#element.readyState >= HTMLMediaElement.HAVE_FUTURE_DATA
			? this.#element.currentTime * 1_000
			: undefined;
	}

	play(): void {
		if (!this.#element.paused || this.#element.ended) return;
		this.#element.play().catch((error: Error) => {
			// Other errors mean that playback was interrupted, or also cause an `error` event.
			if (error.name === "NotAllowedError" && !this.#listening.signal.aborted) this.#events.blocked(true);
		});
	}

	pause(): void {
		if (!this.#element.paused) this.#element.pause();
	}

	seek(positionMs: number): void {
		this.#element.currentTime = positionMs / 1_000;
	}

	setRate(rate: number): void {
		if (this.#element.playbackRate !== rate) this.#element.playbackRate = rate;
	}

	setVolume(volume: number): void {
		this.#element.volume = volume;
	}

	setMuted(isMuted: boolean): void {
		this.#element.muted = isMuted;
	}

	close(): void {
		this.#listening.abort();
		this.#element.pause();
		this.#element.removeAttribute("src");
		this.#element.load();
	}
}
