import cluster from "node:cluster";
import { once } from "node:events";
import { type AddressInfo, Server } from "node:net";

/** Node's handle of a TCP socket. Unlike a `Server`, it can be sent to a process that does not accept connections yet. */
export interface SocketHandle {
	close(): void;
}

/** A listening socket that passes from one server process to the next. */
export interface ListeningSocket {
	/** The listener's name and its configured address. */
	readonly key: string;
	/** The actual port, which differs from a configured port of 0. */
	readonly port: number;
	/** Undefined for a worker, whose sockets belong to the primary process. */
	readonly handle: SocketHandle | undefined;
}

/** Where a server listens. */
export interface ListenAddress {
	readonly host: string;
	readonly port: number;
	readonly backlog?: number;
}

/**
 * Opens the TCP ports of an application, or takes them over from its predecessor during a reload.
 *
 * 1. An inherited socket accepts nothing before {@link accept}. Until then, the kernel queues its connections, so no
 *    client reaches a half-started application.
 * 2. A socket is inherited only if its configured address has not changed.
 */
export class Listeners {
	readonly #inherited: Map<string, ListeningSocket>;
	readonly #servers = new Map<string, { readonly server: Server; readonly address: ListenAddress }>();

	constructor(inherited: readonly ListeningSocket[] = []) {
		this.#inherited = new Map(inherited.map((socket) => [socket.key, socket]));
	}

	/** The sockets that accept connections. */
	get sockets(): ListeningSocket[] {
		return Array.from(this.#servers)
			.filter(([, { server }]) => server.listening)
			.map(([key, { server }]) => ({ key, port: portOf(server), handle: handleOf(server) }));
	}

	/** Lets a server listen, and returns its port. The caller closes the server. */
	async listen(name: string, server: Server, address: ListenAddress): Promise<number> {
		const key = `${name} ${address.host} ${address.port}`;
		this.#servers.set(key, { server, address });
		const inherited = this.#inherited.get(key);
		if (inherited !== undefined) return inherited.port;
		await once(server.listen(address), "listening");
		return portOf(server);
	}

	/** Starts to accept connections on the inherited sockets, and closes those that no server uses. */
	async accept(): Promise<void> {
		for (const [key, { handle }] of this.#inherited) {
			this.#inherited.delete(key);
			const entry = this.#servers.get(key);
			if (entry === undefined) handle?.close();
			else await once(entry.server.listen(handle ?? entry.address, entry.address.backlog), "listening");
		}
	}

	/** Stops accepting connections. The established ones stay open. */
	stopAccepting(): void {
		// An HTTP server's own method also closes the connections whose first request has not arrived yet.
		for (const { server } of this.#servers.values()) Server.prototype.close.call(server);
	}

	/** Closes this process's copy of each socket, and the idle HTTP connections. */
	close(): void {
		for (const { handle } of this.#inherited.values()) handle?.close();
		this.#inherited.clear();
		for (const { server } of this.#servers.values()) server.close();
		this.#servers.clear();
	}
}

function portOf(server: Server): number {
	return (server.address() as AddressInfo).port;
}

function handleOf(server: Server): SocketHandle | undefined {
	return cluster.isWorker ? undefined : (server as Server & { _handle: SocketHandle })._handle;
}
