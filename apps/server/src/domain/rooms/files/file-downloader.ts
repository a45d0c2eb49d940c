import { PROTOCOLS, requestFrame, type Source } from "@sensocto/peer";
import type { Blob } from "../../../storage/blobs/blob-files.ts";
import {
	type FileLinksOptions,
	fileContent,
	requestFile,
	takeHead,
} from "../../../storage/blobs/file-links.ts";
import { DOWNLOAD_BYTES, fetchDownload, readDownload } from "../../../storage/blobs/one-time-downloads.ts";

const HASH_BYTES = 32;
/**
 * Sent in place of the file's hash when the response contains a one-time download URL instead of the
 * file.
 */
export const DOWNLOAD_MARKER = Buffer.alloc(HASH_BYTES);

/** The size limit and destination of a download. */
export interface DownloadTarget {
	readonly maxBytes: number;
	readonly store: (content: AsyncIterable<Buffer>, hash: string) => Promise<Blob>;
}

/** Dependencies of {@link FileDownloader}. */
export interface FileDownloaderOptions extends Pick<FileLinksOptions, "clock" | "network"> {
	readonly log: { debug(fields: object, message: string): void };
	/** The IP address of a connected node. */
	readonly hostOf: (peer: string) => Promise<string | undefined>;
}

/** Downloads room files from other nodes. Large files use HTTP if possible, otherwise the slower direct connection. */
export class FileDownloader {
	readonly #options: FileDownloaderOptions;

	constructor(options: FileDownloaderOptions) {
		this.#options = options;
	}

	/** Downloads a file from one server. @param borrows Whether to use HTTP if possible. */
	async download(source: Source, { maxBytes, store }: DownloadTarget, borrows = true): Promise<Blob> {
		const { clock, hostOf, log } = this.#options;
		const { peer, question } = source;
		const text = requestFrame({ ...question, borrows });
		const { file, loan } = await requestFile(
			this.#options,
			peer,
			PROTOCOLS.roomFile,
			text,
			async (answer) => {
				const { head, rest } = await takeHead(answer, HASH_BYTES);
				if (borrows && head.equals(DOWNLOAD_MARKER))
					return { loan: readDownload((await takeHead(rest, DOWNLOAD_BYTES)).head), file: undefined };
				const content = fileContent(rest, (size) => size <= maxBytes);
				return { file: await store(content, head.toString("hex")), loan: undefined };
			},
		);
		if (file !== undefined) return file;
		try {
			const host = await hostOf(peer.id);
			if (host === undefined) throw new Error("no direct connection to the peer");
			if (loan.size > maxBytes) throw new Error(`the file is too large (${loan.size} bytes)`);
			return await store(fetchDownload(host, loan, clock), loan.hash);
		} catch (error) {
			log.debug({ err: error, peer: peer.id }, "failed to fetch a room file over HTTP");
			return this.download(source, { maxBytes, store }, false);
		}
	}
}
