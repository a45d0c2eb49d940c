import { bytesToHex, randomBytes } from "@noble/hashes/utils.js";
import loadIroh, { Endpoint } from "@sensocto/iroh-wasm";
import { PEER_ID_PREFIX } from "@sensocto/protocol";
import { loadAutomerge } from "@sensocto/room-doc";
import { type Clock, Supervisor, systemClock } from "@sensocto/supervision";
import { TopicMesh } from "../mesh/topic-mesh.ts";
import { PROTOCOLS } from "../network/protocols.ts";
import { DocumentPeers } from "../room/document-peers.ts";
import { sourcesOf } from "../room/file-sources.ts";
import { HeldTickets } from "../room/held-tickets.ts";
import type { RoomTicket } from "../room/room-ticket.ts";
import { commandMedia, commandScene, type MediaCommand, type SceneCommand } from "./document-lists.ts";
import { downloadFile } from "./download-file.ts";
import { contentOf, type PeerContent, type PeerStatus } from "./peer-view.ts";
import { type PeerStorage, StoredCopy } from "./stored-copy.ts";
import { WasmNetwork } from "./wasm-network.ts";

const BEAT_MS = 10_000;
/** Lifetime of this browser's presence, in ms. It outlasts two heartbeats. */
const PRESENCE_MS = 25_000;
/** Time without the relay after which it counts as unreachable, in ms. */
const RELAY_MS = 5_000;

/** The system clock's timeouts need `setImmediate`, which browsers lack. */
const clock: Clock = {
	...systemClock,
	setTimeout: (callback, ms) => setTimeout(callback, ms),
	clearTimeout: (timer) => clearTimeout(timer as number),
};

const log = {
	debug: () => {},
	info: () => {},
	error: (cause: object, message: string) => reportError(new Error(message, { cause })),
};

/** Settings of a {@link BrowserPeer}. */
export interface BrowserPeerOptions {
	readonly ticket: RoomTicket;
	readonly relayUrl: string;
	readonly pass: string | undefined;
	/** URLs of the two WebAssembly modules. */
	readonly modules: { readonly automerge: string; readonly iroh: string };
	readonly storage: PeerStorage;
	/** Returns the best estimate of the servers' time, in ms since 1970. */
	readonly now: () => number;
}

/** A browser as a peer of one room. It runs until its worker ends, and only one may use a storage at a time. */
export class BrowserPeer {
	readonly #options: BrowserPeerOptions;
	readonly #copy: StoredCopy;
	readonly #endpoint: Endpoint;
	readonly #network: WasmNetwork;
	readonly #held = new HeldTickets();
	readonly #mesh: TopicMesh;
	readonly #ownId: string;
	#peers!: DocumentPeers;
	#name = "";
	/** The name that the home server last sent. It sends one to each peer that it admits. */
	#roomName: string | undefined;
	/** Monotonic time at which the relay was last seen connected, or of the start. */
	#onlineAt = clock.monotonic();

