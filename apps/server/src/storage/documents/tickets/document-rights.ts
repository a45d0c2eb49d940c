import { createHash } from "node:crypto";
import {
	askOnce,
	encodeTicket,
	frame,
	isExpired,
	type Link,
	leaderAddress,
	leaderOf,
	listenOnce,
	MAX_PEER_LIST_LENGTH,
	MAX_SHOWN_TICKETS,
	type PeerList,
	PROTOCOLS,
	type RoomTicket,
	readAddresses,
	readTicket,
	signPeerList,
	signTicket,
} from "@sensocto/peer";
import { isRecord, ListenerSet } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { PendingWrites } from "../../../infrastructure/pending-writes.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import { SerialQueue } from "../../../infrastructure/serial-queue.ts";
import { reachesSamples } from "../../../policy/tickets.ts";
import type { IrohConnectionManager } from "../../iroh/iroh-connection-manager.ts";
import type { StoredRoster, TicketFields } from "../peers/peer-roster.ts";
import { DocumentEndpoint, type DocumentEndpointContext } from "./document-endpoint.ts";
import type { TicketIssuer, TicketIssuers } from "./ticket-issuers.ts";
import type { SharedDocument, TicketRows } from "./ticket-rows.ts";

/** Interval for removing revoked and expired peers from the peer lists, in ms. */
const BEAT_MS = 1_000;

/** Maximum number of network addresses in a ticket. */
const MAX_ADDRESSES = 16;

/** Dependencies of {@link DocumentRights}. */
export interface DocumentRightsContext extends Pick<DocumentEndpointContext, "bus" | "call" | "mesh"> {
	/** Whether people without an account can join rooms. */
	readonly admitsGuests: boolean;
	readonly clock: Clock;
	readonly log: Logger;
	readonly retries: Pick<Retries, "run">;
	readonly node: Pick<IrohConnectionManager, "accept" | "connect" | "identity" | "state">;
	/** Returns the relay through which this node is reached when a direct connection is impossible. */
	readonly relay: () => Promise<string | undefined>;
	readonly issuers: Pick<TicketIssuers, "add" | "check" | "hasIssuer" | "isRevoked">;
	readonly rows: Pick<TicketRows, "roster" | "share" | "shared" | "storeRoster" | "unshare">;
}

/** The rights and lifetime of a requested ticket. */
export interface TicketRequest {
	readonly rights: RoomTicket["rights"];
	readonly lifetimeS: number;
	readonly issuer?: TicketIssuer | undefined;
}

/**
 * Issues and checks the tickets that grant remote access to the documents that this server leads.
 *
 * 1. A ticket is valid for one document until it expires, its issuer loses access or all of the document's tickets
 *    are revoked.
 * 2. A document has an endpoint ({@link DocumentEndpoint}) while it has tickets. Its worker starts when a peer connects.
 * 3. Every revocation results in a newer peer list, with which the peers enforce it among themselves.
 * 4. Listed peers send each other all files, so the holder of a ticket that reaches no samples is not listed.
 */
export class DocumentRights implements Worker {
	/** The rosters that are not stored yet, by room. */
	readonly unsavedRosters: PendingWrites<string, StoredRoster>;
	/** Called when all of a room's tickets have been revoked. */
	readonly revocations = new ListenerSet<[roomId: string]>();
	readonly #context: DocumentRightsContext;
	/** Keeps a slow read from closing the endpoint of a ticket that was issued meanwhile. */
	readonly #updates = new SerialQueue();
	/** By room. */
	readonly #endpoints = new Map<string, { readonly topicId: string; readonly endpoint: DocumentEndpoint }>();
	/** Whether the endpoints have been read from the database, so that a topic without one is known to be revoked. */
	#isLoaded = false;
	/** The `issued_at` of the last signed peer list. */
	#listedAt = 0;

	constructor(context: DocumentRightsContext) {
		this.#context = context;
		this.unsavedRosters = new PendingWrites({
			name: "Peer lists",
			log: context.log,
			delayMs: 0,
			batchSize: 1,
			write: async (batch) => {
				for (const [roomId, roster] of batch) await context.rows.storeRoster(roomId, roster);
			},
		});
	}

