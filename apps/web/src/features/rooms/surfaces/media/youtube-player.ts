import { word } from "../../../../text/word.ts";
import type { Player, PlayerEvents } from "./player.ts";

const ORIGIN = "https://www.youtube-nocookie.com";

/** Interval for repeating the listening handshake until the player responds, in ms. */
const HANDSHAKE_INTERVAL_MS = 250;

/** State reported by the player. Each message contains only the changed fields. */
interface Info {
	readonly currentTime?: number;
	readonly duration?: number;
	readonly playerState?: number;
	readonly videoData?: { readonly title?: string };
}

const ENDED = 0;
const PLAYING = 1;

/** Error messages by YouTube error code. */
const ERROR_MESSAGES: Readonly<Record<number, string>> = {
	100: "This video was removed or is private.",
	101: "The owner of this video only allows playback on YouTube.",
	150: "The owner of this video only allows playback on YouTube.",
	153: "YouTube requires a referrer, which this browser or one of its extensions removes.",
};

/** Events that the player sends only after a subscription. */
const SUBSCRIBED_EVENTS = ["onError", "onAutoplayBlocked"];

/** Returns the YouTube embed URL of a video. */
export function embedUrl(videoId: string, origin: string): string {
	const query = new URLSearchParams({ enablejsapi: "1", playsinline: "1", rel: "0", origin });
	return `${ORIGIN}/embed/${encodeURIComponent(videoId)}?${query}`;
}

/** Controls a YouTube embed with `postMessage`, so that no YouTube script runs in this app's origin. */
export class YouTubePlayer implements Player {
	// YouTube supports only a few fixed speeds.
	readonly bends = false;
	readonly #frame: HTMLIFrameElement;
	readonly #events: PlayerEvents;
	readonly #listening = new AbortController();
	readonly #calling: ReturnType<typeof setInterval>;
	#state = -1;
	#volume: number | undefined;
	#isMuted = false;
	#described: "nothing" | "length" | "all" = "nothing";
	#lastPosition: { readonly positionMs: number; readonly at: number } | undefined;

	constructor(frame: HTMLIFrameElement, events: PlayerEvents) {
		this.#frame = frame;
		this.#events = events;
		window.addEventListener("message", (event) => this.#receive(event), { signal: this.#listening.signal });
		this.#calling = setInterval(() => this.#send({ event: "listening" }), HANDSHAKE_INTERVAL_MS);
	}

	get positionMs(): number | undefined {
		if (this.#lastPosition === undefined || this.#state !== PLAYING) return undefined;
		return this.#lastPosition.positionMs + performance.now() - this.#lastPosition.at;
	}

	play(): void {
		if (this.#state !== PLAYING) this.#command("playVideo");
	}

	pause(): void {
		if (this.#state === PLAYING) this.#command("pauseVideo");
	}

	seek(positionMs: number): void {
		this.#command("seekTo", positionMs / 1_000, true);
	}

	setRate(): void {}

	setVolume(volume: number): void {
		this.#volume = volume;
		this.#command("setVolume", volume * 100);
	}

	setMuted(isMuted: boolean): void {
		this.#isMuted = isMuted;
		this.#command(isMuted ? "mute" : "unMute");
	}

	close(): void {
		clearInterval(this.#calling);
		this.#listening.abort();
	}

	#command(func: string, ...args: unknown[]): void {
		this.#send({ event: "command", func, args });
	}

	#send(message: object): void {
		this.#frame.contentWindow?.postMessage(JSON.stringify({ ...message, id: 1, channel: "widget" }), ORIGIN);
	}

	#receive({ data, source }: MessageEvent): void {
		if (source !== this.#frame.contentWindow || typeof data !== "string") return;
		const { event, info } = JSON.parse(data) as { event: string; info?: Info | number };
		clearInterval(this.#calling);
		if (event === "onReady") this.#configure();
		if (event === "onAutoplayBlocked") this.#events.blocked(true);
		if (event === "onError")
			this.#events.failed(word(ERROR_MESSAGES[info as number] ?? "YouTube cannot play this video."));
		if (typeof info === "object" && info !== null) this.#take(info);
	}

	/** The player ignores commands sent before it is ready. */
	#configure(): void {
		for (const event of SUBSCRIBED_EVENTS) this.#command("addEventListener", event);
		if (this.#volume !== undefined) this.setVolume(this.#volume);
		this.setMuted(this.#isMuted);
	}

	#take({ currentTime, duration, playerState, videoData }: Info): void {
		if (currentTime !== undefined)
			this.#lastPosition = { positionMs: currentTime * 1_000, at: performance.now() };
		// The player repeats this data during playback, but the room needs it only once.
		const known = videoData?.title ? "all" : "length";
		if (duration !== undefined && duration > 0 && this.#described !== known && this.#described !== "all") {
			this.#described = known;
			this.#events.described({
				duration_ms: duration * 1_000,
				...(videoData?.title && { title: videoData.title }),
			});
		}
		if (playerState === undefined || playerState === this.#state) return;
		this.#state = playerState;
		if (playerState === PLAYING) this.#events.blocked(false);
		if (playerState === ENDED) this.#events.ended();
	}
}
