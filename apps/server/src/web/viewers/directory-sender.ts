import { compressList } from "../../domain/sensors/listing/shared-list.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import type { ChannelSocket } from "../socket/channels/channel.ts";

/**
 * Minimum sizes for compressing. Compressed data arrives later, and a page waits for the first list. Later updates repeat
 * for as long as the page is open, and on a large server they would outweigh the samples that it watches.
 */
const MIN_COMPRESSED_BYTES = { first: 65_536, later: 2_048 } as const;

const NOTHING = new Uint8Array();

/** Caches compressed updates, because many viewers receive the same sensor list. */
const compressed = new WeakMap<Buffer, Promise<Buffer>>();

function compressedOnce(fields: Buffer): Promise<Buffer> {
	return getOrInsert(compressed, fields, () =>
		compressList(Buffer.concat([Buffer.from("{"), fields, Buffer.from("}")])),
	);
}

/**
 * Sends directory updates to one viewer, in order. Large updates are gzipped if the viewer supports it.
 *
 * Compression runs off the event loop, once for all viewers that get the same update. Later updates wait for it.
 */
export class DirectorySender {
	readonly #socket: Pick<ChannelSocket, "pushBinary" | "pushShared">;
	readonly #readsCompressed: boolean;
	#waiting: Buffer[] | null = null;
	#minBytes: number = MIN_COMPRESSED_BYTES.first;

	constructor(socket: Pick<ChannelSocket, "pushBinary" | "pushShared">, readsCompressed: boolean) {
		this.#socket = socket;
		this.#readsCompressed = readsCompressed;
	}

	/** Sends the fields of an update. */
	send(fields: Buffer): void {
		if (this.#waiting !== null) this.#waiting.push(fields);
		else if (this.#readsCompressed && fields.length >= this.#minBytes) void this.#sendCompressed(fields);
		else this.#socket.pushShared("directory", "", fields);
		this.#minBytes = MIN_COMPRESSED_BYTES.later;
	}

	async #sendCompressed(fields: Buffer): Promise<void> {
		this.#waiting = [];
		try {
			this.#socket.pushBinary("directory", NOTHING, await compressedOnce(fields));
		} catch {
			// Out of memory: send the update uncompressed.
			this.#socket.pushShared("directory", "", fields);
		}
		const waiting = this.#waiting;
		this.#waiting = null;
		for (const update of waiting) this.send(update);
	}
}
