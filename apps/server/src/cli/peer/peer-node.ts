import { createReadStream, existsSync, readFileSync } from "node:fs";
import path from "node:path";
import {
	DocumentPeers,
	encodeTicket,
	HeldTickets,
	leaderOf,
	PROTOCOLS,
	type RoomTicket,
	sourcesOf,
	TopicMesh,
} from "@sensocto/peer";
import type { Link, RoomDoc } from "@sensocto/room-doc";
import { type Scope, Supervisor, systemClock } from "@sensocto/supervision";
import { type DownloadTarget, FileDownloader } from "../../domain/rooms/files/file-downloader.ts";
import { FileExchange } from "../../domain/rooms/files/file-exchange.ts";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { Blob } from "../../storage/blobs/blob-files.ts";
import { LISTS } from "../../storage/documents/list-changes.ts";
import { spillFiles } from "../../storage/history/spill/spill-files.ts";
import { bindAddresses } from "../../storage/iroh/bind-addresses.ts";
import { IrohConnectionManager, type IrohOptions } from "../../storage/iroh/iroh-connection-manager.ts";
import { PeerDocument } from "./peer-document.ts";
import { PeerFileCopies } from "./peer-file-copies.ts";
import { listedFiles } from "./peer-files.ts";
import type { PeerFolders } from "./peer-folder.ts";

const BEAT_MS = 10_000;

/** Time for which only the home server counts after the start, in ms. A nearby peer often connects before it. */
const HOME_FIRST_MS = 2_000;

const log = {
	debug: () => {},
	info: () => {},
	warn: (_fields: object, message: string) => console.error(message),
	error: (_fields: object, message: string) => console.error(message),
};

/**
 * The nodes with which a peer synchronises.
 *
 * - `home`: the home server, and any other peers.
 * - `stalled`: the home server is reachable, but does not confirm the synchronisation.
 * - `refused`: the home server does not accept the ticket.
 * - `expired`: the ticket has expired.
 * - `peers`: only other peers, of which at least one has write access.
 * - `alone`: no node that could send changes.
 */
export type PeerStatus = "home" | "stalled" | "refused" | "expired" | "peers" | "alone";

/** The relay that a peer uses, and its token or pass. */
export type PeerRelay = Pick<IrohOptions, "relays" | "relayToken">;

/** The Iroh node of `sensocto peer`. It exchanges a room's document and files with the home server and the other peers. */
export class PeerNode {
	readonly #ticket: RoomTicket;
	readonly #listFile: string;
	readonly #copy: PeerDocument;
	readonly #files: PeerFileCopies;
	readonly #held = new HeldTickets();
	readonly #connection: IrohConnectionManager;
	readonly #mesh: TopicMesh;
	readonly #supervisor: Supervisor;
	readonly #stopping = new AbortController();
	#peers: DocumentPeers | undefined;
	#storingList: Promise<void> = Promise.resolve();
	#copyingFiles: Promise<unknown> = Promise.resolve();
	/** Monotonic time, in ms. */
	#upAt = Number.POSITIVE_INFINITY;

