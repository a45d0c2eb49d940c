import type { Socket } from "node:net";
import type { FaultPlan } from "./fault-plan.ts";
import { ProxiedFlow } from "./proxied-flow.ts";
import type { SeededRng } from "./seeded-rng.ts";

/** One connection through a fault proxy, consisting of one flow in each direction. */
export class ProxiedConnection {
	/** Zero-based index of the connection, in order of arrival. */
	readonly index: number;
	/** Resolves when both sockets have closed. */
	readonly closed: Promise<void>;
	readonly toServer: ProxiedFlow;
	readonly toClient: ProxiedFlow;
	readonly #client: Socket;
	readonly #server: Socket;

	constructor(index: number, client: Socket, server: Socket, plan: FaultPlan, rng: SeededRng) {
		this.index = index;
		this.#client = client;
		this.#server = server;
		const ends = { reset: () => this.reset() };
		this.toServer = new ProxiedFlow(client, server, plan.toServer ?? {}, rng, ends);
		this.toClient = new ProxiedFlow(server, client, plan.toClient ?? {}, rng, ends);
		const gone = (socket: Socket, other: Socket) =>
			new Promise<void>((resolve) => {
				// An error on one socket resets the other. A `close` event follows.
				socket.on("error", () => resetSocket(other));
				socket.on("close", () => resolve());
			});
		this.closed = Promise.all([gone(client, server), gone(server, client)]).then(() => this.#stop());
	}

	/** Pauses forwarding in both directions until {@link release}. Both sides stay connected. */
	hold(): void {
		this.toServer.hold();
		this.toClient.hold();
	}

	release(): void {
		this.toServer.release();
		this.toClient.release();
	}

	/** Resets both sides immediately. */
	reset(): void {
		this.#stop();
		resetSocket(this.#client);
		resetSocket(this.#server);
	}

	/** Closes both sides gracefully and discards any buffered data. */
	cut(): void {
		this.#stop();
		this.#client.end();
		this.#server.end();
	}

	#stop(): void {
		this.toServer.stop();
		this.toClient.stop();
	}
}

/** While a socket sends its FIN, `resetAndDestroy` fails with EINVAL, and the socket never emits `close`. */
function resetSocket(socket: Socket): void {
	if (socket.writableEnded && !socket.writableFinished) socket.destroy();
	else socket.resetAndDestroy();
}
