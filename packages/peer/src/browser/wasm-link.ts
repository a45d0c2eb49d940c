import type { Connection, Stream } from "@sensocto/iroh-wasm";
import type { Link, LinkListener, OpenLink } from "../network/link.ts";

/** A link on a connection of the WebAssembly endpoint. It frees the connection and the stream when it ends. */
export class WasmLink implements Link {
	readonly peer: string;
	readonly isOutgoing: boolean;
	waiting = 0;
	readonly #connection: Connection;
	readonly #stream: Stream;
	#listener: LinkListener | undefined;
	#writing: Promise<void> = Promise.resolve();
	#isClosed = false;

	constructor(connection: Connection, stream: Stream, isOutgoing: boolean) {
		this.peer = connection.peer;
		this.isOutgoing = isOutgoing;
		this.#connection = connection;
		this.#stream = stream;
	}

	/** Reads until either side closes the link. */
	async run(open: OpenLink): Promise<void> {
		try {
			this.#listener = open(this);
			for (;;) {
				const bytes = await this.#stream.read();
				if (bytes === undefined || this.#isClosed) break;
				await this.#listener.received(bytes);
			}
			this.close("ended by the peer");
		} catch (error) {
			this.#fail(error as Error);
		}
		await this.#writing;
		this.#stream.free();
		this.#connection.free();
	}

	write(bytes: Uint8Array): void {
		if (this.#isClosed) return;
		this.waiting += bytes.length;
		this.#writing = this.#writing.then(async () => {
			await this.#stream.write(bytes).catch((error: Error) => this.#fail(error));
			this.waiting -= bytes.length;
		});
	}

	async below(bytes: number): Promise<void> {
		if (this.waiting >= bytes) await this.#writing;
	}

	close(reason: string): void {
		if (this.#isClosed) return;
		this.#isClosed = true;
		this.#connection.close(reason);
		this.#listener?.closed(reason);
	}

	/** A peer reports a refusal as its reason for closing the connection. */
	#fail(error: Error): void {
		this.close(this.#connection.closeReason ?? error.message);
	}
}
