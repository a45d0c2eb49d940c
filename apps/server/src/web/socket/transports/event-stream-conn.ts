import type { ServerResponse } from "node:http";
import type { Clock } from "@sensocto/supervision";
import { chunkBytes, endStream, serverSentEvent } from "../../http/streaming-response.ts";
import type { Conn } from "./conn.ts";
import { RoundTrips } from "./round-trips.ts";
import { writeIfFull } from "./write-together.ts";

/** The body that a client posts in response to a ping. */
const PONG = "pong";

/**
 * Carries one connection over server-sent events, for browsers that refuse WebSockets. The client sends its frames in
 * POST requests.
 *
 * | event | data |
 * |---|---|
 * | `session` | the session id with which the client posts its frames |
 * | none | a text frame |
 * | `binary` | a binary frame in base64 |
 * | `ping` | ignored; the client posts `pong` |
 * | `end` | the close code and reason |
 *
 * Invariant: `closed` is called exactly once, however the connection ends.
 */
export class EventStreamConn implements Conn {
	readonly carriesBinary = true;
	sentBytes = 0;
	readonly #response: ServerResponse;
	readonly #clock: Clock;
	readonly #closed: () => void;
	readonly #roundTrips: RoundTrips;
	#isClosed = false;
	/** Resolves once the send buffer has drained. Undefined while reading is not paused. */
	#drained: Promise<void> | undefined;

	/** @param response a response whose headers have been written. */
	constructor(response: ServerResponse, clock: Clock, closed: () => void) {
		this.#response = response;
		this.#clock = clock;
		this.#closed = closed;
		this.#roundTrips = new RoundTrips(clock, () => this.#send("ping", "1"));
		response.on("close", () => this.#markClosed());
	}

	get isClosed(): boolean {
		return this.#isClosed;
	}

	get bufferedBytes(): number {
		return this.#response.writableLength;
	}

	/** Resolves when reading from the client may resume. Undefined if it is not paused. */
	get drained(): Promise<void> | undefined {
		return this.#drained;
	}

	/** Sends the session id. This must be the first event. */
	begin(session: string): void {
		this.#send("session", session);
	}

	/** Handles a posted line if it is a pong rather than a frame. Returns whether it was. */
	handlePong(posted: Buffer): boolean {
		if (posted.length !== PONG.length || posted.toString() !== PONG) return false;
		this.#roundTrips.answered();
		return true;
	}

	sendText(text: string): void {
		if (!this.#isClosed) this.#write(serverSentEvent(text));
	}

	push(head: string, body: Buffer, tail: string): void {
		if (this.#isClosed) return;
		this.#write(`data: ${head}`);
		this.#write(body);
		this.#write(`${tail}\n\n`);
		// Node corks an HTTP response until the next tick.
		if (this.#response.socket !== null) writeIfFull(this.#response.socket);
	}

	pushBinary(head: Uint8Array, body: Buffer): void {
		this.#send("binary", Buffer.concat([head, body]).toString("base64"));
	}

	close(code: number, reason: string): void {
		if (this.#isClosed) return;
		this.#send("end", JSON.stringify({ code, reason }));
		endStream(this.#response, this.#clock);
		this.#markClosed();
	}

	terminate(): void {
		this.#response.destroy();
		this.#markClosed();
	}

	ping(done: (rttMs: number) => void): void {
		if (!this.#isClosed) this.#roundTrips.measure(done);
	}

	pauseUntilDrained(): void {
		if (this.#isClosed) return;
		this.#drained ??= new Promise((resolve) => {
			const resume = (): void => {
				this.#drained = undefined;
				resolve();
			};
			this.#response.once("drain", resume).once("close", resume);
		});
	}

	#send(event: string, data: string): void {
		if (!this.#isClosed) this.#write(serverSentEvent(data, event));
	}

	#write(chunk: string | Buffer): void {
		this.sentBytes += chunkBytes(chunk);
		this.#response.write(chunk);
	}

	#markClosed(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#closed();
	}
}
