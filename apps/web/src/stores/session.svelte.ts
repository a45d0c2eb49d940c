import { SensoctoSocket, type SocketState, ViewerSession } from "@sensocto/client";
import { accessToken } from "../api/access-token.ts";
import { ApiError } from "../api/api-error.ts";
import { isLiveLinkPage } from "../api/live-link-page.ts";
import { localTime, playgroundClock } from "./clock/local-time.ts";
import { ServerClock } from "./clock/server-clock.ts";
import { PlaygroundSocket } from "./playground/playground-socket.ts";
import { randomId } from "./random-id.ts";
import { AckSender } from "./streams/ack-sender.ts";

/** Delay before a lost connection is reported to the user, in ms. Shorter outages are not shown. */
const ANNOUNCE_AFTER_MS = 1000;

/** The tab's connection to the server: socket, viewer channel and server clock. */
class Session {
	readonly socket: SensoctoSocket;
	readonly viewer: ViewerSession<"binary">;
	readonly #serverClock = new ServerClock(localTime);
	#state = $state<SocketState>("connecting");
	#announced = $state(false);
	#delayMs = 0;
	#refusal = $state.raw<string | undefined>(undefined);
	#announcement: ReturnType<typeof setTimeout> | undefined;
	readonly #acks = new AckSender({
		now: localTime,
		afterPaint: (callback) => requestAnimationFrame(callback),
		setTimeout: (callback, ms) => setTimeout(callback, ms),
		send: (seq, paintLagMs, heldMs) => this.viewer.ack(seq, paintLagMs, heldMs),
	});

	constructor() {
		const token = isLiveLinkPage ? null : accessToken();
		this.socket = new SensoctoSocket(location.origin, {
			...(token !== null && { params: { token } }),
			...(playgroundClock && { WebSocket: PlaygroundSocket }),
		});
		this.viewer = new ViewerSession(this.socket, {
			viewId: randomId(),
			encoding: "binary",
			directory: "changes",
		});
	}

	/** Connection state. An unresponsive connection counts as waiting. */
	get state(): SocketState {
		return this.#state;
	}

	/** Whether the connection has been lost long enough to report it. */
	get announced(): boolean {
		return this.#announced;
	}

	/** The error message if the server rejects this viewer; otherwise undefined. */
	get refusal(): string | undefined {
		return this.#refusal;
	}

	/** Returns the current server time in epoch ms. */
	serverNow(): number {
		return this.#serverClock.now();
	}

	/** See {@link ServerClock.calendarNow}. */
	calendarNow(): number {
		return this.#serverClock.calendarNow();
	}

	/** Whether {@link serverNow} is based on a timestamp from the server. */
	get hasServerTime(): boolean {
		return this.#serverClock.isKnown;
	}

	/** Takes a server time that has just arrived on another channel. */
	observeTime(serverMs: number): void {
		this.#serverClock.observe(serverMs);
	}

	/** Keeps {@link serverNow} from jumping when the connection returns, until the returned function is called. */
	holdClock(): () => void {
		return this.#serverClock.hold();
	}

	/** See {@link ServerClock.correctionMs}. */
	get clockCorrectionMs(): number | undefined {
		return this.#serverClock.correctionMs;
	}

	/** Delay of the newest frame, in ms. On a slow connection, all frames are delayed. */
	get delayMs(): number {
		return this.#delayMs;
	}

	/** Connects and joins. Returns a function that disconnects. */
	start(): () => void {
		const disconnect = this.connect();
		this.#open();
		return disconnect;
	}

	/** Connects without joining the viewer channel. Returns a function that disconnects. */
	connect(): () => void {
		const wakeUp = (): void => {
			if (document.visibilityState === "visible") this.#check();
		};
		const ending = new AbortController();
		document.addEventListener("visibilitychange", wakeUp, ending);
		for (const event of ["online", "offline"]) addEventListener(event, () => this.#check(), ending);
		const stops = [
			() => ending.abort(),
			this.socket.onState((state) => this.#enter(state)),
			this.socket.onSilence((isSilent) => {
				this.#enter(isSilent ? "waiting" : this.socket.state);
				if (isSilent) this.#announced = true;
			}),
			this.viewer.onBatch((batch) => this.#stamp(batch.seq, batch.serverTime)),
		];
		this.socket.connect();
		return () => {
			for (const stop of stops) stop();
			void this.socket.close();
		};
	}

	/** Checks the connection, which a phone can lose unnoticed when it sleeps or changes networks. */
	#check(): void {
		if (this.#state === "waiting" || this.#announced) this.socket.reconnect();
		else this.socket.check();
	}

	/** Reconnects immediately instead of waiting for the next attempt. */
	retry(): void {
		if (this.#state !== "open") this.socket.reconnect();
		if (this.#refusal !== undefined) this.#open();
	}

	/** Restarts the connection after sign-in. Attempts that were rejected before sign-in do not count as an outage. */
	renew(): void {
		this.socket.restart();
		this.#endOutage();
		this.#open();
	}

	#open(): void {
		this.viewer.open().then(
			(reply) => {
				this.#refusal = undefined;
				this.#serverClock.observe(reply.server_time);
			},
			(error: unknown) => {
				this.#refusal = ApiError.from(error).message;
			},
		);
	}

	#enter(state: SocketState): void {
		this.#state = state;
		if (state === "open") this.#endOutage();
		else if (state !== "connecting") {
			this.#announcement ??= setTimeout(() => {
				this.#announced = true;
			}, ANNOUNCE_AFTER_MS);
		}
	}

	#endOutage(): void {
		clearTimeout(this.#announcement);
		this.#announcement = undefined;
		this.#announced = false;
	}

	#stamp(seq: number | undefined, serverTime: number | undefined): void {
		if (serverTime !== undefined) {
			this.#serverClock.observe(serverTime);
			this.#delayMs = Math.max(0, this.#serverClock.now() - serverTime);
		}
		if (seq !== undefined) this.#acks.arrived(seq);
	}
}

export const session = new Session();
