import type { Link, LinkListener } from "@sensocto/peer";
import { CHUNK_BYTES, type LinkOrigin, linkMessageBody, MESSAGE, u32 } from "./endpoint-messages.ts";

/** Maximum number of chunks in flight. One is written to the network while the next is being transferred. */
const MAX_CHUNKS_IN_FLIGHT = 2;

/**
 * The server's side of a link. The connection itself lives in the endpoint process.
 *
 * Writes made while chunks are in flight are coalesced, so many small messages cost no more than a few large ones.
 */
export class ProcessLink implements Link {
	readonly peer: string;
	readonly isOutgoing: boolean;
	readonly #number: number;
	readonly #send: (type: number, ...body: Uint8Array[]) => void;
	#listener: LinkListener | undefined;
	#queue: Uint8Array[] = [];
	/** Index of the first unsent buffer in the queue. */
	#next = 0;
	#chunksInFlight = 0;
	#waiting = 0;
	#isClosed = false;
	readonly #waiters = new Set<{ readonly bytes: number; readonly resolve: () => void }>();

	constructor(
		number: number,
		{ peer }: LinkOrigin,
		isOutgoing: boolean,
		send: (type: number, ...body: Uint8Array[]) => void,
	) {
		this.#number = number;
		this.peer = peer;
		this.isOutgoing = isOutgoing;
		this.#send = send;
	}

	get waiting(): number {
		return this.#waiting;
	}

	listen(listener: LinkListener): void {
		this.#listener = listener;
	}

	write(bytes: Uint8Array): void {
		if (this.#isClosed) return;
		this.#queue.push(bytes);
		this.#waiting += bytes.length;
		this.#flush();
	}

	below(bytes: number): Promise<void> {
		if (this.#isClosed || this.#waiting < bytes) return Promise.resolve();
		return new Promise((resolve) => {
			this.#waiters.add({ bytes, resolve });
		});
	}

	close(reason: string): void {
		if (this.#isClosed) return;
		this.#send(MESSAGE.closed, ...linkMessageBody(this.#number, Buffer.from(reason)));
		this.closed(reason);
	}

	/** Handles bytes from the peer. */
	received(bytes: Buffer): void {
		if (this.#isClosed) return;
		const taken = () => {
			if (!this.#isClosed) this.#send(MESSAGE.taken, ...linkMessageBody(this.#number, u32(bytes.length)));
		};
		const pending = this.#listener?.received(bytes);
		if (pending === undefined) taken();
		// Close the link if the listener fails to process the data.
		else pending.then(taken, () => this.close("failed"));
	}

	/** Records that a chunk was written to the network. */
	taken(bytes: number): void {
		this.#chunksInFlight--;
		this.#waiting -= bytes;
		this.#flush();
		for (const waiter of this.#waiters) {
			if (this.#waiting >= waiter.bytes) continue;
			this.#waiters.delete(waiter);
			waiter.resolve();
		}
	}

	/** Handles the end of the connection. */
	closed(reason: string): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#queue = [];
		for (const { resolve } of this.#waiters) resolve();
		this.#waiters.clear();
		this.#listener?.closed(reason);
	}

	#flush(): void {
		while (this.#chunksInFlight < MAX_CHUNKS_IN_FLIGHT && this.#next < this.#queue.length) {
			this.#chunksInFlight++;
			this.#send(MESSAGE.data, ...linkMessageBody(this.#number, ...this.#takeChunk()));
		}
	}

	/** Dequeues the buffers that make up the next chunk. */
	#takeChunk(): Uint8Array[] {
		const parts: Uint8Array[] = [];
		let room = CHUNK_BYTES;
		for (let part = this.#queue[this.#next]; part !== undefined && room > 0; part = this.#queue[this.#next]) {
			if (part.length > room) {
				parts.push(part.subarray(0, room));
				this.#queue[this.#next] = part.subarray(room);
				room = 0;
			} else {
				parts.push(part);
				room -= part.length;
				this.#next++;
			}
		}
		if (this.#next === this.#queue.length) {
			this.#queue = [];
			this.#next = 0;
		}
		return parts;
	}
}
