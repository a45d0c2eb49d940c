import { peerLink, type RoomTicket } from "@sensocto/peer";
import type { RelayList } from "./relay-list.ts";
import { RelayPasses } from "./relay-passes.ts";

/** Creates the links with which browsers join a room as peers. */
export class PeerLinks {
	/** Empty if this server is the relay. */
	readonly #relays: RelayList;
	readonly #token: () => string | undefined;
	#passes: RelayPasses | undefined;

	constructor(relays: RelayList, token: () => string | undefined) {
		this.#relays = relays;
		this.#token = token;
	}

	/** Returns the origin of the relay for this server's page, or null if the relay is this server. */
	async relayUrl(): Promise<string | null> {
		const url = await this.#relays.preferredUrl();
		return url === undefined ? null : new URL(url).origin;
	}

	/**
	 * Returns a ticket's link. It leads to the relay if that serves the page, so that it works without this server.
	 * @returns null if the relays need their token and know no passes
	 */
	async create(ticket: RoomTicket, ownOrigin: string): Promise<string | null> {
		const pass = this.#passFor(ticket);
		if (this.#relays.isEmpty) return peerLink(ownOrigin, ticket, pass);
		const relay = await this.#relays.find(({ hasPage }) => hasPage || pass === undefined);
		if (relay === undefined) return null;
		return peerLink(relay.hasPage ? new URL(relay.url).origin : ownOrigin, ticket, pass);
	}

	#passFor(ticket: RoomTicket): string | undefined {
		const token = this.#token();
		if (token === undefined) return undefined;
		this.#passes ??= new RelayPasses(token);
		return this.#passes.sign(ticket);
	}
}
