import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Server, type Socket } from "node:net";

const TICK_MS = 5;
const PACKET_BYTES = 1_460;

/**
 * A TCP proxy whose connections share one narrow link from the server to the clients. Like a router with fair queueing,
 * it forwards one packet of each connection in turn. The rest waits in the sockets' buffers.
 */
export class NarrowLink {
	/** Bytes forwarded to the clients. */
	bytes = 0;
	readonly #server: Server;
	readonly #bytesPerMs: number;
	readonly #timer = setInterval(() => this.#forward(), TICK_MS);
	/** The client of each connection to the server. The connection that is served next comes first. */
	readonly #clients = new Map<Socket, Socket>();
	#credit = 0;
	#at = performance.now();

	private constructor(port: number, bytesPerSecond: number) {
		this.#bytesPerMs = bytesPerSecond / 1_000;
		this.#server = createServer({ noDelay: true }, (client) => {
			const upstream = connect({ port, host: "127.0.0.1", noDelay: true });
			const end = (): void => {
				this.#clients.delete(upstream);
				upstream.destroy();
				client.destroy();
			};
			for (const socket of [client, upstream]) socket.on("error", end).on("close", end);
			client.pipe(upstream);
			this.#clients.set(upstream, client);
		});
	}

	/** Starts a link to a port on the loopback interface. */
	static async open(port: number, bytesPerSecond: number): Promise<NarrowLink> {
		const link = new NarrowLink(port, bytesPerSecond);
		await once(link.#server.listen(0, "127.0.0.1"), "listening");
		return link;
	}

	get url(): string {
		return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
	}

	close(): void {
		clearInterval(this.#timer);
		this.#server.close();
		for (const upstream of this.#clients.keys()) upstream.destroy();
	}

	#forward(): void {
		const at = performance.now();
		// An idle link saves no capacity for later.
		this.#credit = Math.min(0, this.#credit) + (at - this.#at) * this.#bytesPerMs;
		this.#at = at;
		// The iterator visits a connection again after it has been moved to the end.
		for (const [upstream, client] of this.#clients) {
			if (this.#credit <= 0) return;
			const packet = upstream.read(Math.min(PACKET_BYTES, upstream.readableLength)) as Buffer | null;
			if (packet === null) continue;
			client.write(packet);
			this.bytes += packet.length;
			this.#credit -= packet.length;
			this.#clients.delete(upstream);
			this.#clients.set(upstream, client);
		}
	}
}
