import type { IncomingMessage } from "node:http";
import type { Duplex } from "node:stream";
import type { Scope, Worker } from "@sensocto/supervision";
import { type RelayOptions, RelayServer } from "./relay-server.ts";

/** Passes get half of these connections, which leaves half of the Iroh node's links to other servers. */
const MAX_CLIENTS = 512;

/** Dependencies of {@link OwnRelay}. */
interface OwnRelayOptions extends Pick<RelayOptions, "clock" | "isAdmitted"> {
	readonly token: () => string | undefined;
}

/**
 * The relay of a server that has no other. Ticket holders reach it on the web server's port. The server's own node uses
 * a port on loopback, because it starts before the web server.
 */
export class OwnRelay implements Worker {
	readonly #options: OwnRelayOptions;
	#server: RelayServer | undefined;
	#port = 0;

	constructor(options: OwnRelayOptions) {
		this.#options = options;
	}

	/** The URL for the server's own node. */
	get localUrl(): string {
		return `http://127.0.0.1:${this.#port}`;
	}

	async start(scope: Scope): Promise<void> {
		const server = new RelayServer({
			...this.#options,
			token: this.#options.token(),
			maxClients: MAX_CLIENTS,
		});
		scope.defer(() => {
			this.#server = undefined;
			return server.close();
		});
		this.#port = await server.listen("127.0.0.1", 0);
		this.#server = server;
	}

	/** Takes over a WebSocket from the web server. Returns false while the relay is not running. */
	readonly upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): boolean => {
		this.#server?.upgrade(request, socket, head);
		return this.#server !== undefined;
	};
}
