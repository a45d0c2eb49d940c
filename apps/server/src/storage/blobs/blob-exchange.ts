import { type Link, type LinkListener, PROTOCOLS } from "@sensocto/peer";
import type { Scope } from "@sensocto/supervision";
import { SingleFlight } from "../../infrastructure/single-flight.ts";
import type { Blob, BlobFiles } from "./blob-files.ts";
import { FileLinks, type FileLinksOptions, fileContent, requestFile } from "./file-links.ts";

const HASH_BYTES = 32;

/** Dependencies of {@link BlobExchange}. */
export interface BlobExchangeOptions extends FileLinksOptions {
	readonly log: { debug(fields: object, message: string): void };
	readonly files: BlobFiles;
	/** Returns the nodes with which files are exchanged. */
	readonly neighbours: () => ReadonlySet<string>;
}

/** Exchanges files with other servers by content hash. */
export class BlobExchange {
	readonly #options: BlobExchangeOptions;
	readonly #links: FileLinks;
	readonly #fetching = new SingleFlight<string, boolean>();

	constructor(options: BlobExchangeOptions) {
		this.#options = options;
		this.#links = new FileLinks(options);
	}

	start(scope: Scope): void {
		scope.defer(this.#options.network.accept(PROTOCOLS.blob, (link) => this.#serve(link)));
	}

	/** Fetches a file from the first peer that has it. @returns whether a peer had it */
	fetch(blob: Blob): Promise<boolean> {
		return this.#fetching.run(blob.hash, () => this.#fetch(blob));
	}

	async #fetch({ hash, size }: Blob): Promise<boolean> {
		const { files, log, neighbours } = this.#options;
		for (const peer of neighbours()) {
			try {
				await requestFile(this.#options, { id: peer }, PROTOCOLS.blob, Buffer.from(hash, "hex"), (answer) =>
					files.write(
						fileContent(answer, (bytes) => bytes === size),
						hash,
					),
				);
				log.debug({ event: "sensocto.iroh.blob.fetch", hash, peer }, "fetched a file from a peer");
				return true;
			} catch (error) {
				log.debug({ err: error, hash, peer }, "failed to fetch a file from a peer");
			}
		}
		return false;
	}

	#serve(link: Link): LinkListener {
		if (!this.#options.neighbours().has(link.peer)) link.close("not admitted");
		let request: Buffer | undefined = Buffer.alloc(0);
		return {
			received: (bytes) => {
				if (request === undefined) return;
				request = Buffer.concat([request, bytes]);
				if (request.length < HASH_BYTES) return;
				const hash = request.toString("hex", 0, HASH_BYTES);
				request = undefined;
				this.#links.send(hash, link).catch((error: Error) => link.close(error.message));
			},
			closed: () => {},
		};
	}
}
