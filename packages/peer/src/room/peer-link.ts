import { encodeTicket, type RoomTicket } from "./room-ticket.ts";

/** URL path of the page on which a browser is a peer. */
export const PEER_PAGE_PATH = "/peer";

/** URL path at which the page's host returns its {@link PeerHost}. */
export const PEER_HOST_PATH = "/api/peer";

/** The settings of the server or relay that serves the page. The page ignores the relay that a ticket names. */
export interface PeerHost {
	/** Null if the host itself is the relay. */
	readonly relay_url: string | null;
	/** Milliseconds since 1970. */
	readonly server_time_ms: number;
}

/** Returns the link that opens a room in a browser. The ticket is last, so that a truncated link fails its signature. */
export function peerLink(origin: string, ticket: RoomTicket, pass?: string): string {
	const fragment = new URLSearchParams({ ...(pass !== undefined && { pass }), ticket: encodeTicket(ticket) });
	return `${origin}${PEER_PAGE_PATH}#${fragment}`;
}

/** Returns the relay's pass in a link, if it has one. */
export const passOf = (link: string): string | undefined => /[#&]pass=([\w.-]+)/.exec(link)?.[1];
