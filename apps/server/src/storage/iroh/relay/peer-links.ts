import { PEER_HOST_PATH, peerLink, type RoomTicket } from "@sensocto/peer";
import { SingleFlight } from "../../../infrastructure/single-flight.ts";
import { RelayPasses } from "./relay-passes.ts";

/** Timeout for asking a relay whether it serves the page, in ms. */
const PROBE_MS = 1_000;

/** Creates the links with which browsers join a room as peers. */
export class PeerLinks {
	/** The relay's origin, or null if it is this server. */
	readonly relayUrl: string | null;
	readonly #token: () => string | undefined;
	readonly #probes = new SingleFlight<string, void>();
	#passes: RelayPasses | undefined;
	#relayHasPage = false;

	constructor(relay: string | undefined, token: () => string | undefined) {
		this.relayUrl = relay === undefined ? null : new URL(relay).origin;
		this.#token = token;
	}

	/**
	 * Returns a ticket's link. It leads to the relay if that serves the page, so that it works without this server.
	 * @returns null if the relay needs its token and knows no passes
	 */
	async create(ticket: RoomTicket, ownOrigin: string): Promise<string | null> {
		const { relayUrl } = this;
		const pass = this.#passFor(ticket);
		if (relayUrl === null) return peerLink(ownOrigin, ticket, pass);
		await this.#probes.run(relayUrl, () => this.#probe(relayUrl));
		if (this.#relayHasPage) return peerLink(relayUrl, ticket, pass);
		return pass === undefined ? peerLink(ownOrigin, ticket) : null;
	}

	#passFor(ticket: RoomTicket): string | undefined {
		const token = this.#token();
		if (token === undefined) return undefined;
		this.#passes ??= new RelayPasses(token);
		return this.#passes.sign(ticket);
	}

	async #probe(relayUrl: string): Promise<void> {
		const signal = AbortSignal.timeout(PROBE_MS);
		try {
			const response = await fetch(relayUrl + PEER_HOST_PATH, { method: "HEAD", redirect: "manual", signal });
			if (response.status < 500) this.#relayHasPage = response.ok;
		} catch {
			// The relay is down. Its last response still applies.
		}
	}
}
