import type { Message } from "@sensocto/protocol";
import { reconnectDelay } from "./backoff.ts";
import { Channel } from "./channel.ts";
import { type ClientClock, systemClock } from "./client-clock.ts";
import { CLIENT_LIMITS } from "./client-limits.ts";
import { Connection, type WebSocketConstructor, type WebSocketLike } from "./connection.ts";
import { type EventSourceConstructor, EventStreamSocket } from "./event-stream-socket.ts";
import { Heartbeat } from "./heartbeat.ts";
import { Listeners } from "./listeners.ts";
import { withResolvers } from "./polyfills.ts";
import { SharedWindows } from "./shared-windows.ts";
import { SilenceWatch } from "./silence-watch.ts";
import { socketUrl } from "./socket-url.ts";
import { TransportChoice } from "./transport-choice.ts";

/** State of a socket. `waiting`: the connection is lost and a retry is scheduled. `closed`: no retry is scheduled. */
export type SocketState = "connecting" | "open" | "closed" | "waiting";

/** Details of a state change: the last close code and reason, and the retry delay in ms. */
export interface SocketStateDetail {
	code?: number;
	reason?: string;
	retryInMs?: number;
}

/** Options for a {@link SensoctoSocket}. */
export interface SocketOptions {
	/** Additional query parameters for the connection, such as `token`. */
	params?: Readonly<Record<string, string>>;
	/** Source of time and timers. */
	clock?: ClientClock;
	/** Source of uniform random numbers in [0, 1), used to jitter reconnects. */
	random?: () => number;
	/** WebSocket class; the global one by default. */
	WebSocket?: WebSocketConstructor;
	/** EventSource class, used as a fallback if WebSockets are blocked; the global one by default (in browsers). */
	EventSource?: EventSourceConstructor | undefined;
	/** Receives errors that no caller is waiting for. By default they are thrown from a separate microtask. */
	onError?: (error: unknown) => void;
}

/** Close reason for a requested reconnect, which does not count as a network failure. */
const RECONNECTING = "reconnecting";

/**
 * A connection to a Sensocto server that reconnects automatically.
 *
 * 1. A lost connection is reopened with jittered backoff, and all active channels rejoin.
 * 2. Only `close()` or a normal closure (code 1000) by the server closes it permanently.
 * 3. The connection counts as lost if a heartbeat gets no reply within 30 s, or sooner if it is being watched.
 * 4. If WebSockets are blocked, server-sent events and HTTP requests carry the same frames.
 *
 * @example
 * ```ts
 * const socket = new SensoctoSocket("http://127.0.0.1:4000", { params: { token } });
 * socket.onState((state) => console.log(state));
 * socket.connect();
 * ```
 */
export class SensoctoSocket {
	readonly clock: ClientClock;
	/** Aligns the batch windows of the sensors on this socket. */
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
	 * @param url `http(s)://` or `ws(s)://` URL of the server, e.g. `http://127.0.0.1:4000`.
	 * @throws SensoctoError `invalid_url` if `url` is not such a URL.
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
			probe: () => this.#sendHeartbeat(),
			changed: () => this.#silences.emit(),
			dropConnection: () => this.#connection?.abandon(4000, "silence"),
		});
	}

	get state(): SocketState {
		return this.#state;
	}

	/** Whether the connection is open and watched, and has received nothing for 2.5 s; see {@link watch}. */
	get isSilent(): boolean {
		return this.#state === "open" && this.#silence.isSilent;
	}

	/** Number of bytes queued in the WebSocket but not yet transmitted. */
	get bufferedBytes(): number {
		return this.#connection?.bufferedBytes ?? 0;
	}

	/** Returns a uniform random number in [0, 1), used to jitter delays. */
	random(): number {
		return this.#random();
	}

	/** Reports an error that no caller is waiting for. */
	report(error: unknown): void {
		this.#report(error);
	}

	/** Reports a non-fatal error to `onError`. Without an `onError` handler, the error is ignored. */
	notice(error: unknown): void {
		this.#notice?.(error);
	}

	/** Opens the connection. If a retry is scheduled, connects immediately instead. */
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
	 * Sends a heartbeat, and reconnects if no reply arrives within 3 s.
	 *
	 * Call this when a device wakes from sleep or regains its network, because the connection may have been lost
	 * silently.
	 */
	check(): void {
		this.#heartbeat.check();
	}

	/** Drops the current connection or connection attempt and reconnects immediately. */
	reconnect(): void {
		if (this.#connection === undefined) return this.connect();
		this.#connection.abandon(4000, RECONNECTING);
		if (this.#state === "waiting") this.connect();
	}

	/**
	 * Like {@link reconnect}, but also resets the backoff and the choice of transport. Use it when the server's reason
	 * for rejecting earlier attempts no longer applies.
	 */
	restart(): void {
		this.#attempt = 0;
		this.#transport = new TransportChoice();
		this.reconnect();
	}

	/**
	 * Monitors the connection closely, for devices that accumulate samples while offline. Returns a function that stops
	 * monitoring.
	 *
	 * A silent connection is reported within 2.5 s ({@link onSilence}) and replaced after 6 s. The delay between
	 * connection attempts is at most 3 s instead of 15 s. This costs one heartbeat per second while the server sends
	 * nothing else.
	 */
	watch(): () => void {
		const watcher = Symbol();
		this.#watchers.add(watcher);
		if (this.#state === "open") this.#silence.start();
		else if (this.#state === "waiting") this.connect();
		return () => {
			this.#watchers.delete(watcher);
			if (this.#watchers.size > 0) return;
			// Drop a connection that is currently silent: without monitoring, its failure would take a long time to detect.
			if (this.isSilent) this.#connection?.abandon(4000, "silence");
			this.#silence.stop();
		};
	}

	/** Closes the connection permanently, after the frames already sent. Resolves when it is closed. */
	async close(): Promise<void> {
		if (this.#closing) return this.#closing.promise;
		this.clock.clearTimeout(this.#retry);
		const connection = this.#connection;
		if (!connection) {
			this.#end({ code: 1000, reason: "client closes" });
			return;
		}
		const closed = withResolvers<void>();
		this.#closing = closed;
		connection.close();
		const timeout = this.clock.setTimeout(
			() => connection.abandon(1000, "client closes"),
			CLIENT_LIMITS.closeTimeoutMs,
		);
		await closed.promise;
		this.clock.clearTimeout(timeout);
	}

	/**
	 * Creates a channel for a topic. Nothing is sent until its `join()` is called.
	 *
	 * @param params join parameters, or a function that returns them for each join.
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

	/** Calls `callback` on each state change. Returns an unsubscribe function. */
	onState(callback: (state: SocketState, detail: SocketStateDetail) => void): () => void {
		return this.#states.add(callback);
	}

	/** Calls `callback` on each change of {@link isSilent}. Returns an unsubscribe function. */
	onSilence(callback: (isSilent: boolean) => void): () => void {
		// Read `isSilent` for each callback, because an earlier callback may have replaced the connection.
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
		this.#silence.messageReceived();
		if (message.topic === "phoenix") {
			this.#heartbeat.replyReceived(message.ref);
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
		// The duration of a failed attempt counts towards the delay.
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
