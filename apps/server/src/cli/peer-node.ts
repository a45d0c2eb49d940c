import { existsSync, readFileSync } from "node:fs";
import { rename, writeFile } from "node:fs/promises";
import path from "node:path";
import type { Link, RoomDoc } from "@sensocto/room-doc";
import { type Scope, Supervisor, systemClock } from "@sensocto/supervision";
import { type DownloadTarget, FileDownloader, sourcesOf } from "../domain/rooms/files/file-downloader.ts";
import type { Blob } from "../storage/blobs/blob-files.ts";
import { DocumentPeers } from "../storage/documents/peers/document-peers.ts";
import { HeldTickets } from "../storage/documents/tickets/held-tickets.ts";
import { leaderOf, type RoomTicket } from "../storage/documents/tickets/room-ticket.ts";
import { bindAddresses } from "../storage/iroh/bind-addresses.ts";
import { IrohConnectionManager } from "../storage/iroh/iroh-connection-manager.ts";
import { TopicMesh } from "../storage/iroh/mesh/topic-mesh.ts";
import { PROTOCOLS } from "../storage/iroh/protocols.ts";

const BEAT_MS = 10_000;

const log = {
	debug: () => {},
	info: () => {},
	warn: (_fields: object, message: string) => console.error(message),
	error: (_fields: object, message: string) => console.error(message),
};

/** The Iroh node of `sensocto peer`. It synchronises a document with a room's home server and its other peers. */
export class PeerNode {
	readonly #doc: RoomDoc;
	readonly #ticket: RoomTicket;
	readonly #listFile: string;
	readonly #held = new HeldTickets();
	readonly #connection: IrohConnectionManager;
	readonly #mesh: TopicMesh;
	readonly #supervisor: Supervisor;
	#peers: DocumentPeers | undefined;
	#storing: Promise<void> = Promise.resolve();

	/** @param folder Contains the node's key and the peer list. */
	constructor(doc: RoomDoc, ticket: RoomTicket, folder: string) {
		this.#doc = doc;
		this.#ticket = ticket;
		this.#listFile = path.join(folder, "peer-list");
		this.#connection = new IrohConnectionManager({
			clock: systemClock,
			log,
			folder,
			isOn: true,
			bind: bindAddresses("0.0.0.0", 0),
			protocols: Object.values(PROTOCOLS),
			relays: ticket.relay_url === undefined ? [] : [ticket.relay_url],
			relayToken: process.env.IROH_RELAY_TOKEN || undefined,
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
		]);
	}

	/** Whether the home server is connected. */
	get hasHome(): boolean {
		return this.#mesh.isIn(this.#ticket.gossip_topic, leaderOf(this.#ticket));
	}

	/** Whether the document is being synchronised with the home server or with another peer. */
	get isConnected(): boolean {
		return this.#doc.isCurrent || this.#standIns.length > 0;
	}

	/** Whether the document has everything that the home server, or another server in its absence, has stored. */
	get isCurrent(): boolean {
		return this.#doc.isCurrent || this.#standIns.some((link) => link.isCurrent);
	}

	/** Whether the home server, or another server in its absence, has stored every change. */
	get isSaved(): boolean {
		return this.#doc.unsaved === 0 || this.#standIns.some((link) => link.isSaved);
	}

	async start(): Promise<void> {
		await this.#supervisor.start();
	}

	async stop(): Promise<void> {
		await this.#supervisor.stop();
		await this.#storing;
	}

	/**
	 * Downloads a room's file from the first node that has it.
	 *
	 * @param address The file's URL path or content hash.
	 * @throws Error with each node's reason if none has sent the file
	 */
	async download(address: string, store: DownloadTarget["store"]): Promise<Blob> {
		const network = this.#connection;
		const hostOf = (peer: string) => network.hostOf(peer);
		const downloader = new FileDownloader({ clock: systemClock, hostOf, log, network });
		const reasons = new Set<string>();
		for (const source of sourcesOf(this.#ticket, this.#peers, this.#mesh.neighbours, address)) {
			try {
				return await downloader.download(source, { maxBytes: Number.POSITIVE_INFINITY, store });
			} catch (error) {
				reasons.add((error as Error).message);
			}
		}
		throw new Error([...reasons].join("; "));
	}

	/** The links to the peers with write access, while the home server is not connected. */
	get #standIns(): Link[] {
		return this.hasHome ? [] : (this.#peers?.writers ?? []);
	}

	#synchronise(scope: Scope): void {
		const services = { clock: systemClock, held: this.#held, mesh: this.#mesh, node: this.#connection };
		const peers = new DocumentPeers(this.#ticket, services, {
			doc: this.#doc,
			storedList: existsSync(this.#listFile) ? readFileSync(this.#listFile, "utf8") : undefined,
			storeList: (text) => {
				this.#storing = this.#storeList(text).catch((error: Error) =>
					console.error(`The room's peer list was not stored: ${error.message}`),
				);
				return this.#storing;
			},
			named: () => {},
			send: (deliver, rights) => {
				// This node stores nothing itself. The sync protocol recovers a dropped frame.
				if (rights === "write" || this.isSaved) deliver();
			},
			receive: async (link, frame) => link.receive(frame) === undefined,
		});
		this.#peers = peers;
		scope.defer(() => peers.close());
		scope.every(BEAT_MS, () => {
			this.#doc.beat();
			peers.beat();
		});
	}

	async #storeList(text: string): Promise<void> {
		const unfinished = `${this.#listFile}.part`;
		await writeFile(unfinished, text);
		await rename(unfinished, this.#listFile);
	}
}