	start(scope: Scope): void {
		this.unsavedRosters.start(scope);
		scope.defer(() => {
			this.#isLoaded = false;
			for (const { endpoint } of this.#endpoints.values()) endpoint.close();
			this.#endpoints.clear();
		});
		const answer = async (question: unknown, link: Link) => this.#answerRevocation(question, link);
		scope.defer(this.#context.node.accept(PROTOCOLS.revocation, (link) => listenOnce(link, answer)));
		scope.every(BEAT_MS, () => {
			for (const { endpoint } of this.#endpoints.values()) endpoint.beat();
		});
		// In the background, so that a database outage does not delay the start.
		const { signal } = scope;
		void this.#context.retries.run("load the shared documents", () => this.#openAll(signal), { signal });
	}

	stop(): Promise<void> {
		return this.unsavedRosters.stop();
	}

	/** Issues a ticket for a room's document. @throws SensoctoError `room_not_found`, `led_elsewhere` */
	async issue(
		room: { readonly id: string; readonly name: string },
		wanted: TicketRequest,
	): Promise<RoomTicket> {
		const { clock, issuers, node, rows } = this.#context;
		const relay = await this.#context.relay();
		const now = clock.now();
		const document = await this.#updates.run(async () => {
			const shared = await rows.share(room.id, now);
			this.#open(shared);
			return shared;
		});
		const { identity } = node;
		const addrs = this.#addresses;
		const createdAt = Math.floor(now / 1_000);
		const fields = {
			room_id: room.id,
			room_name: room.name,
			docs_namespace: document.docId,
			gossip_topic: topicOf(document),
			...(wanted.rights === "write" && { docs_secret: document.secret }),
			bootstrap_peers: [{ node_id: identity.id, addrs, relay_url: relay ?? null }],
			...(relay !== undefined && { relay_url: relay }),
			created_at: createdAt,
			expires_at: createdAt + wanted.lifetimeS,
			rights: wanted.rights,
		};
		let ticket = signTicket(fields, identity);
		// Tickets issued in the same second would be identical. Vary the expiry time, so that each issuer's ticket can be
		// revoked separately.
		while (!(await issuers.add(ticket, wanted.issuer)))
			ticket = signTicket({ ...fields, expires_at: ticket.expires_at - 1 }, identity);
		return ticket;
	}

	/** Revokes all of a room's tickets and disconnects the peers that used them. */
	async revokeAll(roomId: string): Promise<void> {
		await this.#context.rows.unshare(roomId);
		this.revoked(roomId);
	}

	/** Disconnects a room's peers and rejects its tickets, after the revocation has been stored. */
	revoked(roomId: string): void {
		this.revocations.emit(roomId);
		this.#close(roomId);
	}

	/** Opens or closes a room's endpoint to match the database, for example after a deletion or restore. */
	follow(roomId: string): Promise<void> {
		return this.#updates.run(async () => {
			const [document] = await this.#context.rows.shared(roomId);
			if (document === undefined) this.#close(roomId);
			else this.#open(document);
		});
	}

	/** Sends a room's new name to the servers that share it. */
	rename(roomId: string, name: string): void {
		this.#endpoints.get(roomId)?.endpoint.rename(name);
	}

	/** Whether tickets have been issued for a room's document. */
	isShared(roomId: string): boolean {
		return this.#endpoints.has(roomId);
	}

	/** Returns the id of the topic in which a room's document is shared, or undefined if it has no tickets. */
	topicOf(roomId: string): string | undefined {
		return this.#endpoints.get(roomId)?.topicId;
	}

	/** Whether connections to other servers are enabled. */
	get isConnecting(): boolean {
		const { kind } = this.#context.node.state;
		return kind !== "off" && kind !== "missing";
	}

	/** Whether this server issued the ticket. */
	isOwn(ticket: RoomTicket): boolean {
		return leaderOf(ticket) === this.#context.node.identity.id;
	}

	/** Whether a ticket was issued by this server and is still valid. */
	isValid(ticket: RoomTicket): boolean {
		return (
			this.#endpoints.get(ticket.room_id)?.topicId === ticket.gossip_topic &&
			!isExpired(ticket, this.#context.clock.now()) &&
			this.isOwn(ticket) &&
			!this.#context.issuers.isRevoked(ticket)
		);
	}

	/** Checks now whether a ticket's session or token has ended, which {@link isValid} otherwise learns within a second. */
	refresh(ticket: RoomTicket): Promise<void> {
		return this.#context.issuers.check(ticket);
	}

	/** Asks a ticket's home server whether it has revoked the ticket. Returns false if it does not respond. */
	askWhetherRevoked(ticket: RoomTicket): Promise<boolean> {
		const target = { peer: leaderAddress(ticket), protocol: PROTOCOLS.revocation };
		const question = { ticket: encodeTicket(ticket), alone: true };
		return askOnce(this.#context, target, question, MAX_PEER_LIST_LENGTH).then(
			() => true,
			() => false,
		);
	}

	/** Returns the room id of a valid ticket of this server, otherwise undefined. */
	opens(text: string): string | undefined {
		return this.#read(text)?.room_id;
	}

	/** Whether a text is a valid ticket whose holder may get attached recordings. */
	opensRecordings(text: string): boolean {
		const ticket = this.#read(text);
		return ticket !== undefined && this.#reachesSamples(ticket);
	}

	/** Returns the ids of the nodes that are connected to a room's document with a ticket. */
	visitors(roomId: string): string[] {
		return this.#endpoints.get(roomId)?.endpoint.visitors ?? [];
	}

	/** Whether a node is one of a room's {@link visitors}. */
	isAdmitted(roomId: string, peer: string): boolean {
		return this.#endpoints.get(roomId)?.endpoint.isAdmitted(peer) ?? false;
	}

	/** Returns the ids of the {@link visitors} with write access. */
	writers(roomId: string): string[] {
		return this.#endpoints.get(roomId)?.endpoint.writers ?? [];
	}

	/** Whether a node that presents these space-separated tickets may connect. */
	admits(proof: Uint8Array): boolean {
		const texts = Buffer.from(proof).toString().split(" ", MAX_SHOWN_TICKETS);
		return texts.some((text) => this.#read(text) !== undefined);
	}

	get #addresses(): string[] {
		const { state } = this.#context.node;
		return state.kind === "up" ? state.addresses.slice(0, MAX_ADDRESSES) : [];
	}

	/** Parses a ticket. Returns undefined unless it is valid. */
	#read(text: string): RoomTicket | undefined {
		const ticket = readTicket(text);
		return ticket !== undefined && this.isValid(ticket) ? ticket : undefined;
	}

	#reachesSamples({ created_at, expires_at, rights, signature }: TicketFields): boolean {
		const { admitsGuests, issuers } = this.#context;
		const hasIssuer = issuers.hasIssuer({ signature });
		return reachesSamples({ hasIssuer, lifetimeS: expires_at - created_at, rights }, admitsGuests);
	}

	/**
	 * Sends the list that revokes all peers to one that was not connected when its room's tickets were revoked. With
	 * `alone`, the revocation of just this ticket gets an empty response.
	 */
	#answerRevocation(question: unknown, link: Link): void {
		const { alone, ticket: text } = isRecord(question) ? question : {};
		const ticket = typeof text === "string" ? readTicket(text) : undefined;
		if (ticket === undefined || !this.isOwn(ticket)) throw new Error("expected a ticket of this server");
		if (alone === true && this.#context.issuers.isRevoked(ticket)) return link.write(frame(0));
		const { gossip_topic, room_id } = ticket;
		if (!this.#isLoaded || this.topicOf(room_id) === gossip_topic) throw new Error("not revoked");
		const list = this.#signList({ gossip_topic, issued_at: 0, peers: [], roots: [] });
		link.write(frame(0, Buffer.from(list.text)));
	}

	#signList(roster: StoredRoster): PeerList {
		const { clock, node } = this.#context;
		this.#listedAt = Math.max(Math.floor(clock.now()), this.#listedAt + 1, roster.issued_at + 1);
		// Anyone with a revoked ticket can get an empty list.
		const home_addrs = roster.peers.length === 0 ? [] : readAddresses(this.#addresses.join(" "));
		return signPeerList({ ...roster, home_addrs, issued_at: this.#listedAt }, node.identity);
	}

	async #openAll(signal: AbortSignal): Promise<void> {
		const documents = await this.#context.rows.shared();
		if (signal.aborted) return;
		for (const document of documents) this.#open(document);
		this.#isLoaded = true;
	}

	#open(document: SharedDocument): void {
		const { roomId } = document;
		const topicId = topicOf(document);
		if (this.#endpoints.get(roomId)?.topicId === topicId) return;
		this.#close(roomId);
		const { bus, call, clock, issuers, mesh, node, rows } = this.#context;
		const read = (text: string) => {
			const ticket = this.#read(text);
			return ticket?.room_id === roomId ? ticket : undefined;
		};
		const endpoint = new DocumentEndpoint(document, topicId, {
			bus,
			call,
			mesh,
			holds: (ticket) => this.isValid(ticket),
			read,
			roster: {
				clock,
				isUp: () => node.state.kind === "up",
				mayList: (ticket) => !issuers.isRevoked(ticket) && this.#reachesSamples(ticket),
				sign: (roster) => this.#signList(roster),
				load: async () => this.unsavedRosters.get(roomId) ?? rows.roster(roomId),
				save: (roster) => this.unsavedRosters.mark(roomId, roster),
			},
		});
		this.#endpoints.set(roomId, { topicId, endpoint });
	}

	#close(roomId: string): void {
		const endpoint = this.#endpoints.get(roomId)?.endpoint;
		endpoint?.announceRevocation();
		endpoint?.close();
		this.#endpoints.delete(roomId);
		this.unsavedRosters.delete(roomId);
	}
}

/** Derives a document's topic id. A new secret results in a new topic. */
const topicOf = ({ docId, secret }: SharedDocument): string =>
	createHash("sha256").update(`sensocto room document ${docId} ${secret}`).digest("hex");
