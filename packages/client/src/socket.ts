import type { Message } from "@sensocto/protocol";
import { reconnectDelay } from "./backoff.ts";
import { Channel } from "./channel.ts";
import { type ClientClock, systemClock } from "./client-clock.ts";
import { CLIENT_LIMITS } from "./client-limits.ts";
import { Connection, type WebSocketConstructor, type WebSocketLike } from "./connection.ts";
import { type EventSourceConstructor, EventStreamSocket } from "./event-stream-socket.ts";
import { Heartbeat } from "./heartbeat.ts";
import { withResolvers } from "./language.ts";
import { Listeners } from "./listeners.ts";
import { SharedWindows } from "./shared-windows.ts";
import { SilenceWatch } from "./silence-watch.ts";
import { socketUrl } from "./socket-url.ts";
import { TransportChoice } from "./transport-choice.ts";

/** `waiting`: the connection is lost and the next attempt is planned. `closed`: no attempt is planned. */
export type SocketState = "connecting" | "open" | "closed" | "waiting";

/** Why a socket is in its state: the last close code and reason, and the planned wait in ms. */
export interface SocketStateDetail {
	code?: number;
	reason?: string;
	retryInMs?: number;
}

export interface SocketOptions {
	/** Further query parameters of the connection, such as `token`. */
	params?: Readonly<Record<string, string>>;
	/** Time and timers. */
	clock?: ClientClock;
	/** Uniform numbers in [0, 1) that spread reconnections. */
	random?: () => number;
	/** WebSocket class; the global one by default. */
	WebSocket?: WebSocketConstructor;
	/** Carries the connection where WebSockets are refused; the global one by default, which browsers have. */
	EventSource?: EventSourceConstructor | undefined;
	/** Takes errors no caller waits for; by default they are thrown from a microtask of their own. */
	onError?: (error: unknown) => void;
}

/** Reason of an end that was asked for, and says nothing about the network. */
const RECONNECTING = "reconnecting";

/**
 * A connection to a Sensocto server that heals itself.
 *
 * 1. Lost connections come back with a growing, spread wait, and every wanted channel joins again.
 * 2. Only `close()` and a normal closure (code 1000) by the server end it.
 * 3. A heartbeat without an answer within 30 s counts as a lost connection; one that is watched is given up sooner.
 * 4. Where WebSockets are refused, server-sent events and requests carry the same frames.
 */
export class SensoctoSocket {
	readonly clock: ClientClock;
	/** When the windows of its sensors end. */
	readonly windows: SharedWindows;
	readonly #url: string;
	readonly #random: () => number;
	readonly #WebSocket: WebSocketConstructor;
	readonly #EventSource: EventSourceConstructor | undefined;
	#transport = new TransportChoice();
	readonly #report: (error: unknown) => void;
	readonly #notice: ((error: unknown) => void) | undefined;
	readonly #states: Listeners<[state: SocketState, detail: SocketStateDetail]>;
	readonly #channels = new Map<string, Set<Channel>>();
	readonly #heartbeat: Heartbeat;
	readonly #silence: SilenceWatch;
	readonly #silences: Listeners<[]>;
	readonly #watchers = new Set<symbol>();
	#connection: Connection | undefined;
	#state: SocketState = "closed";
	#closing: PromiseWithResolvers<void> | undefined;
	#ref = 0;
	#attempt = 0;
	#attemptedAt = 0;
	#retry: unknown;
	#stable: unknown;

