import { type FileHandle, open } from "node:fs/promises";
import type { BiStream } from "@number0/iroh";
import { BlobRequest, Collection, HashedBlob, type Source } from "@sensocto/iroh-wasm";
import { loadIroh } from "@sensocto/iroh-wasm/node";
import { requestFrame } from "@sensocto/peer";
import { ConnectionHandler } from "./connection-handler.ts";
import { toArray } from "./endpoint-link.ts";
import { type GrantedFile, MESSAGE } from "./endpoint-messages.ts";

const MAX_REQUEST_BYTES = 4_096;
/** A connection without progress for this long is closed, in ms. */
const IDLE_MS = 30_000;
/** Bytes per read from the disk. */
const READ_BYTES = 262_144;

const inMemory = (bytes: Uint8Array): Source => ({
	length: bytes.length,
	readAt: async (offset, length) => bytes.subarray(offset, offset + length),
});

/**
 * Serves one collection to a client of Iroh's blob protocol, which opens a stream for each request.
 *
 * The server sees a link that asks for the collection's hash. It responds with a {@link GrantedFile}, and closes the
 * link to refuse or abort the download. The content never passes through the server's process.
 */
export class BlobConnection extends ConnectionHandler {
	/** The client is no peer, so the dashboard does not list its network path. */
	readonly path = undefined;
	readonly #granted = Promise.withResolvers<GrantedFile | undefined>();
	readonly #idle = setTimeout(() => this.close("timed out"), IDLE_MS);
	readonly #blobs: HashedBlob[] = [];
	#hash: string | undefined;
	#file: FileHandle | undefined;

	/** Responds to one request after the other, until either side closes the connection. */
	async run(): Promise<void> {
		this.emitOpened();
		try {
			loadIroh();
			await this.#respond(this.stream);
			for (;;) await this.#respond(await this.connection.acceptBi());
		} catch (error) {
			this.close((error as Error).message);
		}
		clearTimeout(this.#idle);
		for (const blob of this.#blobs) blob.free();
		await this.#file?.close();
		this.emit(MESSAGE.closed, Buffer.from("done"));
	}

	/** Takes the server's response, which fits into one message. */
	write(bytes: Buffer): void {
		this.#granted.resolve(JSON.parse(bytes.toString()));
	}

	/** One small request needs no flow control. */
	taken(): void {}

	close(reason: string): void {
		this.connection.close(0n, toArray(Buffer.from(reason)));
		this.#granted.resolve(undefined);
	}

	async #respond({ recv, send }: BiStream): Promise<void> {
		const request = new BlobRequest(Buffer.from(await recv.readToEnd(MAX_REQUEST_BYTES)));
		const write = async (bytes: Uint8Array): Promise<void> => {
			this.#idle.refresh();
			await send.writeAll(toArray(bytes));
		};
		try {
			if (this.#hash === undefined) await this.#open(request.hash);
			if (request.hash !== this.#hash) throw new Error("a connection serves only one ticket");
			for (const [index, blob] of this.#blobs.entries()) await request.respond(index, blob, { send: write });
			await send.finish();
		} finally {
			request.free();
		}
	}

	async #open(hash: string): Promise<void> {
		this.#hash = hash;
		this.emit(MESSAGE.data, requestFrame({ hash }));
		const granted = await this.#granted.promise;
		if (granted === undefined) throw new Error("refused");
		this.#file = await open(granted.path).catch(() => {
			throw new Error("file not found");
		});
		const collection = new Collection(granted.name, Buffer.from(granted.hash, "hex"));
		const { hashes, names } = collection;
		collection.free();
		for (const source of [inMemory(hashes), inMemory(names), await this.#onDisk(this.#file)])
			this.#blobs.push(await HashedBlob.read(source));
	}

	async #onDisk(file: FileHandle): Promise<Source> {
		const buffer = Buffer.alloc(READ_BYTES);
		let start = 0;
		let end = 0;
		const readAt = async (offset: number, length: number): Promise<Uint8Array> => {
			if (offset < start || offset + length > end) {
				this.#idle.refresh();
				const { bytesRead } = await file.read({ buffer, position: offset });
				start = offset;
				end = offset + bytesRead;
			}
			return buffer.subarray(offset - start, Math.min(offset + length, end) - start);
		};
		return { length: (await file.stat()).size, readAt };
	}
}
