import { fromBase64 } from "@sensocto/protocol";
import type { WebSocketLike } from "./connection.ts";

/** The part of an `EventSource` the client uses. */
export interface EventSourceLike {
	close(): void;
	addEventListener(type: string, listener: (event: { readonly data?: unknown }) => void): void;
}

export type EventSourceConstructor = new (url: string) => EventSourceLike;

const [CONNECTING, OPEN, CLOSING, CLOSED] = [0, 1, 2, 3];

const ABNORMAL = 1006;
const TOO_LARGE = 1009;

/**
 * Length of frames that travel in one request; a longer frame travels alone. The server takes 4 MiB, but answers no frame before
 * the request is whole: on a slow line a long one looks like silence.
 */
const REQUEST_LENGTH = 65_536;

type Listener = (event: never) => void;

/**
 * Does what a WebSocket does where browsers refuse those: server-sent events bring the server's frames, requests take the
 * client's.
 *
 * 1. Frames arrive in order and once: one request at a time is under way, and each has a number.
 * 2. What is sent meanwhile waits, counts as `bufferedAmount`, and travels together in the next request.
 * 3. It ends as a WebSocket does, once, with the server's code or 1006; it never comes back by itself.
 */
export class EventStreamSocket implements WebSocketLike {
	readyState = CONNECTING;
	binaryType = "arraybuffer";
	readonly #url: URL;
	readonly #source: EventSourceLike;
	readonly #stop = new AbortController();
	readonly #listeners: [type: string, listener: Listener][] = [];
	#session = "";
	#waiting: string[] = [];
	#bufferedAmount = 0;
	#requests = 0;
	#isSending = false;

	/** @param url of the WebSocket that it stands in for. */
	constructor(url: string, EventSource: EventSourceConstructor) {
		this.#url = new URL(url.replace(/^ws/, "http"));
		this.#url.pathname = this.#url.pathname.replace(/websocket$/, "events");
		this.#source = new EventSource(this.#url.href);
		this.#on("session", (name) => {
			this.#session = name;
			this.readyState = OPEN;
			this.#emit("open", {});
		});
		this.#on("message", (data) => this.#emit("message", { data }));
		this.#on("binary", (data) => this.#emit("message", { data: fromBase64(data).buffer }));
		this.#on("ping", () => this.send("pong"));
		this.#on("end", (data) => {
			const { code, reason } = JSON.parse(data) as { code: number; reason: string };
			this.#finish(code, reason);
		});
		// Also when the server ends the stream: an event source would come back, but its session is over.
		this.#source.addEventListener("error", () => this.#finish(ABNORMAL, "the event stream broke"));
	}

	get bufferedAmount(): number {
		return this.#bufferedAmount;
	}

	send(data: string): void {
		if (this.readyState !== OPEN) return;
		this.#waiting.push(data);
		this.#bufferedAmount += data.length;
		if (!this.#isSending) void this.#sendWaiting();
	}

	/** A normal closure waits for what was sent; any other ends at once. */
	close(code = 1000, reason = ""): void {
		if (code === 1000 && this.#isSending && this.readyState === OPEN) this.readyState = CLOSING;
		else this.#finish(code, reason);
	}

	addEventListener(type: string, listener: Listener): void {
		this.#listeners.push([type, listener]);
	}

	#on(type: string, take: (data: string) => void): void {
		this.#source.addEventListener(type, ({ data }) => {
			if (this.readyState !== CLOSED) take(String(data));
		});
	}

	async #sendWaiting(): Promise<void> {
		this.#isSending = true;
		// What one turn sends travels together.
		await Promise.resolve();
		while (this.#waiting.length > 0 && this.readyState !== CLOSED) {
			const frames = this.#takeFrames();
			const status = await this.#request(frames.join("\n"));
			this.#bufferedAmount -= lengthOf(frames);
			if (status !== 204) this.#finish(status === 413 ? TOO_LARGE : ABNORMAL, `request refused: ${status}`);
		}
		this.#isSending = false;
		if (this.readyState === CLOSING) this.#finish(1000, "");
	}

	/** The next frames that fit in one request. */
	#takeFrames(): string[] {
		let length = 0;
		const end = this.#waiting.findIndex((frame, index) => {
			length += frame.length;
			return index > 0 && length > REQUEST_LENGTH;
		});
		return this.#waiting.splice(0, end < 0 ? this.#waiting.length : end);
	}

	/** The answer's status; 0 when there was none. */
	async #request(body: string): Promise<number> {
		const url = new URL(this.#url);
		this.#requests += 1;
		url.search = String(new URLSearchParams({ session: this.#session, number: String(this.#requests) }));
		try {
			return (await fetch(url, { method: "POST", body, signal: this.#stop.signal })).status;
		} catch {
			// The network is gone, or this connection has ended meanwhile.
			return 0;
		}
	}

	#finish(code: number, reason: string): void {
		if (this.readyState === CLOSED) return;
		this.readyState = CLOSED;
		this.#source.close();
		this.#stop.abort();
		if (code === ABNORMAL) this.#emit("error", {});
		this.#emit("close", { code, reason });
	}

	#emit(type: string, event: object): void {
		for (const [wanted, listener] of this.#listeners) if (wanted === type) listener(event as never);
	}
}

const lengthOf = (frames: readonly string[]): number => frames.reduce((sum, { length }) => sum + length, 0);
