import { PEER_HOST_PATH } from "@sensocto/peer";
import { SingleFlight } from "../../../infrastructure/single-flight.ts";

/** Timeout for a relay's response, in ms. */
const PROBE_MS = 1_000;

/** A relay, as its last probe found it. */
interface Relay {
	readonly url: string;
	isUp: boolean;
	/** Whether it serves the page of a browser peer, and therefore accepts passes. */
	hasPage: boolean;
}

/** Selects the relay that a link or a ticket names. The server's node is connected to all of them. */
export class RelayList {
	readonly #relays: readonly Relay[];
	readonly #probes = new SingleFlight<string, void>();

	constructor(urls: readonly string[]) {
		this.#relays = urls.map((url) => ({ url, isUp: false, hasPage: false }));
	}

	get isEmpty(): boolean {
		return this.#relays.length === 0;
	}

	/** Returns the URL of the first relay that responds, or of the first one if none does. */
	async preferredUrl(): Promise<string | undefined> {
		const relay = this.#relays.length > 1 ? await this.find(() => true) : this.#relays[0];
		return relay?.url;
	}

	/** Returns the first suitable relay that responds, or else the first one that was suitable at its last response. */
	async find(isSuitable: (relay: Readonly<Relay>) => boolean): Promise<Readonly<Relay> | undefined> {
		for (const relay of this.#relays) {
			await this.#probes.run(relay.url, () => probe(relay));
			if (relay.isUp && isSuitable(relay)) return relay;
		}
		return this.#relays.find(isSuitable);
	}
}

async function probe(relay: Relay): Promise<void> {
	const request = { method: "HEAD", redirect: "manual", signal: AbortSignal.timeout(PROBE_MS) } as const;
	const response = await fetch(new URL(PEER_HOST_PATH, relay.url), request).catch(() => undefined);
	// A reverse proxy responds with a server error while its relay is down.
	relay.isUp = response !== undefined && response.status < 500;
	if (relay.isUp) relay.hasPage = response!.ok;
}
