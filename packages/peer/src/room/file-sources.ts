import type { PeerAddress } from "../network/peer-address.ts";
import type { HeldTicket } from "./held-tickets.ts";
import { encodeTicket, leaderAddress, type RoomTicket } from "./room-ticket.ts";

/** A file request from one server to another. */
type FileRequest = {
	/** The file's URL path, or its content hash. */
	readonly address: string;
	/** Whether the requester accepts an HTTP download. Servers that do not know this field send the file directly. */
	readonly borrows?: boolean;
} & (
	| /** Request to the server that leads the room's document. */ { readonly ticket: string }
	/** Request from the leader or a listed peer to a follower, identified by the document's id. */
	| { readonly document: string }
);

/** A server that may have a file, and the request that authorises fetching it. */
export interface Source {
	readonly peer: PeerAddress;
	readonly question: FileRequest;
}

/**
 * Returns the nodes from which a ticket holder can request a file, in the order in which it should try them.
 *
 * Read-only peers are omitted, because the sender states a file's hash and could therefore replace its content.
 * @param connected The ids of the connected nodes.
 */
export function sourcesOf(
	ticket: RoomTicket,
	peers: Pick<HeldTicket, "list" | "rightsOf"> | undefined,
	connected: ReadonlySet<string>,
	address: string,
): Source[] {
	const home = { peer: leaderAddress(ticket), question: { address, ticket: encodeTicket(ticket) } };
	const question = { address, document: ticket.docs_namespace };
	const others = (peers?.list?.peers ?? [])
		.filter(({ node_id }) => connected.has(node_id) && peers?.rightsOf(node_id) === "write")
		.map(({ addrs, node_id }) => ({ peer: { id: node_id, direct: addrs }, question }));
	return connected.has(home.peer.id) ? [home, ...others] : [...others, home];
}