	/** @param maxFileBytes Maximum total size of the files that {@link copyFiles} stores. */
	constructor(ticket: RoomTicket, folders: PeerFolders, maxFileBytes: number, relay: PeerRelay) {
		this.#ticket = ticket;
		this.#listFile = path.join(folders.node, "peer-list");
		this.#copy = new PeerDocument(folders, ticket.rights === "read");
		this.#files = new PeerFileCopies(folders.copy, maxFileBytes);
		this.#connection = new IrohConnectionManager({
			clock: systemClock,
			log,
			folder: folders.node,
			isOn: true,
			bind: bindAddresses("0.0.0.0", 0),
			protocols: Object.values(PROTOCOLS),
			...relay,
		});
		this.#connection.onUp(() => {
			this.#upAt = systemClock.monotonic();
		});
		this.#mesh = new TopicMesh({
			clock: systemClock,
			log,
			network: this.#connection,
			random: Math.random,
			admits: (peer, proof) => this.#held.admits(peer, proof),
			proof: (peer) => this.#held.proofFor(peer),
		});
		this.#supervisor = new Supervisor("Peer", { strategy: "rest_for_one" }, [
			{ id: "IrohConnectionManager", create: () => this.#connection },
			{ id: "TopicMesh", create: () => this.#mesh },
			{ id: "Document", create: () => ({ start: (scope: Scope) => this.#synchronise(scope) }) },
			{ id: "FileExchange", create: () => ({ start: (scope: Scope) => this.#serveFiles(scope) }) },
		]);
	}

	get doc(): RoomDoc {
		return this.#copy.doc;
	}

	get status(): PeerStatus {
		const state = this.#peers?.status.state ?? "away";
		if (state === "connected") return "home";
		if (state !== "away") return state;
		return (this.#peers?.writers.length ?? 0) > 0 ? "peers" : "alone";
	}

	/** Whether a valid peer list names this node, so that it can work without the home server. */
	get isListed(): boolean {
		return this.#peers?.isListed === true;
	}

	/** Whether the document is being synchronised with the home server or with another peer. */
	get isConnected(): boolean {
		return this.doc.isCurrent || this.#standIns.length > 0;
	}

	/** Whether the document has everything that the home server, or another peer in its absence, has stored. */
	get isCurrent(): boolean {
		return this.doc.isCurrent || this.#standIns.some((link) => link.isCurrent);
	}

	/** Whether the home server, or another peer in its absence, has stored every change. */
	get isSaved(): boolean {
		return this.doc.unsaved === 0 || this.#standIns.some((link) => link.isSaved);
	}

	async start(): Promise<void> {
		await this.#files.open();
		await this.#supervisor.start();
	}

	async stop(): Promise<void> {
		this.#stopping.abort();
		await this.#supervisor.stop();
		await Promise.all([this.#storingList, this.#copyingFiles, this.#copy.stored()]);
	}

	/** Resolves to whether this node has stored all changes so far. */
	stored(): Promise<boolean> {
		return this.#copy.stored();
	}

	/** Stores the room's uploads and recordings from now on, so that the other peers can fetch them here. */
	copyFiles(): void {
		const { signal } = this.#stopping;
		const update = coalesce(async () => {
			if (signal.aborted) return;
			const listed = listedFiles(this.doc);
			// An incomplete document lacks playlist items.
			if (this.isCurrent) await this.#files.removeExcept(listed);
			await this.#files.copyMissing(listed, (address, target) => this.#download(address, target), signal);
		});
		const schedule = (): void => {
			this.#copyingFiles = update().catch((error: Error) =>
				console.error(`Failed to update the room's files: ${error.message}`),
			);
		};
		this.doc.subscribe(([part, field]) => {
			const isPlaylist = LISTS.some((list) => list === part) && field === "items";
			if (isPlaylist || part === "recordings") schedule();
		});
		const timer = setInterval(schedule, BEAT_MS);
		signal.addEventListener("abort", () => clearInterval(timer));
		schedule();
	}

	/**
	 * Reads a room's file from this node's copies, or else from the first node that has it.
	 *
	 * @param address The file's URL path or content hash.
	 * @throws Error with each node's reason if none has sent the file
	 */
	async read(address: string, store: DownloadTarget["store"]): Promise<Blob> {
		const own = this.#files.find(address);
		try {
			if (own !== undefined)
				return await store(createReadStream(this.#files.files.pathOf(own.hash)), own.hash);
		} catch {
			// The copy may be damaged. If the destination is at fault, the download reports that.
		}
		return await this.#download(address, { maxBytes: Number.POSITIVE_INFINITY, store });
	}

	get #hasHome(): boolean {
		return this.#mesh.isIn(this.#ticket.gossip_topic, leaderOf(this.#ticket));
	}

	/** The links to the peers with write access, while the home server is not connected. */
	get #standIns(): Link[] {
		const awaitsHome = this.#hasHome || systemClock.monotonic() - this.#upAt < HOME_FIRST_MS;
		return awaitsHome ? [] : (this.#peers?.writers ?? []);
	}

	get #transferOptions() {
		const network = this.#connection;
		return { clock: systemClock, hostOf: (peer: string) => network.hostOf(peer), log, network };
	}

	async #download(address: string, target: DownloadTarget): Promise<Blob> {
		const downloader = new FileDownloader(this.#transferOptions);
		const { neighbours } = this.#mesh;
		const reasons = new Set<string>();
		for (const source of sourcesOf(this.#ticket, this.#peers, neighbours, address)) {
			if (!neighbours.has(source.peer.id)) continue;
			try {
				return await downloader.download(source, target);
			} catch (error) {
				reasons.add((error as Error).message);
			}
		}
		throw new Error([...reasons].join("; ") || "no node with write access is connected");
	}

	/** Responds to file requests like a server that has joined one room, leads none and has no HTTP port. */
	#serveFiles(scope: Scope): void {
		const visit = { roomId: this.#ticket.room_id, ticket: encodeTicket(this.#ticket), peerList: null };
		const exchange = new FileExchange({
			...this.#transferOptions,
			downloads: { offer: () => undefined },
			files: this.#files.files,
			held: this.#held,
			neighbours: () => this.#mesh.neighbours,
			rights: { opens: () => undefined, opensRecordings: () => false, writers: () => [] },
			rows: { shared: async () => [], visiting: async () => [visit] },
		});
		exchange.start(scope, async (_room, address) => this.#files.find(address));
	}

	#synchronise(scope: Scope): void {
		const services = { clock: systemClock, held: this.#held, mesh: this.#mesh, node: this.#connection };
		scope.defer(() => this.#peers?.close());
		scope.every(BEAT_MS, () => this.#beat());
		this.#peers = new DocumentPeers(this.#ticket, services, {
			doc: this.doc,
			storedList: existsSync(this.#listFile) ? readFileSync(this.#listFile, "utf8") : undefined,
			storeList: (text) => {
				this.#storingList = spillFiles
					.replace(this.#listFile, [Buffer.from(text)])
					.catch((error: Error) => console.error(`The room's peer list was not stored: ${error.message}`));
				return this.#storingList;
			},
			named: () => {},
			send: (deliver, rights) => {
				if (rights === "write") return deliver();
				// The sync protocol recovers a dropped frame.
				void this.#copy.stored().then((isStored) => (isStored || this.isSaved) && deliver());
			},
			receive: async (link, frame) => link.receive(frame) === undefined,
		});
	}

	#beat(): void {
		this.#copy.retry();
		this.doc.beat();
		this.#peers?.beat();
	}
}