	/**
	 * @param url address of the server, `http(s)://` or `ws(s)://`, e.g. `http://127.0.0.1:4000`.
	 * @throws SensoctoError `invalid_url` when `url` is no such address.
	 */
	constructor(url: string, options: SocketOptions = {}) {
		this.#url = socketUrl(url, options.params);
		this.clock = options.clock ?? systemClock;
		this.#random = options.random ?? Math.random;
		this.#WebSocket = options.WebSocket ?? WebSocket;
		this.#EventSource = "EventSource" in options ? options.EventSource : globalThis.EventSource;
		this.#report = options.onError ?? rethrow;
		this.#notice = options.onError;
		this.windows = new SharedWindows(this.clock, this.#report);
		this.#states = new Listeners(this.#report);
		this.#heartbeat = new Heartbeat(
			this.clock,
			() => this.#sendHeartbeat(),
			() => this.#connection?.abandon(4000, "heartbeat timeout"),
		);
		this.#silences = new Listeners(this.#report);
		this.#silence = new SilenceWatch(this.clock, {
			ask: () => this.#sendHeartbeat(),
			changed: () => this.#silences.emit(),
			giveUp: () => this.#connection?.abandon(4000, "silence"),
		});
	}

	get state(): SocketState {
		return this.#state;
	}

	/** Whether the connection is open and watched, and nothing has come over it for 2.5 s; see {@link watch}. */
	get isSilent(): boolean {
		return this.#state === "open" && this.#silence.isSilent;
	}

	/** Bytes handed to the WebSocket that the network has not taken yet. */
	get bufferedBytes(): number {
		return this.#connection?.bufferedBytes ?? 0;
	}

	/** A uniform number in [0, 1) that spreads waits. */
	random(): number {
		return this.#random();
	}

	/** Takes an error no caller waits for. */
	report(error: unknown): void {
		this.#report(error);
	}

	/** Takes an error that costs no more than what it is about: `onError` hears of it, and without one nobody. */
	notice(error: unknown): void {
		this.#notice?.(error);
	}

	/** Opens the connection; while waiting for the next attempt, tries at once. */
	connect(): void {
		if (this.#state === "open" || this.#state === "connecting") return;
		this.clock.clearTimeout(this.#retry);
		this.#attemptedAt = this.clock.now();
		this.#enter("connecting", {});
		this.#connection = new Connection(this.#newSocket(), this.clock, {
			open: () => this.#opened(),
			message: (message) => this.#received(message),
			closed: (code, reason) => this.#closed(code, reason),
		});
	}

	/**
	 * Asks the server for a sign of life; without one within 3 s the connection counts as lost and is opened anew.
	 *
	 * For devices that come back from sleep or into a network: their connection may have ended without a word.
	 */
	check(): void {
		this.#heartbeat.check();
	}

	/** Gives up the present connection, or the attempt at one, and tries anew at once. */
	reconnect(): void {
		if (this.#connection === undefined) return this.connect();
		this.#connection.abandon(4000, RECONNECTING);
		if (this.#state === "waiting") this.connect();
	}

	/** Like {@link reconnect}, for when the server no longer has a reason to refuse: earlier failures decide neither pause nor transport. */
	restart(): void {
		this.#attempt = 0;
		this.#transport = new TransportChoice();
		this.reconnect();
	}

	/**
	 * Watches the connection closely, for devices whose samples pile up without one. Returns a function that ends that.
	 *
	 * A connection that falls silent is reported within 2.5 s ({@link onSilence}) and replaced after 6 s; attempts pause for
	 * 3 s at most in place of 15. That costs a heartbeat a second while the server sends nothing else.
	 */
	watch(): () => void {
		const watcher = Symbol();
		this.#watchers.add(watcher);
		if (this.#state === "open") this.#silence.start();
		else if (this.#state === "waiting") this.connect();
		return () => {
			this.#watchers.delete(watcher);
			if (this.#watchers.size > 0) return;
			// Nobody would find out soon whether it comes back.
			if (this.isSilent) this.#connection?.abandon(4000, "silence");
			this.#silence.stop();
		};
	}

	/** Ends the connection for good, after what was sent; resolves when it is over. */
	async close(): Promise<void> {
		if (this.#closing) return this.#closing.promise;
		this.clock.clearTimeout(this.#retry);
		const connection = this.#connection;
		if (!connection) {
			this.#end({ code: 1000, reason: "client closes" });
			return;
		}
		const over = withResolvers<void>();
		this.#closing = over;
		connection.close();
		const patience = this.clock.setTimeout(
			() => connection.abandon(1000, "client closes"),
			CLIENT_LIMITS.closeTimeoutMs,
		);
		await over.promise;
		this.clock.clearTimeout(patience);
	}

	/**
	 * Makes a channel for a topic; nothing is sent before its `join()`.
	 *
	 * @param params join parameters, or a function called at each join.
	 */
	channel(topic: string, params?: unknown | (() => unknown)): Channel {
		return new Channel(topic, params, {
			clock: this.clock,
			random: this.#random,
			isOpen: () => this.#state === "open",
			nextRef: () => this.#nextRef(),
			transmit: (message) => this.#connection?.send(message) ?? 0,
			report: this.#report,
			attach: (channel) => this.#attach(channel),
			detach: (channel) => this.#detach(channel),
		});
	}

	/** Calls back at each change of state; the answer ends that. */
	onState(callback: (state: SocketState, detail: SocketStateDetail) => void): () => void {
		return this.#states.add(callback);
	}

	/** Calls back at each change of {@link isSilent}. Returns an unsubscribe function. */
	onSilence(callback: (isSilent: boolean) => void): () => void {
		// Read for each, since an earlier callback may have replaced the connection.
		return this.#silences.add(() => callback(this.isSilent));
	}

	#newSocket(): WebSocketLike {
		return this.#EventSource !== undefined && this.#transport.next === "eventStream"
			? new EventStreamSocket(this.#url, this.#EventSource)
			: new this.#WebSocket(this.#url);
	}

	#nextRef(): string {
		this.#ref += 1;
		return String(this.#ref);
	}

	#sendHeartbeat(): string {
		const ref = this.#nextRef();
		this.#connection?.send({ joinRef: null, ref, topic: "phoenix", event: "heartbeat", payload: {} });
		return ref;
	}

	#attach(channel: Channel): void {
		const channels = this.#channels.get(channel.topic) ?? new Set();
		channels.add(channel);
		this.#channels.set(channel.topic, channels);
	}

	#detach(channel: Channel): void {
		const channels = this.#channels.get(channel.topic);
		channels?.delete(channel);
		if (channels?.size === 0) this.#channels.delete(channel.topic);
	}

	#opened(): void {
		this.#transport.opened();
		this.#stable = this.clock.setTimeout(() => {
			this.#attempt = 0;
		}, CLIENT_LIMITS.stableAfterMs);
		this.#heartbeat.start();
		this.#enter("open", {});
		this.#eachChannel((channel) => channel.socketOpened());
	}

	#received(message: Message): void {
		this.#silence.heard();
		if (message.topic === "phoenix") {
			this.#heartbeat.answered(message.ref);
			return;
		}
		const channels = this.#channels.get(message.topic);
		if (!channels) return;
		for (const channel of channels) channel.receive(message);
	}

	#closed(code: number, reason: string): void {
		this.#connection = undefined;
		if (this.#state === "connecting" && reason !== RECONNECTING) {
			this.#transport.failed();
			this.#silence.unreachable();
		}
		this.#heartbeat.stop();
		this.clock.clearTimeout(this.#stable);
		if (this.#closing || code === 1000) {
			this.#end({ code, reason });
			return;
		}
		const retryInMs = this.#retryDelay();
		this.#retry = this.clock.setTimeout(() => this.connect(), retryInMs);
		this.#enter("waiting", { code, reason, retryInMs });
		this.#eachChannel((channel) => channel.socketClosed(false));
	}

	#retryDelay(): number {
		const delay = reconnectDelay(this.#attempt++, this.#random);
		if (this.#watchers.size === 0) return delay;
		// An attempt that got no answer has done its waiting.
		const tookMs = this.#state === "connecting" ? Math.max(0, this.clock.now() - this.#attemptedAt) : 0;
		return Math.min(delay, Math.max(0, CLIENT_LIMITS.watchedRetryMs - tookMs));
	}

	#end(detail: SocketStateDetail): void {
		this.#enter("closed", detail);
		this.#eachChannel((channel) => channel.socketClosed(true));
		this.#closing?.resolve();
		this.#closing = undefined;
	}

	#eachChannel(visit: (channel: Channel) => void): void {
		for (const channels of [...this.#channels.values()]) for (const channel of [...channels]) visit(channel);
	}

	#enter(state: SocketState, detail: SocketStateDetail): void {
		if (state === this.#state) return;
		this.#state = state;
		this.#states.emit(state, detail);
		if (this.#state === "open" && this.#watchers.size > 0) this.#silence.start();
		else this.#silence.stop();
	}
}

function rethrow(error: unknown): void {
	queueMicrotask(() => {
		throw error;
	});
}
