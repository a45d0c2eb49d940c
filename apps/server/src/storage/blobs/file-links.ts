import { once } from "node:events";
import { open } from "node:fs/promises";
import { PassThrough } from "node:stream";
import type { Link, PeerAddress, PeerNetwork } from "@sensocto/peer";
import type { Clock } from "@sensocto/supervision";
import type { BlobFiles } from "./blob-files.ts";

const SIZE_BYTES = 8;
/** Maximum number of concurrent outgoing transfers. */
const MAX_SENDING = 32;
/** Bytes read ahead of the network. */
const AHEAD_BYTES = 65_536;
/** A transfer is aborted if the peer sends nothing for this long, in ms. */
const STALLED_MS = 10_000;

/** Dependencies of {@link FileLinks}. */
export interface FileLinksOptions {
	readonly clock: Clock;
	readonly network: PeerNetwork;
	readonly files: Pick<BlobFiles, "pathOf">;
}

/** Sends stored files to other nodes. Each transfer uses its own link for the request and the file. */
export class FileLinks {
	readonly #options: FileLinksOptions;
	#sending = 0;

	constructor(options: FileLinksOptions) {
		this.#options = options;
	}

	/** Sends a file's size (u64) and content. The peer then closes the link. @throws Error if the file is missing */
	async send(hash: string, link: Link): Promise<void> {
		if (this.#sending >= MAX_SENDING) throw new Error("too many concurrent file transfers");
		this.#sending++;
		try {
			const { files } = this.#options;
			const file = await open(files.pathOf(hash)).catch(() => {
				throw new Error("file not found");
			});
			await using _closing = file;
			const head = Buffer.alloc(SIZE_BYTES);
			head.writeBigUInt64BE(BigInt((await file.stat()).size));
			link.write(head);
			for await (const chunk of file.createReadStream({ autoClose: false })) {
				link.write(chunk);
				await link.below(AHEAD_BYTES);
			}
		} finally {
			this.#sending--;
		}
	}
}

/**
 * Requests a file from a peer.
 *
 * @param take Reads the response, which ends early on a timeout or a broken link.
 * @throws Error if the peer is unreachable or `take` throws
 */
export async function requestFile<T>(
	{ clock, network }: Pick<FileLinksOptions, "clock" | "network">,
	peer: PeerAddress,
	protocol: string,
	question: Uint8Array,
	take: (answer: AsyncIterable<Buffer>) => Promise<T>,
): Promise<T> {
	const answer = new PassThrough();
	const stalled = () => answer.destroy(new Error("timed out waiting for the peer"));
	let timer = clock.setTimeout(stalled, STALLED_MS);
	let link: Link | undefined;
	let closeReason: string | undefined;
	try {
		await network.connect(peer, protocol, (opened) => {
			link = opened;
			link.write(question);
			return {
				received: (bytes) => {
					clock.clearTimeout(timer);
					timer = clock.setTimeout(stalled, STALLED_MS);
					// Backpressure: the peer waits until the received bytes are written to disk.
					if (!answer.write(bytes)) return once(answer, "drain").then(() => {});
				},
				closed: (reason) => {
					closeReason = reason;
					answer.end();
				},
			};
		});
		return await take(answer);
	} catch (error) {
		// A peer reports a refusal as the reason for closing the link.
		if (closeReason === undefined) throw error;
		throw new Error(`${(error as Error).message} (${closeReason})`, { cause: error });
	} finally {
		clock.clearTimeout(timer);
		link?.close("done");
		answer.destroy();
	}
}

/** Reads a fixed number of bytes from the start of a stream. @throws Error if the stream is shorter */
export async function takeHead(
	body: AsyncIterable<Buffer>,
	bytes: number,
): Promise<{ readonly head: Buffer; readonly rest: AsyncIterable<Buffer> }> {
	const pieces = body[Symbol.asyncIterator]();
	let held: Buffer = Buffer.alloc(0);
	while (held.length < bytes) {
		const { done, value } = await pieces.next();
		if (done) throw new Error("the peer closed the connection before the file was complete");
		held = Buffer.concat([held, value]);
	}
	const rest = async function* (): AsyncGenerator<Buffer> {
		yield held.subarray(bytes);
		yield* { [Symbol.asyncIterator]: () => pieces };
	};
	return { head: held.subarray(0, bytes), rest: rest() };
}

/**
 * Reads the output of {@link FileLinks.send}.
 *
 * @param accepts Whether a file size in bytes is acceptable.
 * @throws Error if the size is rejected or the content is truncated
 */
export async function* fileContent(
	body: AsyncIterable<Buffer>,
	accepts: (size: number) => boolean,
): AsyncGenerator<Buffer> {
	const { head, rest } = await takeHead(body, SIZE_BYTES);
	let left = Number(head.readBigUInt64BE());
	if (!accepts(left)) throw new Error(`the peer's file has an unexpected size (${left} bytes)`);
	for await (const piece of rest) {
		if (piece.length > 0) yield piece.subarray(0, left);
		left -= piece.length;
		if (left <= 0) return;
	}
	throw new Error("the peer closed the connection before the file was complete");
}
