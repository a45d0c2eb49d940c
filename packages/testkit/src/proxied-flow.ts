import type { Socket } from "node:net";
import type { FlowFaults } from "./fault-plan.ts";
import type { SeededRng } from "./seeded-rng.ts";

/** Buffer limit in bytes. Above it, the proxy stops reading from the sender. */
const QUEUE_BYTES = 262_144;

/** A flow's interface to its connection. */
export interface FlowEnds {
	/** Resets both sides. */
	reset(): void;
}

interface QueuedChunk {
	readonly bytes: Buffer;
	readonly dueAt: number;
}

/**
 * Forwards bytes from one socket to another and injects faults.
 *
 * Invariants:
 * 1. Without drops and duplicates, the received data is a prefix of the sent data.
 * 2. At most {@link QUEUE_BYTES} plus one chunk are buffered. A slow receiver applies backpressure to the sender.
 */
export class ProxiedFlow {
	readonly #from: Socket;
	readonly #to: Socket;
	readonly #faults: FlowFaults;
	readonly #rng: SeededRng;
	readonly #ends: FlowEnds;
	readonly #queue: QueuedChunk[] = [];
	#queuedBytes = 0;
	#taken = 0;
	#carried = 0;
	#hasEnded = false;
	#isSilent = false;
	#isBlocked = false;
	#isHeld = false;
	#freeAt = 0;
	#timer: NodeJS.Timeout | undefined;

	constructor(from: Socket, to: Socket, faults: FlowFaults, rng: SeededRng, ends: FlowEnds) {
		this.#from = from;
		this.#to = to;
		this.#faults = faults;
		this.#rng = rng;
		this.#ends = ends;
		from.on("data", (chunk: Buffer) => this.#receive(chunk));
		from.on("end", () => {
			this.#hasEnded = true;
			this.#pump();
		});
		to.on("drain", () => {
			this.#isBlocked = false;
			this.#pump();
		});
	}

	/** Number of bytes read from the sender. */
	get bytesRead(): number {
		return this.#taken;
	}

	/** Number of bytes forwarded to the receiver. */
	get bytesForwarded(): number {
		return this.#carried;
	}

	/** Pauses forwarding until {@link release}, which applies backpressure to the sender. */
	hold(): void {
		this.#isHeld = true;
		this.#from.pause();
	}

	release(): void {
		if (!this.#isHeld) return;
		this.#isHeld = false;
		this.#from.resume();
		this.#pump();
	}

	/** Cancels the timer and discards the buffer. The connection is responsible for closing the sockets. */
	stop(): void {
		clearTimeout(this.#timer);
		this.#queue.length = 0;
		this.#isSilent = true;
	}

	#receive(chunk: Buffer): void {
		this.#taken += chunk.length;
		const { delayMs = 0, dropChance = 0, duplicateChance = 0, jitterMs = 0, silentAtText } = this.#faults;
		if (silentAtText !== undefined && chunk.includes(silentAtText)) this.#reachedLimit();
		if (this.#isSilent || (dropChance > 0 && this.#rng.chance(dropChance))) return;
		const jitter = jitterMs > 0 ? this.#rng.next() * jitterMs : 0;
		const earliest = this.#queue.at(-1)?.dueAt ?? 0;
		const held = { bytes: chunk, dueAt: Math.max(earliest, performance.now() + delayMs + jitter) };
		const copies = duplicateChance > 0 && this.#rng.chance(duplicateChance) ? 2 : 1;
		for (let copy = 0; copy < copies; copy++) this.#queue.push(held);
		this.#queuedBytes += chunk.length * copies;
		if (this.#queuedBytes > QUEUE_BYTES) this.#from.pause();
		this.#pump();
	}

	#pump(): void {
		clearTimeout(this.#timer);
		while (!this.#isHeld && !this.#isBlocked && !this.#isSilent) {
			const head = this.#queue[0];
			if (head === undefined) {
				if (this.#hasEnded) this.#to.end();
				return;
			}
			const wait = Math.max(head.dueAt, this.#freeAt) - performance.now();
			if (wait > 0) {
				this.#timer = setTimeout(() => this.#pump(), Math.ceil(wait));
				return;
			}
			this.#forward(head);
			if (this.#faults.pieceBytes !== undefined) {
				this.#timer = setTimeout(() => this.#pump(), 0);
				return;
			}
		}
	}

	#forward(head: QueuedChunk): void {
		const { bytesPerSecond, pieceBytes = Number.POSITIVE_INFINITY } = this.#faults;
		// A throttled flow sends in steps of about 50 ms.
		const step = bytesPerSecond === undefined ? Number.POSITIVE_INFINITY : Math.ceil(bytesPerSecond / 20);
		const size = Math.min(head.bytes.length, pieceBytes, step, this.#bytesUntilFault());
		if (size > 0) this.#isBlocked = !this.#to.write(head.bytes.subarray(0, size));
		this.#carried += size;
		this.#queuedBytes -= size;
		if (bytesPerSecond !== undefined) this.#freeAt = performance.now() + (size * 1_000) / bytesPerSecond;
		if (size === head.bytes.length) this.#queue.shift();
		else this.#queue[0] = { bytes: head.bytes.subarray(size), dueAt: head.dueAt };
		if (this.#bytesUntilFault() === 0) this.#reachedLimit();
		else if (this.#queuedBytes <= QUEUE_BYTES / 2 && !this.#isHeld) this.#from.resume();
	}

	/** Returns the number of bytes until the next fault that is triggered by a byte count. */
	#bytesUntilFault(): number {
		const { cutAfterBytes, resetAfterBytes, silentAfterBytes } = this.#faults;
		const limits = [cutAfterBytes, resetAfterBytes, silentAfterBytes].filter((each) => each !== undefined);
		return Math.min(...limits) - this.#carried;
	}

	#reachedLimit(): void {
		const { cutAfterBytes, resetAfterBytes } = this.#faults;
		this.stop();
		if (resetAfterBytes === this.#carried) this.#ends.reset();
		else if (cutAfterBytes === this.#carried) this.#to.end();
		this.#from.resume(); // Discard any further input.
	}
}
