import type { Connection, Endpoint, Incoming } from "@sensocto/iroh-wasm";
import type { Clock } from "@sensocto/supervision";
import type { OpenLink, PeerNetwork } from "../network/link.ts";
import type { PeerAddress } from "../network/peer-address.ts";
import { WasmLink } from "./wasm-link.ts";

/** Timeout for a peer to respond, and to open its stream, in ms. */
const OPEN_MS = 5_000;
/** Maximum number of incoming connections, including those being opened. */
const MAX_INCOMING = 128;

/** The network of a browser. It reaches every node through the endpoint's relay, and ignores direct addresses. */
export class WasmNetwork implements PeerNetwork {
	readonly id: string;
	readonly #endpoint: Endpoint;
	readonly #clock: Clock;
	readonly #acceptors = new Map<string, OpenLink>();
	#incoming = 0;

	constructor(endpoint: Endpoint, clock: Clock) {
		this.id = endpoint.id;
		this.#endpoint = endpoint;
		this.#clock = clock;
		void this.#acceptAll();
	}

	async connect({ id }: PeerAddress, protocol: string, open: OpenLink): Promise<void> {
		const connecting = this.#endpoint.connect(id, protocol);
		const connection = await new Promise<Connection>((resolve, reject) => {
			const timer = this.#clock.setTimeout(() => {
				reject(new Error(`no response within ${OPEN_MS} ms`));
				connecting.then((late) => late.free(), reject);
			}, OPEN_MS);
			connecting.then(resolve, reject).finally(() => this.#clock.clearTimeout(timer));
		});
		void (await this.#link(connection, true)).run(open);
	}

	accept(protocol: string, open: OpenLink): () => void {
		this.#acceptors.set(protocol, open);
		return () => this.#acceptors.delete(protocol);
	}

	/** The endpoint is up from the start, and reconnects to its relay by itself. */
	onUp(): () => void {
		return () => {};
	}

	async #acceptAll(): Promise<void> {
		for (;;) {
			const incoming = await this.#endpoint.accept();
			if (incoming === undefined) return;
			if (this.#incoming >= MAX_INCOMING) incoming.free();
			else void this.#serve(incoming);
		}
	}

	async #serve(incoming: Incoming): Promise<void> {
		this.#incoming++;
		try {
			const connection = await incoming.connect();
			const open = this.#acceptors.get(connection.protocol);
			if (open === undefined) connection.free();
			else await (await this.#link(connection, false)).run(open);
		} catch {
			// The other node retries a failed handshake.
		}
		this.#incoming--;
	}

	async #link(connection: Connection, isOutgoing: boolean): Promise<WasmLink> {
		const timer = this.#clock.setTimeout(() => connection.close("no stream"), OPEN_MS);
		try {
			const stream = await (isOutgoing ? connection.openStream() : connection.acceptStream());
			return new WasmLink(connection, stream, isOutgoing);
		} catch (error) {
			connection.free();
			throw error;
		} finally {
			this.#clock.clearTimeout(timer);
		}
	}
}
