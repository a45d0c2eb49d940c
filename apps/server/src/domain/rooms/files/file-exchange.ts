import { isRecord } from "@sensocto/protocol";
import type { Scope } from "@sensocto/supervision";
import type { Blob } from "../../../storage/blobs/blob-files.ts";
import {
	FileLinks,
	type FileLinksOptions,
	fileContent,
	takeHead,
} from "../../../storage/blobs/file-links.ts";
import {
	DOWNLOAD_BYTES,
	encodeDownload,
	fetchDownload,
	type OneTimeDownloads,
	readDownload,
} from "../../../storage/blobs/one-time-downloads.ts";
import type { DocumentRights } from "../../../storage/documents/tickets/document-rights.ts";
import {
	encodeTicket,
	leaderAddress,
	leaderOf,
	readTicket,
} from "../../../storage/documents/tickets/room-ticket.ts";
import type { TicketRows } from "../../../storage/documents/tickets/ticket-rows.ts";
import { FrameReader, frame } from "../../../storage/iroh/frames.ts";
import type { Link, LinkListener } from "../../../storage/iroh/link.ts";
import type { PeerAddress } from "../../../storage/iroh/peer-address.ts";
import { PROTOCOLS } from "../../../storage/iroh/protocols.ts";

const HASH_BYTES = 32;
/**
 * Sent in place of the file's hash when the response contains a one-time download URL ({@link Loan}) instead of the
 * file.
 */
const DOWNLOAD_MARKER = Buffer.alloc(HASH_BYTES);
/**
 * Minimum file size for an HTTP download, in bytes. Sending a smaller file over the existing connection is faster than
 * opening an HTTP connection.
 */
const MIN_HTTP_BYTES = 1_000_000;
/** Maximum request size in bytes. The ticket takes up most of it. */
const MAX_REQUEST_BYTES = 16_384;

/** A file request from one server to another. */
type FileRequest = {
	readonly address: string;
	/** Whether the requester accepts an HTTP download. Servers that do not know this field send the file directly. */
	readonly borrows?: boolean;
} & (
	| /** Request to the server that leads the room's document. */ { readonly ticket: string }
	/** Request from the leader to a follower, identified by the document's id. */
	| { readonly document: string }
);

/** A server that may have a file, and the request that authorises fetching it. */
interface Source {
	readonly peer: PeerAddress;
	readonly question: FileRequest;
}

/** The size limit and destination of a download. */
interface DownloadTarget {
	readonly maxBytes: number;
	readonly store: (content: AsyncIterable<Buffer>, hash: string) => Promise<Blob>;
}

/** Dependencies of {@link FileExchange}. */
export interface FileExchangeOptions extends FileLinksOptions {
	readonly log: { debug(fields: object, message: string): void };
	readonly downloads: Pick<OneTimeDownloads, "offer">;
	/** The IP address of a connected node. */
	readonly hostOf: (peer: string) => Promise<string | undefined>;
	readonly rights: Pick<DocumentRights, "opens" | "visitors">;
	readonly rows: Pick<TicketRows, "shared" | "visiting">;
	/** Returns the ids of the connected nodes. */
	readonly neighbours: () => ReadonlySet<string>;
}

/**
 * Exchanges room files with the other servers that share a room.
 *
 * 1. A server gets a file only for a room that it shares, and only while its ticket is valid.
 * 2. Followers request files from the room's leader. The leader requests them from all followers.
 * 3. Large files use HTTP if the other server is reachable that way, otherwise the slower direct connection.
 */
export class FileExchange {
	readonly #options: FileExchangeOptions;
	readonly #links: FileLinks;

	constructor(options: FileExchangeOptions) {
		this.#options = options;
		this.#links = new FileLinks(options);
	}

