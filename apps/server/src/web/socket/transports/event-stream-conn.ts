import type { ServerResponse } from "node:http";
import type { Clock } from "@sensocto/supervision";
import type { Conn } from "./conn.ts";
import { RoundTrips } from "./round-trips.ts";
import { writeIfFull } from "./write-together.ts";

/** How long a client may take to read what was sent before the end, in ms. */
const CLOSING_MS = 2_000;

/** What a client posts in answer to a ping. */
const PONG = "pong";

/**
 * Carries one connection over server-sent events, for browsers that refuse WebSockets; what the client sends comes by
 * requests.
 *
 * | event | data |
 * |---|---|
 * | `session` | the name under which the client posts its frames |
 * | none | a text frame |
 * | `binary` | a binary frame in base64 |
 * | `ping` | nothing of interest; the client posts `pong` |
 * | `end` | code and reason of the end |
 *
 * Invariant: `closed` is called exactly once, however the connection ends.
 */
export class EventStreamConn implements Conn {
	readonly carriesBinary = true;
	readonly #response: ServerResponse;
	readonly #clock: Clock;
	readonly #closed: () => void;
	readonly #roundTrips: RoundTrips;
	#isClosed = false;
	/** Resolves once the client has read what was sent; undefined while it need not wait with sending more. */
	#drained: Promise<void> | undefined;

	/** @param response with its head written. */
	constructor(response: ServerResponse, clock: Clock, closed: () => void) {
		this.#response = response;
		this.#clock = clock;
		this.#closed = closed;
		this.#roundTrips = new RoundTrips(clock, () => this.#send("ping", "1"));
		response.on("close", () => this.#over());
	}

	get isClosed(): boolean {
		return this.#isClosed;
	}

	get bufferedBytes(): number {
		return this.#response.writableLength;
	}

	/** Resolves when the client has read enough to be heard again; undefined when it has already. */
	get drained(): Promise<void> | undefined {
		return this.#drained;
	}

	/** Names the session, first of all. */
	begin(session: string): void {
		this.#send("session", session);
	}

	/** Takes what the client posted when it is no frame but the answer to a ping. */
	takesPong(posted: Buffer): boolean {
		if (posted.length !== PONG.length || posted.toString() !== PONG) return false;
		this.#roundTrips.answered();
		return true;
	}

	sendText(text: string): void {
		if (!this.#isClosed) this.#response.write(`data: ${text}\n\n`);
	}

	push(head: string, body: Buffer, tail: string): void {
		if (this.#isClosed) return;
		this.#response.write(`data: ${head}`);
		this.#response.write(body);
		this.#response.write(`${tail}\n\n`);
		// Node corks an HTTP response until the next tick.
		if (this.#response.socket !== null) writeIfFull(this.#response.socket);
	}

	pushBinary(head: Uint8Array, body: Buffer): void {
		this.#send("binary", Buffer.concat([head, body]).toString("base64"));
	}

	close(code: number, reason: string): void {
		if (this.#isClosed) return;
		this.#send("end", JSON.stringify({ code, reason }));
		this.#response.end();
		const patience = this.#clock.setTimeout(() => this.#response.destroy(), CLOSING_MS);
		this.#response.on("close", () => this.#clock.clearTimeout(patience));
		this.#over();
	}

	terminate(): void {
		this.#response.destroy();
		this.#over();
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
		if (!this.#isClosed) this.#response.write(`event: ${event}\ndata: ${data}\n\n`);
	}

	#over(): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#closed();
	}
}
