import { isExpired, leaderOf, type RoomTicket, readPeerList, readTicket } from "@sensocto/peer";
import { SensoctoError } from "@sensocto/protocol";
import type { ResponseBody, roomHomeServerSchema } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { SerialQueue } from "../../../infrastructure/serial-queue.ts";
import { hasOnlyTicket, isHostRole } from "../../../policy/rooms.ts";
import type { DocumentHealth } from "../../../storage/documents/document-health.ts";
import type { DocumentRegistry } from "../../../storage/documents/document-registry.ts";
import type { DocumentRights } from "../../../storage/documents/tickets/document-rights.ts";
import type { TicketRows } from "../../../storage/documents/tickets/ticket-rows.ts";
import type { Memberships } from "../memberships.ts";
import type { Room } from "../room.ts";
import { DEFAULT_DETAILS } from "../room-resources.ts";
import type { RoomStore } from "../room-store.ts";

/** Interval for restarting the document workers of rooms that have a peer list, in ms. */
const REOPEN_MS = 30_000;

/** State of the connection to a room's leader: the remote server that hosts the room. */
type RoomLeader = NonNullable<ResponseBody<typeof roomHomeServerSchema>["leader"]>;

/** Dependencies of {@link RemoteRooms}. */
export interface RemoteRoomsContext {
	readonly clock: Clock;
	readonly documents: Pick<DocumentRegistry, "call">;
	readonly health: Pick<DocumentHealth, "of">;
	readonly memberships: Pick<Memberships, "leave">;
	readonly rights: Pick<DocumentRights, "askWhetherRevoked" | "isValid" | "isConnecting" | "isOwn">;
	readonly rows: TicketRows;
	readonly store: RoomStore;
}

/**
 * Manages rooms that are hosted on other servers. Each is represented by a local room that contains this server's own
 * people and sensors.
 *
 * All tickets for the same document lead to the same local room.
 */
export class RemoteRooms implements Worker {
	readonly #context: RemoteRoomsContext;
	/** Serialises `open` calls, so that two people with the same ticket get the same room. */
	readonly #queue = new SerialQueue();

	constructor(context: RemoteRoomsContext) {
		this.#context = context;
	}

	/** Synchronises all remote rooms. The worker of a room without a peer list stops again when it is idle. */
	start(scope: Scope): void {
		scope.run(this.#synchronise(scope, () => true));
		// The other peers depend on this server, so a worker that has crashed or lost its node must not wait for a client.
		const { clock, rights } = this.#context;
		const hasPeers = (text: string | null): boolean => {
			const list = readPeerList(text ?? "");
			return list !== undefined && !isExpired(list, clock.now());
		};
		scope.every(REOPEN_MS, () => rights.isConnecting && this.#synchronise(scope, hasPeers));
	}

	/**
	 * Returns the local room for a ticket, creating it if necessary.
	 *
	 * @param owner Returns the owner's id for a new room.
	 * @throws SensoctoError `ticket_over`, `not_connected`, `room_full`, and any error of `owner`
	 */
	async open(ticket: RoomTicket, owner: () => Promise<string>): Promise<Room> {
		// Outside the queue, so that a slow home server delays no other join.
		if (await this.#isRevokedAtHome(ticket)) throw new SensoctoError("ticket_over");
		return this.#queue.run(() => this.#open(ticket, owner));
	}

	/** Returns the state of a room's synchronisation with its leader, or null if this server leads the room. */
	async leader(roomId: string): Promise<RoomLeader | null> {
		const { clock, documents, health } = this.#context;
		const ticket = await this.#ticketOf(roomId);
		if (ticket === undefined) return null;
		// The call also starts an idle worker. If it fails, the health reports show that the room is not synchronised.
		const projection = await documents.call(roomId, { kind: "read projection" }).catch(() => undefined);
		const { state: reported, syncedAt } = health.of(roomId);
		const state = isExpired(ticket, clock.now()) ? "expired" : reported;
		const hasEnded = state === "expired" || state === "refused";
		return {
			state: state === "stalled" ? "away" : state,
			is_stalled: state === "stalled",
			synced_at: syncedAt,
			ticket_expires_at: ticket.expires_at,
			room: hasEnded ? null : ((projection as RoomLeader["room"]) ?? null),
		};
	}

	/** Returns the number of peers that this server is connected to for a remote room, without its leader. */
	peers(roomId: string): number {
		return this.#context.health.of(roomId).peers;
	}

	async #ticketOf(roomId: string): Promise<RoomTicket | undefined> {
		const [visit] = await this.#context.rows.visiting({ roomId });
		return visit && readTicket(visit.ticket);
	}

	async #synchronise(scope: Scope, isWanted: (peerList: string | null) => boolean): Promise<void> {
		const { documents, rows } = this.#context;
		// A room that fails now is synchronised later, or when a client joins it.
		for (const { peerList, roomId } of await rows.visiting().catch(() => [])) {
			if (scope.signal.aborted) return;
			// Any call starts the worker. This one returns no content.
			if (isWanted(peerList)) await documents.call(roomId, { kind: "is withheld" }).catch(() => {});
		}
	}

	async #open(ticket: RoomTicket, owner: () => Promise<string>): Promise<Room> {
		const { clock, rights, store } = this.#context;
		const isOwn = rights.isOwn(ticket);
		if (isOwn ? !rights.isValid(ticket) : isExpired(ticket, clock.now()))
			throw new SensoctoError("ticket_over");
		if (isOwn) return store.get(ticket.room_id);
		if (!rights.isConnecting) throw new SensoctoError("not_connected");
		const copy = await this.#copyFor(ticket);
		if (copy !== undefined) return this.#rejoin(store.get(copy.roomId), copy.known, ticket);
		const room = await store.make(await owner(), { ...DEFAULT_DETAILS, name: ticket.room_name.trim() });
		await this.#visit(room, ticket);
		return room;
	}