	/** @param find Obtains a room's file for a peer, without requesting it from that peer. */
	start(
		scope: Scope,
		find: (roomId: string, address: string, forPeer: string) => Promise<Blob | undefined>,
	): void {
		const answer = async (question: unknown, link: Link) => {
			const { address, borrows, roomId, ticket } = await this.#read(question, link.peer);
			const file = await find(roomId, address, link.peer);
			const isAllowed = (): boolean => ticket === undefined || this.#options.rights.opens(ticket) === roomId;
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
	 * @param except A peer to skip.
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
		for (const source of await this.#sources(roomId, address)) {
			const { peer } = source;
			if (peer.id === except) continue;
			try {
				const file = await this.#download(source, { maxBytes, store });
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

	/** Downloads a file from one server. @param borrows Whether to use HTTP if possible. */
	async #download(source: Source, { maxBytes, store }: DownloadTarget, borrows = true): Promise<Blob> {
		const { clock, hostOf, log } = this.#options;
		const { peer, question } = source;
		const text = frame(0, Buffer.from(JSON.stringify({ ...question, borrows })));
		const { file, loan } = await this.#links.ask(peer, PROTOCOLS.roomFile, text, async (answer) => {
			const { head, rest } = await takeHead(answer, HASH_BYTES);
			if (borrows && head.equals(DOWNLOAD_MARKER))
				return { loan: readDownload((await takeHead(rest, DOWNLOAD_BYTES)).head), file: undefined };
			const content = fileContent(rest, (size) => size <= maxBytes);
			return { file: await store(content, head.toString("hex")), loan: undefined };
		});
		if (file !== undefined) return file;
		try {
			const host = await hostOf(peer.id);
			if (host === undefined) throw new Error("no direct connection to the peer");
			if (loan.size > maxBytes) throw new Error(`the file is too large (${loan.size} bytes)`);
			return await store(fetchDownload(host, loan, clock), loan.hash);
		} catch (error) {
			log.debug({ err: error, peer: peer.id }, "failed to fetch a room file over HTTP");
			return this.#download(source, { maxBytes, store }, false);
		}
	}

	/** Whether another server that shares the room is connected. */
	async reaches(roomId: string): Promise<boolean> {
		const connected = this.#options.neighbours();
		return (await this.#sources(roomId, "")).some(({ peer }) => connected.has(peer.id));
	}

	async #sources(roomId: string, address: string): Promise<Source[]> {
		const { rights, rows } = this.#options;
		const [visit] = await rows.visiting({ roomId });
		const ticket = visit && readTicket(visit.ticket);
		if (ticket !== undefined)
			return [{ peer: leaderAddress(ticket), question: { address, ticket: encodeTicket(ticket) } }];
		const visitors = rights.visitors(roomId);
		if (visitors.length === 0) return [];
		const [shared] = await rows.shared(roomId);
		return shared === undefined
			? []
			: visitors.map((id) => ({ peer: { id }, question: { address, document: shared.docId } }));
	}

	/** Finds the local room that a request refers to. @throws Error if the peer may not access its files */
	async #read(
		question: unknown,
		peer: string,
	): Promise<{ address: string; borrows: boolean; roomId: string; ticket?: string }> {
		const { address, borrows: wantsHttp, document, ticket } = isRecord(question) ? question : {};
		const borrows = wantsHttp === true;
		if (typeof address === "string" && typeof ticket === "string") {
			const roomId = this.#options.rights.opens(ticket);
			if (roomId !== undefined) return { address, borrows, roomId, ticket };
		}
		if (typeof address === "string" && typeof document === "string")
			for (const visit of await this.#options.rows.visiting()) {
				const held = readTicket(visit.ticket);
				if (held?.docs_namespace === document && leaderOf(held) === peer)
					return { address, borrows, roomId: visit.roomId };
			}
		throw new Error("expected a valid ticket, or the id of a document that your server leads");
	}
}

/** Reads one request from a link and responds to it. Closes the link on failure. */
function listenOnce(link: Link, answer: (question: unknown, link: Link) => Promise<void>): LinkListener {
	let hasRequest = false;
	const reader = new FrameReader(MAX_REQUEST_BYTES, (_type, body) => {
		if (hasRequest) return;
		hasRequest = true;
		// Parse immediately: the network layer owns the buffer.
		const question: unknown = JSON.parse(body.toString());
		answer(question, link).catch((error: Error) => link.close(error.message));
	});
	return {
		received: (bytes) => {
			try {
				if (!hasRequest) reader.push(bytes);
			} catch (error) {
				link.close((error as Error).message);
			}
		},
		closed: () => {},
	};
}
