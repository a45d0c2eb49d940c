import { roomTicketSchema } from "@sensocto/protocol/schemas";
import type { z } from "zod";
import { isSignedBy, signAs } from "#ed25519";
import { decodeJson, encodeJson } from "../bytes.ts";
import type { NodeIdentity } from "../network/node-identity.ts";
import type { PeerAddress } from "../network/peer-address.ts";

/** A bearer credential for a room's document, signed by the node that leads it. */
export type RoomTicket = Readonly<z.infer<typeof roomTicketSchema>>;

/** Maximum length of an encoded ticket, in characters. */
export const MAX_TICKET_LENGTH = 8_192;

/** Signs a ticket as the node in its `bootstrap_peers`. */
export const signTicket = (fields: Omit<RoomTicket, "signature">, node: NodeIdentity): RoomTicket => ({
	...fields,
	signature: signAs(node, signedText(fields)),
});

/** Encodes a ticket for sharing, as JSON in base64url. */
export const encodeTicket = (ticket: RoomTicket): string => encodeJson(ticket);

/**
 * Parses a ticket, or a link that contains one, and verifies its signature.
 *
 * Only the issuing node knows whether it has been revoked.
 * @returns undefined if the text is malformed or forged
 */
export function readTicket(text: string): RoomTicket | undefined {
	if (text.length > MAX_TICKET_LENGTH) return undefined;
	const encoded = /[?&#]ticket=([\w-]+)/.exec(text)?.[1] ?? text.trim();
	const { data: ticket } = roomTicketSchema.safeParse(decodeJson(encoded));
	if (ticket === undefined || (ticket.rights === "write") !== (ticket.docs_secret !== undefined))
		return undefined;
	return isSignedBy(leaderOf(ticket), signedText(ticket), ticket.signature) ? ticket : undefined;
}

/** Id of the node that leads the document. */
export const leaderOf = ({ bootstrap_peers }: Pick<RoomTicket, "bootstrap_peers">): string =>
	bootstrap_peers[0]!.node_id;

/** Returns the network address of the document's leader. */
export const leaderAddress = ({ bootstrap_peers }: Pick<RoomTicket, "bootstrap_peers">): PeerAddress => {
	const { addrs, node_id } = bootstrap_peers[0]!;
	return { id: node_id, direct: addrs };
};

/** Whether a ticket, a peer list or one of its entries has expired. @param now In ms since 1970. */
export const isExpired = ({ expires_at }: Pick<RoomTicket, "expires_at">, now: number): boolean =>
	expires_at * 1_000 <= now;

/** Returns the canonical form of a ticket for signing. Its prefix distinguishes it from all other signed data. */
const signedText = (ticket: Omit<RoomTicket, "signature">): string =>
	JSON.stringify([
		"sensocto room ticket 1",
		ticket.room_id,
		ticket.room_name,
		ticket.docs_namespace,
		ticket.gossip_topic,
		ticket.docs_secret ?? null,
		ticket.bootstrap_peers.map(({ addrs, node_id, relay_url }) => [node_id, addrs, relay_url]),
		ticket.relay_url ?? null,
		ticket.created_at,
		ticket.expires_at,
		ticket.rights,
	]);
