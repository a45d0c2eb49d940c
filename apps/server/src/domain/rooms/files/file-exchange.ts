import {
	type HeldTickets,
	type Link,
	leaderOf,
	listenOnce,
	PROTOCOLS,
	readTicket,
	type Source,
	sourcesOf,
} from "@sensocto/peer";
import { isRecord } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import type { Blob } from "../../../storage/blobs/blob-files.ts";
import { FileLinks, type FileLinksOptions } from "../../../storage/blobs/file-links.ts";
import { encodeDownload, type OneTimeDownloads } from "../../../storage/blobs/one-time-downloads.ts";
import type { DocumentRights } from "../../../storage/documents/tickets/document-rights.ts";
import type { TicketRows } from "../../../storage/documents/tickets/ticket-rows.ts";
import {
	DOWNLOAD_MARKER,
	type DownloadTarget,
	FileDownloader,
	type FileDownloaderOptions,
} from "./file-downloader.ts";

/**
 * Minimum file size for an HTTP download, in bytes. Sending a smaller file over the existing connection is faster than
 * opening an HTTP connection.
 */
const MIN_HTTP_BYTES = 1_000_000;

/** The node that requests a file. */
export interface Requester {
	readonly peer: string;
	/** Whether it may get attached recordings. */
	readonly readsRecordings: boolean;
}

/** A request whose sender may access a room's files. */
interface AllowedRequest extends Pick<Requester, "readsRecordings"> {
	readonly address: string;
	readonly borrows: boolean;
	readonly roomId: string;
	/** Whether the sender still has access. */
	readonly isAllowed: () => boolean;
}

/** Dependencies of {@link FileExchange}. */
export interface FileExchangeOptions extends FileDownloaderOptions, FileLinksOptions {
	readonly downloads: Pick<OneTimeDownloads, "offer">;
	readonly held: Pick<HeldTickets, "find">;
	readonly rights: Pick<DocumentRights, "opens" | "opensRecordings" | "writers">;
	readonly rows: Pick<TicketRows, "shared" | "visiting">;
	/** Returns the ids of the connected nodes. */
	readonly neighbours: () => ReadonlySet<string>;
}

/**
 * Exchanges room files with the other servers that share a room.
 *
 * 1. A server gets a file only for a room that it shares, and only while its ticket or its entry in the peer list is
 *    valid.
 * 2. A server requests files from the room's leader and from the peers with write access.
 * 3. Only the leader passes a request on to other servers, so that requests cannot circulate.
 */
export class FileExchange {
	readonly #options: FileExchangeOptions;
	readonly #links: FileLinks;
	readonly #downloader: FileDownloader;

	constructor(options: FileExchangeOptions) {
		this.#options = options;
		this.#links = new FileLinks(options);
		this.#downloader = new FileDownloader(options);
	}

	/** @param find Obtains a room's file for a peer, without requesting it from that peer. */
	start(
		scope: Scope,
		find: (roomId: string, address: string, requester: Requester) => Promise<Blob | undefined>,
	): void {
		const answer = async (question: unknown, link: Link) => {
			const { address, borrows, isAllowed, readsRecordings, roomId } = await this.#read(question, link.peer);
			const file = await find(roomId, address, { peer: link.peer, readsRecordings });
			if (file === undefined || !isAllowed()) throw new Error("file not found");
			const loan =
				borrows && file.size >= MIN_HTTP_BYTES ? this.#options.downloads.offer(file, isAllowed) : undefined;
			if (loan !== undefined) return link.write(Buffer.concat([DOWNLOAD_MARKER, encodeDownload(loan)]));
			link.write(Buffer.from(file.hash, "hex"));
			await this.#links.send(file.hash, link);
		};
		scope.defer(this.#options.network.accept(PROTOCOLS.roomFile, (link) => listenOnce(link, answer)));
	}

	/**
	 * Requests a file from the other servers that share a room.
	 *
	 * @param maxBytes Maximum file size.
	 * @param store Stores the content, which must match the given hash.
	 * @param except The peer on whose behalf the file is requested.
	 * @returns undefined if no reachable server has the file
	 */
	async fetch(
		roomId: string,
		address: string,
		maxBytes: number,
		store: DownloadTarget["store"],
		except?: string,
	): Promise<Blob | undefined> {
		const { log } = this.#options;
		for (const source of await this.#sources(roomId, address, except !== undefined)) {
			const { peer } = source;
			if (peer.id === except) continue;
			try {
				const file = await this.#downloader.download(source, { maxBytes, store });
				log.debug(
					{ event: "sensocto.iroh.blob.fetch", ...file, peer: peer.id },
					"fetched a room file from a peer",
				);
				return file;
			} catch (error) {
				log.debug({ err: error, address, peer: peer.id }, "failed to fetch a room file from a peer");
			}
		}
		return undefined;
	}

	/** Whether another server that shares the room is connected. */
	async reaches(roomId: string): Promise<boolean> {
		const connected = this.#options.neighbours();
		return (await this.#sources(roomId, "")).some(({ peer }) => connected.has(peer.id));
	}

	async #sources(roomId: string, address: string, isForPeer = false): Promise<Source[]> {
		const { held, neighbours, rights, rows } = this.#options;
		const [visit] = await rows.visiting({ roomId });
		const ticket = visit && readTicket(visit.ticket);
		if (ticket !== undefined)
			return isForPeer ? [] : sourcesOf(ticket, held.find(ticket), neighbours(), address);
		const writers = rights.writers(roomId);
		if (writers.length === 0) return [];
		const [shared] = await rows.shared(roomId);
		return shared === undefined
			? []
			: writers.map((id) => ({ peer: { id }, question: { address, document: shared.docId } }));
	}

	/** Finds the local room that a request refers to. @throws Error if the peer may not access its files */
	async #read(question: unknown, peer: string): Promise<AllowedRequest> {
		const { held, rights, rows } = this.#options;
		const { address, borrows: wantsHttp, document, ticket } = isRecord(question) ? question : {};
		const borrows = wantsHttp === true;
		if (typeof address === "string" && typeof ticket === "string") {
			const roomId = rights.opens(ticket);
			const isAllowed = (): boolean => rights.opens(ticket) === roomId;
			const readsRecordings = rights.opensRecordings(ticket);
			if (roomId !== undefined) return { address, borrows, roomId, isAllowed, readsRecordings };
			throw new Error("the link has expired or been revoked; ask for a new link");
		}
		if (typeof address === "string" && typeof document === "string")
			for (const visit of await rows.visiting()) {
				const own = readTicket(visit.ticket);
				if (own?.docs_namespace !== document) continue;
				const isAllowed = (): boolean =>
					leaderOf(own) === peer || held.find(own)?.rightsOf(peer) !== undefined;
				if (isAllowed()) return { address, borrows, roomId: visit.roomId, isAllowed, readsRecordings: true };
			}
		throw new Error("expected a valid ticket, or the id of a document that you lead or are listed for");
	}
}
