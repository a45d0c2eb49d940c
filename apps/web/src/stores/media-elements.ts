/** Number of elements that are kept ready for the voices of a call. */
const SPARE_VOICES = 24;

/**
 * The elements that play a playlist's files and the voices of a call. Safari permits playback per element, after a tap,
 * so all items share one audio and one video element, and the elements for voices are created in advance.
 */
export class MediaElements {
	readonly audio: HTMLAudioElement = document.createElement("audio");
	readonly video: HTMLVideoElement = Object.assign(document.createElement("video"), { playsInline: true });
	readonly #voices: HTMLMediaElement[] = [];

	constructor() {
		for (const element of [this.audio, this.video]) element.dataset.testid = "media";
	}

	/** Obtains the permission to play later items. Call it while handling a tap. */
	unlock(): void {
		// `load` counts as a request to play, but would restart an element that is in use.
		for (const element of [this.audio, this.video]) if (!element.hasAttribute("src")) element.load();
		while (this.#voices.length < SPARE_VOICES) this.#voices.push(document.createElement("audio"));
		for (const element of this.#voices) element.load();
	}

	/** Returns an unused audio element. After {@link unlock}, it may play even if the microphone is closed. */
	takeVoice(): HTMLMediaElement {
		return this.#voices.pop() ?? document.createElement("audio");
	}

	/** Takes back an element of {@link takeVoice}, which keeps its permission. */
	returnVoice(element: HTMLMediaElement): void {
		if (this.#voices.length < SPARE_VOICES) this.#voices.push(element);
	}
}
