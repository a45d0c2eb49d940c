import type { Socket } from "node:net";
import type { Clock } from "@sensocto/supervision";
import type { FastifyReply } from "fastify";
import { pause, pollUntil } from "../../infrastructure/database/poll-until.ts";

/** How long {@link OpenRequests.finish} waits, in ms. */
export interface FinishLimits {
	readonly minMs: number;
	readonly maxMs: number;
}

/** Time that a reload gives a new connection for its TLS handshake and the headers of its first request, in ms. */
export const FIRST_REQUEST_MS = 2_000;

/** Identifies a connection. Its TCP socket and its TLS socket are different objects. */
const peerOf = ({ remoteAddress, remotePort }: Socket): string => `${remoteAddress} ${remotePort}`;

/** Tracks the HTTP requests in progress, so that a reload can let them finish. */
export class OpenRequests {
	readonly #clock: Clock;
	readonly #replies = new Set<FastifyReply>();
	/** The time at which each connection without a request was accepted. */
	readonly #acceptedAt = new Map<string, number>();
	#isFinishing = false;

	constructor(clock: Clock) {
		this.#clock = clock;
	}

	/** Tracks a new connection until its first request. */
	expect(socket: Socket): void {
		const peer = peerOf(socket);
		this.#acceptedAt.set(peer, this.#clock.monotonic());
		socket.once("close", () => this.#acceptedAt.delete(peer));
	}

	/** Records that a connection has sent a request, which may be a WebSocket's handshake. */
	received(socket: Socket): void {
		if (this.#acceptedAt.size > 0) this.#acceptedAt.delete(peerOf(socket));
	}

	/** Waits for the first request of each new connection. A browser's spare connection may never send one. */
	async awaitFirstRequests(): Promise<void> {
		const isOld = (at: number): boolean => this.#clock.monotonic() - at >= FIRST_REQUEST_MS;
		await pollUntil(this.#clock, () => this.#acceptedAt.values().every(isOld), FIRST_REQUEST_MS);
	}

	add(reply: FastifyReply): void {
		this.received(reply.request.raw.socket);
		// A client must not reuse a connection that the server is about to close.
		if (this.#isFinishing) reply.raw.shouldKeepAlive = false;
		// The socket server ends long polls, and their clients reconnect.
		if (reply.request.url.startsWith("/socket/")) return;
		this.#replies.add(reply);
		reply.raw.once("close", () => this.#replies.delete(reply));
	}

	/**
	 * Turns keep-alive off, and waits for the requests that are in progress after `minMs`.
	 *
	 * @returns the number of requests that did not finish in time. A later call does not wait for them again.
	 */
	async finish({ minMs, maxMs }: FinishLimits): Promise<number> {
		this.#isFinishing = true;
		for (const { raw } of this.#replies) raw.shouldKeepAlive = false;
		await pause(this.#clock, minMs);
		const awaited = [...this.#replies];
		const unfinished = () => awaited.filter((reply) => this.#replies.has(reply) && !isEventStream(reply));
		await pollUntil(this.#clock, () => unfinished().length === 0, maxMs - minMs);
		const late = unfinished();
		for (const reply of late) this.#replies.delete(reply);
		return late.length;
	}
}

/** An event stream never finishes. Fastify reports it as sent, because its handler has taken the response over. */
function isEventStream(reply: FastifyReply): boolean {
	return reply.sent && !reply.raw.writableEnded;
}
