import { readSync } from "node:fs";
import type { Socket } from "node:net";
import type { Clock, Release, Scope } from "@sensocto/supervision";
import { SHARED_BUFFER } from "./shared-reads.ts";

/** A socket's rate is measured over at least this many ordinary reads, and at least this many ms. */
const MEASURED_READS = 4;
const MEASURED_MS = 250;

/** Deferring pays only if one read replaces at least this many. */
const MIN_READS = 1.5;

/** A socket that receives more bytes per interval is not deferred. A full receive buffer would slow its sender. */
const MAX_BYTES = 16_384;

/** Ordinary reads resume after this many ms, because the estimate of a clock offset needs true arrival times every 10 s. */
const MAX_DEFERRED_MS = 9_000;

/** Interval in ms between checks that a deferred socket may still wait. */
const CHECK_MS = 400;

/** A flush within this many ms of a read counts as its result. */
const ALIGNED_MS = 2;

/** The receiver of a socket's bytes. */
export interface ByteSink {
	/** How long its bytes may wait before they are read, in ms. */
	readonly maxReadDelayMs: number;
	/** Processes the first `count` bytes of a buffer that is valid only during the call. */
	read(buffer: Buffer, count: number): void;
}

/** The part of a TCP handle that this module uses. */
interface Handle {
	readonly fd: number;
	readStart(): number;
	readStop(): number;
}

/** The sockets that are read at one interval. */
interface Group {
	readonly sockets: Set<DeferredSocket>;
	readAt: number;
	cancel: Release;
}

/**
 * Reads the sockets of busy devices once per delivery window, instead of once per frame. A sample waits for its window
 * anyway, so it can wait in the kernel's receive buffer.
 *
 * Invariants:
 * 1. A socket is read either by the event loop or by one group, so its bytes stay in order.
 * 2. Only data is handled here. The end of the stream and errors are left to the event loop.
 * 3. A group is read at least once per interval, and immediately before the flush of the window of the same length.
 */
export class DeferredReads {
	readonly clock: Clock;
	readonly #scope: Scope;
	readonly #groups = new Map<number, Group>();
	#isOpen = true;

	constructor(scope: Scope) {
		this.#scope = scope;
		this.clock = scope.clock;
		scope.defer(() => {
			this.#isOpen = false;
			for (const { sockets } of this.#groups.values()) for (const socket of sockets) socket.resume();
		});
	}

	/** Number of sockets that are deferred now. */
	get size(): number {
		return [...this.#groups.values()].reduce((sum, { sockets }) => sum + sockets.size, 0);
	}

	/** Reads the sockets that wait for a window, unless they have just been read. Call this before flushing it. */
	beforeFlush(windowMs: number): void {
		const group = this.#groups.get(windowMs);
		if (group === undefined) return;
		const elapsedMs = this.clock.monotonic() - group.readAt;
		if (elapsedMs > windowMs / 2) this.#read(group, windowMs);
		// Other samples have shifted the window. The next read follows it, so that no sample waits for both.
		else if (elapsedMs > ALIGNED_MS) this.#schedule(group, windowMs);
	}

	/** Returns the set of sockets that are read at an interval, or undefined after the scope has closed. */
	socketsAt(intervalMs: number): Set<DeferredSocket> | undefined {
		if (!this.#isOpen) return undefined;
		let group = this.#groups.get(intervalMs);
		if (group === undefined) {
			group = { sockets: new Set(), readAt: Number.NEGATIVE_INFINITY, cancel: () => {} };
			this.#groups.set(intervalMs, group);
			this.#schedule(group, intervalMs);
		}
		return group.sockets;
	}

	#schedule(group: Group, intervalMs: number): void {
		group.cancel();
		group.cancel = this.#scope.after(intervalMs, () => this.#read(group, intervalMs));
	}

	#read(group: Group, intervalMs: number): void {
		if (group.sockets.size === 0) {
			group.cancel();
			this.#groups.delete(intervalMs);
			return;
		}
		this.#schedule(group, intervalMs);
		const now = this.clock.monotonic();
		for (const socket of group.sockets) socket.readWaiting(intervalMs, now);
		group.readAt = this.clock.monotonic();
	}
}

/** Switches one socket between ordinary and deferred reads. The socket must read into the shared buffer. */
export class DeferredSocket {
	readonly #reads: DeferredReads;
	readonly #socket: Socket;
	readonly #sink: ByteSink;
	#group: Set<DeferredSocket> | undefined;
	/** Monotonic time in ms at which the measurement or the deferral began. */
	#since: number;
	#count = 0;
	#bytes = 0;

	constructor(reads: DeferredReads, socket: Socket, sink: ByteSink) {
		this.#reads = reads;
		this.#socket = socket;
		this.#sink = sink;
		this.#since = reads.clock.monotonic();
	}

	/** Counts an ordinary read, and defers the socket if it is busy and may wait. Hot path. */
	observe(bytes: number): void {
		this.#bytes += bytes;
		if (++this.#count % MEASURED_READS !== 0) return;
		const elapsedMs = this.#reads.clock.monotonic() - this.#since;
		if (elapsedMs < MEASURED_MS) return;
		const intervalMs = this.#sink.maxReadDelayMs;
		const intervals = elapsedMs / intervalMs;
		const isBusy = this.#count >= MIN_READS * intervals && this.#bytes <= MAX_BYTES * intervals;
		this.#restart();
		if (!isBusy || this.#socket.isPaused() || !isHandle(this.#handle)) return;
		this.#group = this.#reads.socketsAt(intervalMs)?.add(this);
		if (this.#group !== undefined) this.#handle.readStop();
	}

	/** Returns to ordinary reads. Call this before pausing or closing the socket, and before writing to it. */
	resume(): void {
		if (this.#group === undefined) return;
		this.#group.delete(this);
		this.#group = undefined;
		this.#restart();
		if (!this.#socket.destroyed) this.#handle.readStart();
	}

	/** Reads the bytes that have arrived, and resumes ordinary reads unless the socket still qualifies. */
	readWaiting(intervalMs: number, now: number): void {
		const count = this.#receive();
		if (count > 0) this.#sink.read(SHARED_BUFFER, count);
		const isBusy = count > 0 && count <= 2 * MAX_BYTES;
		if (!isBusy || now - this.#since > MAX_DEFERRED_MS) return this.resume();
		if (++this.#count * intervalMs < CHECK_MS) return;
		this.#count = 0;
		if (this.#sink.maxReadDelayMs !== intervalMs) this.resume();
	}

	/** Returns 0 if nothing has arrived, at the end of the stream and after an error. */
	#receive(): number {
		// The descriptor of a destroyed socket may already belong to another one.
		if (this.#socket.destroyed) return 0;
		try {
			return readSync(this.#handle.fd, SHARED_BUFFER, 0, SHARED_BUFFER.length, null);
		} catch {
			return 0;
		}
	}

	#restart(): void {
		this.#since = this.#reads.clock.monotonic();
		this.#count = 0;
		this.#bytes = 0;
	}

	get #handle(): Handle {
		return (this.#socket as Socket & { _handle: Handle })._handle;
	}
}

/** Returns whether Node's internals are as expected. */
function isHandle(handle: Handle | null): boolean {
	return typeof handle?.readStop === "function" && typeof handle.readStart === "function" && handle.fd >= 0;
}
