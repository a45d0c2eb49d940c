import { DAY_S } from "@sensocto/protocol";
import { type Identity, personOf } from "./identity.ts";
import { may } from "./may.ts";
import { hasOnlyTicket, type RoomResource } from "./rooms.ts";

/** Lifetime of the ticket that a room code gets, in seconds. */
export const CODE_TICKET_S = DAY_S;

/** A valid room ticket in a permission check. */
export interface TicketResource {
	readonly rights: "read" | "write";
	readonly lifetimeS: number;
	/** Whether a caller who can see the room is recorded as its issuer. */
	readonly hasIssuer: boolean;
}

/**
 * Whether a ticket's holder may get the samples of the room's attached recordings.
 *
 * Anyone who has a room's code gets a ticket without an issuer, so its holder is a guest, and gets no more than a guest
 * could by joining. Earlier versions recorded no issuer in open mode either. Those tickets count as issued if a code
 * cannot have produced them.
 */
export function reachesSamples(
	{ hasIssuer, lifetimeS, rights }: TicketResource,
	admitsGuests: boolean,
): boolean {
	const mayBeForCode = !hasIssuer && rights === "read" && lifetimeS <= CODE_TICKET_S;
	return admitsGuests || !mayBeForCode;
}

/**
 * Whether a ticket admits a caller as a member on the room's home server. A member sees live signals and stays after the
 * ticket's revocation, so the caller must be able to join without it.
 */
export const admitsAtHome = (who: Identity, room: RoomResource): boolean => may(who, "see", room);

/** Whether a caller gets only what a ticket shares, which excludes the room's code and its calls. */
export function isLimitedByTicket(who: Identity, room: RoomResource): boolean {
	const person = personOf(who);
	return person !== null && hasOnlyTicket(person.id, room) && !may(who, "change", room);
}

/** A node at a relay in a permission check. */
export interface RelayedNode {
	/** The room of the node's pass, or undefined for a server, which has the relay's token. */
	readonly roomId: string | undefined;
	/** Whether the node's ticket is still valid, as far as the relay knows. */
	isAdmitted(): boolean;
}

/**
 * Whether a relay forwards datagrams between two nodes. A pass reaches the servers, which check the ticket themselves,
 * and the other holders of its room.
 */
export function mayRelay(from: RelayedNode, to: RelayedNode): boolean {
	if (from.roomId === undefined || to.roomId === undefined) return true;
	return from.roomId === to.roomId && from.isAdmitted() && to.isAdmitted();
}