	/** Returns the local room for a ticket's document, with the ticket that it uses. */
	async #copyFor(ticket: RoomTicket): Promise<{ roomId: string; known: RoomTicket } | undefined> {
		for (const visit of await this.#context.rows.visiting({ docId: ticket.docs_namespace })) {
			const known = readTicket(visit.ticket);
			// Compare the leaders too, because anyone can sign a ticket that contains this document's id.
			if (known !== undefined && leaderOf(known) === leaderOf(ticket)) return { roomId: visit.roomId, known };
		}
		return undefined;
	}

	/** Whether a ticket would open an existing copy, although its reachable home server has revoked it. */
	async #isRevokedAtHome(ticket: RoomTicket): Promise<boolean> {
		const { health, rights } = this.#context;
		const copy = await this.#copyFor(ticket);
		if (copy === undefined || health.of(copy.roomId).state === "away") return false;
		return rights.askWhetherRevoked(ticket);
	}

	async #rejoin(room: Room, known: RoomTicket, ticket: RoomTicket): Promise<Room> {
		const { clock, memberships } = this.#context;
		if (ticket.gossip_topic !== known.gossip_topic) {
			if (ticket.created_at < known.created_at) throw new SensoctoError("ticket_over");
			// All earlier tickets are revoked, so their holders must not get the content that the new one brings.
			for (const [id, role] of [...room.members])
				if (hasOnlyTicket(id, room) && !isHostRole(role)) await memberships.leave(room, id);
		}
		if (isBetter(ticket, known, clock.now())) await this.#visit(room, ticket);
		return room;
	}

	async #visit(room: Room, ticket: RoomTicket): Promise<void> {
		const { documents, rows, store } = this.#context;
		await rows.visit(room.id, ticket);
		await store.follows(room, ticket.rights);
		await documents.call(room.id, { kind: "follow", ticket });
	}
}

/** Whether a ticket should replace the known one, because it grants more access or expires later. */
function isBetter(ticket: RoomTicket, known: RoomTicket, now: number): boolean {
	if (ticket.gossip_topic !== known.gossip_topic || isExpired(known, now)) return true;
	if (ticket.rights !== known.rights) return ticket.rights === "write";
	return ticket.expires_at > known.expires_at;
}
