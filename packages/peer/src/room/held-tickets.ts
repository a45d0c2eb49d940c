import { decodeText, encodeText } from "../bytes.ts";
import { type PeerList, readPeerList } from "./peer-list.ts";
import { encodeTicket, leaderOf, type RoomTicket } from "./room-ticket.ts";

/** Maximum number of tickets that a node presents, or that are checked, per connection. */
export const MAX_SHOWN_TICKETS = 64;

/** A ticket that is in use, with the peers of its room. */
export interface HeldTicket {
	readonly ticket: RoomTicket;
	/** The newest peer list, unless it has expired. */
	readonly list: PeerList | undefined;
	/** Returns the rights of another peer, or undefined if this node must not exchange anything with it. */
	rightsOf(peer: string): RoomTicket["rights"] | undefined;
	/** Returns the list that this node presents to be admitted by a peer. */
	proofFor(peer: string): string | undefined;
	/** Whether a node that presents a list may connect. The list is adopted if it is newer. */
	admits(peer: string, shown: PeerList): boolean;
}

/**
 * The tickets of other servers that are in use here. A ticket is presented only to the server that issued it. The
 * other peers of its room get the peer list instead.
 */
export class HeldTickets {
	readonly #held = new Set<HeldTicket>();

	/** Starts presenting a ticket. Returns a function that stops it. */
	hold(held: HeldTicket): () => void {
		this.#held.add(held);
		return () => this.#held.delete(held);
	}

	/** Returns the peers of a ticket's room, or undefined while its document is not in use. */
	find(ticket: RoomTicket): HeldTicket | undefined {
		return [...this.#held].find(
			(held) =>
				held.ticket.gossip_topic === ticket.gossip_topic && leaderOf(held.ticket) === leaderOf(ticket),
		);
	}

	/** Returns the tickets and peer lists to present when connecting to a node. */
	proofFor(peer: string): Uint8Array {
		const held = [...this.#held];
		const lists = held.flatMap((each) => each.proofFor(peer) ?? []);
		const tickets = held.flatMap(({ ticket }) => (leaderOf(ticket) === peer ? encodeTicket(ticket) : []));
		return encodeText([...lists, ...tickets].slice(-MAX_SHOWN_TICKETS).join(" "));
	}

	/** Whether a node that presents these space-separated peer lists may connect. */
	admits(peer: string, proof: Uint8Array): boolean {
		if (this.#held.size === 0) return false;
		const texts = decodeText(proof).split(" ", MAX_SHOWN_TICKETS);
		return texts.some((text) => {
			const list = readPeerList(text);
			return list !== undefined && [...this.#held].some((held) => held.admits(peer, list));
		});
	}
}
