import { open } from "node:fs/promises";
import { SensoctoError } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { unlessMissing } from "../../infrastructure/unless-missing.ts";
import type { Blob, BlobFiles } from "./blob-files.ts";
import type { BlobStore } from "./blob-store.ts";

/** Bytes per call. Live data shares the link, and waits behind at most one chunk per transfer. */
const CHUNK_BYTES = 131_072;
/** Time limit of a call, in ms. */
const CALL_MS = 10_000;

const READ = "file.read";
const ERASED = "file.erased";

interface ChunkRequest {
	readonly hash: string;
	readonly offset: number;
}

/** Dependencies of {@link NodeExchange}. */
export interface NodeExchangeOptions {
	readonly log: { warn(fields: object, message: string): void };
	readonly retries: Pick<Retries, "run">;
	readonly files: BlobFiles;
	readonly peers: Pick<Peers, "broadcast" | "call" | "linked" | "on">;
	readonly store: Pick<BlobStore, "dropLocal">;
}

/** Fetches files from the other nodes of a cluster, and deletes erased files on all of them. */
export class NodeExchange {
	readonly #options: NodeExchangeOptions;

	constructor(options: NodeExchangeOptions) {
		this.#options = options;
	}

	start(scope: Scope): void {
		const { peers, retries, store } = this.#options;
		scope.defer(peers.on<ChunkRequest>(READ, (request) => this.#read(request)));
		scope.defer(
			peers.on<Pick<Blob, "hash">>(ERASED, (erased) => {
				const hash = checked(erased.hash);
				return retries.run(`delete erased file ${hash}`, () => store.dropLocal(hash));
			}),
		);
	}

	/** Makes the linked nodes delete their copies. A node that misses this deletes its copy in garbage collection. */
	announceErased(hash: string): void {
		this.#options.peers.broadcast(ERASED, { hash });
	}

	/** Copies a file from the first linked node that has it intact. @returns whether a node had it */
	async fetch(blob: Blob): Promise<boolean> {
		const { files, log, peers } = this.#options;
		const { hash } = blob;
		for (const node of peers.linked) {
			try {
				const first = await this.#request(node, { hash, offset: 0 });
				if (first === undefined) continue;
				await files.write(this.#content(node, blob, first), hash);
				return true;
			} catch (error) {
				log.warn({ err: error, hash, node }, "failed to fetch a file from another node");
			}
		}
		return false;
	}

	async *#content(node: string, { hash, size }: Blob, first: Buffer): AsyncGenerator<Buffer> {
		yield first;
		for (let offset = first.length; offset < size;) {
			const chunk = await this.#request(node, { hash, offset });
			if (!chunk?.length) throw new Error(`expected ${size} bytes, got ${offset}`);
			offset += chunk.length;
			yield chunk;
		}
	}

	async #request(node: string, request: ChunkRequest): Promise<Buffer | undefined> {
		const chunk = await this.#options.peers.call<string | null>(node, READ, request, CALL_MS);
		return chunk === null ? undefined : Buffer.from(chunk, "base64");
	}

	/** Returns a chunk in Base64, or null if this node does not have the file. */
	async #read({ hash, offset }: ChunkRequest): Promise<string | null> {
		await using file = await unlessMissing(open(this.#options.files.pathOf(checked(hash))));
		const read = await file?.read(Buffer.allocUnsafe(CHUNK_BYTES), 0, CHUNK_BYTES, offset);
		return read?.buffer.toString("base64", 0, read.bytesRead) ?? null;
	}
}

/** Validates a hash from another node, because it becomes part of a file path. */
function checked(hash: string): string {
	if (!/^[\da-f]{64}$/.test(hash))
		throw new SensoctoError("bad_request", { received: "an invalid file hash" });
	return hash;
}
