import { blake3 } from "@noble/hashes/blake3.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import type { Clock } from "@sensocto/supervision";
import { concat, viewOf } from "../bytes.ts";
import type { Link, LinkListener, PeerNetwork } from "../network/link.ts";
import { requestFrame } from "../network/one-request.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { mediaType } from "../playlists/file-kinds.ts";
import type { Source } from "../room/file-sources.ts";

const HASH_BYTES = 32;
/** The hash and a u64 size. */
const HEAD_BYTES = HASH_BYTES + 8;
/** Maximum size of a file, in bytes. Mobile browsers end tabs that use much more memory. */
const MAX_BYTES = 256e6;
/** A transfer is aborted if the peer sends nothing for this long, in ms. */
const STALLED_MS = 15_000;

/** Collects and verifies the response to a file request. */
class FileResponse {
	readonly #hash = blake3.create();
	readonly #chunks: Uint8Array<ArrayBuffer>[] = [];
	#head: Uint8Array = new Uint8Array();
	#received = 0;

	/** Returns the content once it is complete. @throws Error if the file is too large or damaged */
	push(bytes: Uint8Array): BlobPart[] | undefined {
		const missing = HEAD_BYTES - this.#head.length;
		this.#head = concat([this.#head, bytes.subarray(0, missing)]);
		if (this.#head.length < HEAD_BYTES) return undefined;
		const size = Number(viewOf(this.#head).getBigUint64(HASH_BYTES));
		if (size > MAX_BYTES) throw new Error(`the file is larger than ${MAX_BYTES / 1e6} MB`);
		const chunk = bytes.slice(missing);
		this.#chunks.push(chunk);
		this.#hash.update(chunk);
		this.#received += chunk.length;
		if (this.#received < size) return undefined;
		if (bytesToHex(this.#hash.digest()) !== bytesToHex(this.#head.subarray(0, HASH_BYTES)))
			throw new Error("the file does not match its hash");
		return this.#chunks;
	}
}

/**
 * Downloads a room's file from one node. The result has a media type that a browser never runs as a page.
 * @throws Error with the node's reason if it refuses the request
 */
export function downloadFile(network: PeerNetwork, clock: Clock, { peer, question }: Source): Promise<Blob> {
	return new Promise((resolve, reject) => {
		const open = (link: Link): LinkListener => {
			const response = new FileResponse();
			const stalled = (): void => link.close("timed out waiting for the peer");
			let timer = clock.setTimeout(stalled, STALLED_MS);
			link.write(requestFrame(question));
			return {
				received(bytes) {
					clock.clearTimeout(timer);
					timer = clock.setTimeout(stalled, STALLED_MS);
					try {
						const content = response.push(bytes);
						if (content === undefined) return;
						resolve(new Blob(content, { type: mediaType(question.address) }));
						link.close("done");
					} catch (error) {
						link.close((error as Error).message);
					}
				},
				closed(reason) {
					clock.clearTimeout(timer);
					reject(new Error(reason));
				},
			};
		};
		network.connect(peer, PROTOCOLS.roomFile, open).catch(reject);
	});
}
