import type { CallSource } from "@sensocto/protocol";
import { audio } from "../../stores/audio.svelte.ts";
import type { Transport } from "./transports/transport.ts";

/** Polling interval for detecting the first audio on a new receiver, in ms. Browsers have no event for it. */
const AUDIO_POLL_MS = 40;

/** Weight of each frame in the smoothed delay. */
const SMOOTHING = 0.1;

interface Playing {
	readonly element: HTMLMediaElement;
	readonly receiver: RTCRtpReceiver;
	readonly transport: Transport;
}

/**
 * Plays one source of another participant.
 *
 * 1. A new receiver replaces the current one only when it has media, so changing the connection leaves no gap.
 * 2. Playback resumes whenever the browser pauses it, as iPhones do when earphones are unplugged.
 */
export class RemotePlayer {
	/** Contains the media elements. A tile displays it by appending it. */
	readonly root = document.createElement("div");
	/** The transport whose media are playing. */
	transport = $state.raw<Transport>();
	/** Whether the browser refuses to play until the user taps. */
	isBlocked = $state(false);
	/** Time from the capture of a frame to its display, in ms; undefined while unknown. */
	delayMs: number | undefined;
	readonly #source: CallSource;
	readonly #transitMs: () => number;
	#current: Playing | undefined;
	#next: Playing | undefined;
	#speakerId = "";

	/** @param transitMs estimates the time that a frame takes through Janus, which does not forward capture times */
	constructor(source: CallSource, transitMs: () => number) {
		this.#source = source;
		this.#transitMs = transitMs;
		this.root.dataset.source = source;
	}

	play(receiver: RTCRtpReceiver, transport: Transport): void {
		if ((this.#next ?? this.#current)?.receiver === receiver) return;
		discard(this.#next);
		const isAudio = this.#source === "microphone";
		const element = Object.assign(isAudio ? audio.media.takeVoice() : document.createElement("video"), {
			muted: true,
			playsInline: true,
			srcObject: new MediaStream([receiver.track]),
		});
		const next = { element, receiver, transport };
		this.#next = next;
		element.onpause = () => this.resume();
		// Until its first frame, the new video is transparent and lies behind the current one.
		this.root.prepend(element);
		this.resume();
		if (!isAudio) return element.addEventListener("loadeddata", () => this.#switchTo(next), { once: true });
		const poll = (): void => {
			if (this.#next !== next) return;
			const isSilent = this.#current?.receiver.track.readyState !== "live";
			if (isSilent || receiver.getSynchronizationSources().length > 0) this.#switchTo(next);
			else setTimeout(poll, AUDIO_POLL_MS);
		};
		poll();
	}

	/** Starts playback again where it has stopped. */
	resume(): void {
		for (const playing of [this.#current, this.#next]) {
			if (playing?.element.paused !== true || playing.receiver.track.readyState !== "live") continue;
			playing.element.play().then(
				() => (this.isBlocked = false),
				// Other errors mean that the element was paused or discarded meanwhile.
				(error: Error) => (this.isBlocked ||= error.name === "NotAllowedError"),
			);
		}
	}

	setSpeaker(speakerId: string): void {
		this.#speakerId = speakerId;
		const element = this.#current?.element;
		if (this.#source !== "microphone" || element === undefined || (element.sinkId ?? "") === speakerId)
			return;
		// This fails if the device has just been unplugged. The next `devicechange` event then selects the default device.
		element.setSinkId(speakerId).catch(() => {});
	}

	close(): void {
		discard(this.#current);
		discard(this.#next);
		this.#current = undefined;
		this.#next = undefined;
		this.root.remove();
	}

	#switchTo(next: Playing): void {
		if (this.#next !== next) return;
		discard(this.#current);
		this.#current = next;
		this.#next = undefined;
		this.transport = next.transport;
		if (next.element instanceof HTMLVideoElement) return this.#measureDelay(next, next.element);
		next.element.muted = false;
		this.setSpeaker(this.#speakerId);
		// A browser that blocks autoplay pauses an element when it is unmuted.
		this.resume();
	}

	#measureDelay(playing: Playing, video: HTMLVideoElement): void {
		this.delayMs = undefined;
		const onFrame: VideoFrameRequestCallback = (_, { captureTime, expectedDisplayTime, receiveTime }) => {
			if (this.#current !== playing) return;
			video.requestVideoFrameCallback(onFrame);
			const exact = playing.transport.topology === "mesh" ? captureTime : undefined;
			const captured = exact ?? (receiveTime === undefined ? undefined : receiveTime - this.#transitMs());
			if (captured === undefined) return;
			const delayMs = expectedDisplayTime - captured;
			this.delayMs =
				this.delayMs === undefined ? delayMs : this.delayMs + SMOOTHING * (delayMs - this.delayMs);
		};
		if (this.#source === "camera") video.requestVideoFrameCallback?.(onFrame);
	}
}

function discard(playing: Playing | undefined): void {
	if (playing === undefined) return;
	playing.element.onpause = null;
	playing.element.srcObject = null;
	playing.element.remove();
	if (playing.element instanceof HTMLAudioElement) audio.media.returnVoice(playing.element);
}
