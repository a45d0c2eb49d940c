import type { Clock } from "@sensocto/supervision";
import type { Conn } from "./conn.ts";

/** Approximate size of a poll's response without its messages, headers included. */
const RESPONSE_BYTES = 1_000;

/** Time that a poll waits for a message, in ms. Well below the client's timeout of 20 s. */
const WAIT_MS = 10_000;

/** Time without a poll after which the connection is closed, in ms. */
const ABSENT_MS = 15_000;

/** Responds to a poll with messages, an empty list (the client polls again), or null if the connection has closed. */
export type PollResponder = (messages: readonly string[] | null) => void;

/**
 * Carries one connection over long polling. Outgoing messages are queued until the client polls.
 *
 * Invariant: at most one poll is pending. A later poll replaces it.
 */
export class LongPollConn implements Conn {
	readonly carriesBinary = false;
	sentBytes = 0;
	readonly #clock: Clock;
	readonly #closed: (code: number) => void;
	#queue: string[] = [];
	#bytes = 0;
	#poll: PollResponder | null = null;
	#timer: unknown;
	#isFlushing = false;
	#isClosed = false;
	/** Callbacks to run when the client has fetched the queued messages. */
	#drained: (() => void)[] = [];
	#paused = false;

	constructor(clock: Clock, closed: (code: number) => void) {
		this.#clock = clock;
		this.#closed = closed;
		this.#waitForPoll();
	}

	get bufferedBytes(): number {
		return this.#bytes;
	}

	/** Resolves when the client may send more: immediately, or after it has fetched its replies if reading is paused. */
	get ready(): Promise<void> {
		return this.#paused ? new Promise((resolve) => this.#drained.push(resolve)) : Promise.resolve();
	}

	/** Handles a poll. */
	poll(answer: PollResponder): void {
		this.#answer([]);
		this.#clock.clearTimeout(this.#timer);
		if (this.#isClosed) return answer(null);
		this.#poll = answer;
		this.#timer = this.#clock.setTimeout(() => this.#answer([]), WAIT_MS);
		if (this.#queue.length > 0) this.#flush();
	}

	/** Handles an aborted poll. Further messages are queued for the next one. */
	left(answer: PollResponder): void {
		if (this.#poll !== answer) return;
		this.#poll = null;
		this.#waitForPoll();
	}

	sendText(text: string): void {
		if (this.#isClosed) return;
		// A response carries each message as a JSON string.
		this.sentBytes +=
			Buffer.byteLength(JSON.stringify(text)) + (this.#queue.length === 0 ? RESPONSE_BYTES : 1);
		this.#queue.push(text);
		this.#bytes += Buffer.byteLength(text);
		if (this.#isFlushing || this.#poll === null) return;
		// Batch the messages of one event loop turn into one response.
		this.#isFlushing = true;
		setImmediate(() => {
			this.#isFlushing = false;
			this.#flush();
		});
	}

	push(head: string, body: Buffer, tail: string): void {
		this.sendText(`${head}${body.toString()}${tail}`);
	}

	pushBinary(): void {
		throw new Error("long polling does not support binary frames");
	}

	close(code: number): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#clock.clearTimeout(this.#timer);
		this.#answer(null);
		this.#resume();
		this.#closed(code);
	}

	terminate(): void {
		this.close(1006);
	}

	ping(): void {} // This transport does not measure the round-trip time.

	pauseUntilDrained(): void {
		this.#paused = true;
	}

	#flush(): void {
		if (this.#poll === null || this.#queue.length === 0) return;
		const messages = this.#queue;
		this.#queue = [];
		this.#bytes = 0;
		this.#answer(messages);
		this.#resume();
	}

	#answer(messages: readonly string[] | null): void {
		const poll = this.#poll;
		if (poll === null) return;
		this.#poll = null;
		if (messages !== null) this.#waitForPoll();
		poll(messages);
	}

	#resume(): void {
		this.#paused = false;
		for (const resolve of this.#drained.splice(0)) resolve();
	}

	#waitForPoll(): void {
		this.#clock.clearTimeout(this.#timer);
		this.#timer = this.#clock.setTimeout(() => this.close(1006), ABSENT_MS);
	}
}
