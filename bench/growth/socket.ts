import { once } from "node:events";
import { parseTopic } from "@sensocto/protocol";
import { WebSocket } from "ws";
import type { Body, Caller } from "./caller.ts";

const REPLY_TIMEOUT_MS = 20_000;

/** Returns the name of the operation that joins a kind of channel. */
export const joinOf = (kind: string): string => `join ${kind}`;

/** One person's WebSocket. Its joins and events are operations. */
export class Socket {
	readonly #caller: Caller;
	readonly #socket: WebSocket;
	readonly #replies = new Map<string, (payload: Body) => void>();
	#lastRef = 0;
	#receivedBytes = 0;

	private constructor(caller: Caller, socket: WebSocket) {
		this.#caller = caller;
		this.#socket = socket;
		socket.on("message", (data: Buffer, isBinary) => {
			this.#receivedBytes += data.length;
			if (isBinary) return;
			const [, ref, , event, payload] = JSON.parse(String(data));
			if (event === "phx_reply") this.#replies.get(ref)?.(payload);
		});
	}

	/** Opens a socket, runs `use`, and closes the socket. */
	static async use(caller: Caller, use: (socket: Socket) => Promise<void>): Promise<void> {
		const url = `${caller.target.url.replace("http", "ws")}/socket/websocket`;
		const socket = await caller.run("open a WebSocket", async () => {
			const opened = new WebSocket(`${url}?vsn=2.0.0&token=${encodeURIComponent(caller.token)}`);
			await once(opened, "open");
			return { result: opened, bytes: 0 };
		});
		const closed = once(socket, "close");
		try {
			await use(new Socket(caller, socket));
		} finally {
			await caller.run("close a WebSocket", async () => {
				socket.close();
				return { result: await closed, bytes: 0 };
			});
		}
	}

	join(topic: string, payload: object = {}, variant?: string): Promise<Body> {
		const caller = variant === undefined ? this.#caller : this.#caller.variant(variant);
		return this.#measure(caller, joinOf(parseTopic(topic).kind), [topic, "phx_join", payload]);
	}

	push(topic: string, event: string, payload: object = {}): Promise<Body> {
		return this.#measure(this.#caller, `${parseTopic(topic).kind} ${event}`, [topic, event, payload]);
	}

	/** The result is everything that arrives before the reply to a heartbeat that follows the event. */
	#measure(caller: Caller, operation: string, frame: readonly [string, string, object]): Promise<Body> {
		return caller.run(operation, async () => {
			const before = this.#receivedBytes;
			const { response, status } = await this.#call(...frame);
			if (status !== "ok") throw new Error(`${operation}: ${JSON.stringify(response)}`);
			await this.#call("phoenix", "heartbeat", {});
			return { result: response, bytes: this.#receivedBytes - before };
		});
	}

	#call(topic: string, event: string, payload: object): Promise<Body> {
		const ref = String(++this.#lastRef);
		this.#socket.send(JSON.stringify([topic === "phoenix" ? null : "1", ref, topic, event, payload]));
		return new Promise((resolve, reject) => {
			this.#replies.set(ref, resolve);
			const timeout = AbortSignal.timeout(REPLY_TIMEOUT_MS);
			timeout.onabort = () => reject(new Error(`${topic} did not reply to ${event}`));
		});
	}
}
