import { ConnectionHandler } from "./connection-handler.ts";
import { CHUNK_BYTES, MESSAGE, type PeerPath, u32, WINDOW_BYTES } from "./endpoint-messages.ts";

/** One connection and its stream inside the endpoint process. Forwards bytes with flow control. */
export class EndpointLink extends ConnectionHandler {
	readonly #outgoing: Buffer[] = [];
	#isWriting = false;
	/** Bytes sent to the server that it has not acknowledged yet. */
	#unacknowledged = 0;
	#continue: (() => void) | undefined;

	/** The network path in use, if any. */
	get path(): PeerPath | undefined {
		const path = this.connection.paths().find(({ isSelected }) => isSelected);
		if (path === undefined) return undefined;
		const { isRelay, remoteAddr: address, rttMs } = path;
		return { peer: this.connection.remoteId().toString(), address, isRelay, rttMs };
	}

	/** Reads until either side closes the link. */
	async run(): Promise<void> {
		this.emitOpened();
		let reason = "ended by the peer";
		try {
			for (;;) {
				const bytes = await this.stream.recv.read(CHUNK_BYTES);
				if (bytes.length === 0) break;
				this.emit(MESSAGE.data, Buffer.from(bytes));
				this.#unacknowledged += bytes.length;
				if (this.#unacknowledged >= WINDOW_BYTES)
					await new Promise<void>((resolve) => {
						this.#continue = resolve;
					});
			}
		} catch (error) {
			reason = this.connection.closeReason() ?? (error as Error).message;
		}
		this.connection.close(0n, []);
		this.emit(MESSAGE.closed, Buffer.from(reason));
	}

	write(bytes: Buffer): void {
		this.#outgoing.push(bytes);
		if (!this.#isWriting) void this.#flush();
	}

	/** Records that the server has acknowledged more bytes. */
	taken(bytes: number): void {
		this.#unacknowledged -= bytes;
		if (this.#unacknowledged < WINDOW_BYTES) this.#continue?.();
	}

	close(reason: string): void {
		// Closing the connection aborts a pending read, which ends `run`.
		this.connection.close(0n, toArray(Buffer.from(reason)));
		this.#continue?.();
	}

	async #flush(): Promise<void> {
		this.#isWriting = true;
		try {
			for (let bytes = this.#outgoing.shift(); bytes !== undefined; bytes = this.#outgoing.shift()) {
				await this.stream.send.writeAll(toArray(bytes));
				this.emit(MESSAGE.taken, u32(bytes.length));
			}
		} catch {
			this.connection.close(0n, []); // `run` detects the close and reports the reason.
		}
		this.#isWriting = false;
	}
}

/** Converts bytes to an array of numbers, which the Iroh binding requires. `Array.from` is ten times slower. */
export function toArray(bytes: Uint8Array): number[] {
	const numbers = new Array<number>(bytes.length);
	for (let at = 0; at < bytes.length; at++) numbers[at] = bytes[at] as number;
	return numbers;
}