	private constructor(options: BrowserPeerOptions, copy: StoredCopy, endpoint: Endpoint) {
		this.#options = options;
		this.#copy = copy;
		this.#endpoint = endpoint;
		this.#ownId = PEER_ID_PREFIX + endpoint.id.slice(0, 16);
		this.#network = new WasmNetwork(endpoint, clock);
		this.#mesh = new TopicMesh({
			clock,
			log,
			network: this.#network,
			random: Math.random,
			admits: (peer, proof) => this.#held.admits(peer, proof),
			proof: (peer) => this.#held.proofFor(peer),
		});
	}

	/** Opens the stored copy, and connects in the background. */
	static async open(options: BrowserPeerOptions): Promise<BrowserPeer> {
		const { modules, now, pass, relayUrl, storage, ticket } = options;
		await Promise.all([loadIroh({ module_or_path: modules.iroh }), loadAutomerge(modules.automerge)]);
		// The peer list gives rights to a key, so each ticket has its own.
		const keyName = `key ${ticket.signature}`;
		const key = (await storage.get<Uint8Array>(keyName)) ?? randomBytes(32);
		await storage.set(keyName, key).catch(() => {}); // The copy reports a failing storage.
		const endpoint = await Endpoint.create(key, relayUrl, pass, [PROTOCOLS.mesh]);
		const peer = new BrowserPeer(
			options,
			await StoredCopy.open(storage, now, ticket.rights === "read"),
			endpoint,
		);
		await peer.#synchronise();
		return peer;
	}

	get content(): PeerContent {
		return contentOf(this.#copy.doc, this.#options, this.#ownId);
	}

	/** Returns the current status. Call it regularly, because it also tracks the relay. */
	checkStatus(): PeerStatus {
		const { list, size, status } = this.#peers;
		const { participants } = this.#copy.doc.state;
		const isRevoked = list?.peers.length === 0 && status.state === "refused";
		return {
			ownId: this.#ownId,
			roomName: this.#roomName ?? this.#options.ticket.room_name,
			hasJoined: this.#roomName !== undefined,
			people: Object.entries(participants).map(([id, { name, server }]) => ({ id, name, server })),
			relay: this.#checkRelay(),
			home: isRevoked ? "revoked" : status.state,
			peers: size,
			savedOn: this.#savedOn,
			hasStorageFailed: this.#copy.state === "failed",
		};
	}

	/** Calls `listener` for each change of the {@link content}. */
	onContent(listener: () => void): void {
		this.#copy.doc.subscribe(([part]) => {
			if (part !== "participants" && part !== "ticks") listener();
		});
	}

	/** Sets the name under which this browser is present and writes annotations. */
	rename(name: string): void {
		this.#name = name;
		this.#showPresence();
	}

	annotate(id: string, text: string): void {
		const at = Math.round(this.#options.now());
		const author = { id: this.#ownId, name: this.#name };
		this.#copy.doc.putAnnotation({
			id,
			type: "note",
			at,
			data: { text },
			sensor_id: null,
			author,
			created_at: new Date(at).toISOString(),
		});
	}

	removeAnnotation(id: string): void {
		this.#copy.doc.removeAnnotation(id);
	}

	/** Applies a panel's request. @throws SensoctoError if an item cannot be added */
	ask(surface: string, request: object): void {
		const { doc } = this.#copy;
		if (surface === "object3d") return commandScene(doc, request as SceneCommand, this.#ownId);
		const command = { ...request, id: bytesToHex(randomBytes(16)) } as MediaCommand;
		commandMedia(doc, this.#options, command, this.#ownId);
	}

	/** Downloads a file from the first node that has it. @throws Error with the nodes' reasons */
	async download(address: string): Promise<Blob> {
		const reasons = new Set<string>();
		for (const source of sourcesOf(this.#options.ticket, this.#peers, this.#mesh.neighbours, address)) {
			// Other browsers have no addresses, and store no files.
			if ("document" in source.question && source.peer.direct?.length === 0) continue;
			try {
				return await downloadFile(this.#network, clock, source);
			} catch (error) {
				reasons.add((error as Error).message);
			}
		}
		throw new Error([...reasons].join("; "));
	}

	get #savedOn(): PeerStatus["savedOn"] {
		if (this.#copy.doc.unsaved === 0) return "home";
		if (this.#peers.writers.some((link) => link.isSaved)) return "peer";
		return this.#copy.state === "stored" ? "device" : "nowhere";
	}

	#checkRelay(): PeerStatus["relay"] {
		const now = clock.monotonic();
		if (this.#endpoint.isOnline || this.#mesh.neighbours.size > 0) {
			this.#onlineAt = now;
			return "connected";
		}
		return now - this.#onlineAt < RELAY_MS ? "connecting" : "unreachable";
	}

	async #synchronise(): Promise<void> {
		const { storage, ticket } = this.#options;
		const copy = this.#copy;
		const network = this.#network;
		const listName = `list ${ticket.signature}`;
		const storedList = await storage.get<string>(listName);
		this.#roomName = await storage.get<string>("name");
		await new Supervisor("Peer", { strategy: "one_for_one", clock }, [
			{ id: "TopicMesh", create: () => this.#mesh },
		]).start();
		const node = {
			connect: network.connect.bind(network),
			identity: network,
			state: { kind: "up", addresses: [] },
		} as const;
		const services = { clock, held: this.#held, mesh: this.#mesh, node };
		this.#peers = new DocumentPeers(ticket, services, {
			doc: copy.doc,
			storedList,
			storeList: (text) => storage.set(listName, text),
			named: (name) => {
				if (name === this.#roomName) return;
				this.#roomName = name;
				storage.set("name", name).catch(() => {}); // The copy reports a failing storage.
			},
			send: (deliver, rights) => {
				if (rights === "write") return deliver();
				// The sync protocol recovers a dropped frame.
				void copy.stored().then((isStored) => isStored && deliver());
			},
			receive: async (link, frame) => link.receive(frame) === undefined,
		});
		clock.setInterval(() => this.#beat(), BEAT_MS);
	}

	#beat(): void {
		if (this.#copy.state === "failed") this.#copy.store();
		this.#copy.doc.beat();
		this.#peers.beat();
		this.#showPresence();
	}

	#showPresence(): void {
		const { now, relayUrl } = this.#options;
		const person = { name: this.#name, role: null, sessions: 1, panel: null, cursor: null };
		this.#copy.doc.show(
			"participants",
			this.#ownId,
			{ ...person, server: new URL(relayUrl).host, last_seen: now() },
			PRESENCE_MS,
		);
	}
}
