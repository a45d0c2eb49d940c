import { randomBytes } from "node:crypto";
import { once } from "node:events";
import {
	createServer,
	type IncomingMessage,
	type RequestListener,
	type Server,
	type ServerResponse,
} from "node:http";
import type { AddressInfo } from "node:net";
import type { Duplex } from "node:stream";
import { isExpired } from "@sensocto/peer";
import type { Clock } from "@sensocto/supervision";
import { type WebSocket, WebSocketServer } from "ws";
import { isSameSecret } from "../../../infrastructure/same-secret.ts";
import { mayRelay, type RelayedNode } from "../../../policy/tickets.ts";
import { RelayClient } from "./relay-client.ts";
import { KEY_BYTES, RELAY_FRAME, RELAY_VERSIONS } from "./relay-frames.ts";
import { type RelayPass, RelayPasses } from "./relay-passes.ts";

const MAX_MESSAGE_BYTES = 1_048_576;
const BEAT_MS = 15_000;
/** Maximum number of concurrent connections with the passes of one room. */
const MAX_PER_ROOM = 128;

/** Dependencies and settings of {@link RelayServer}. */
export interface RelayOptions {
	readonly clock: Clock;
	/** The token that clients must present, unless they have a pass. Without one, the relay is open to every endpoint. */
	readonly token?: string | undefined;
	/** Maximum number of concurrent clients. */
	readonly maxClients: number;
	/** Whether a node is in a room with a valid ticket. Only the room's home server knows that. */
	readonly isAdmitted?: (roomId: string, peer: string) => boolean;
	/** Handles the HTTP requests that are not part of Iroh's protocol. */
	readonly serve?: RequestListener;
}

/**
 * A relay for Iroh endpoints. It forwards their encrypted datagrams by node id.
 *
 * Each client must prove that it owns the key of its node id, so it cannot receive datagrams addressed to others.
 */
export class RelayServer {
	readonly #options: RelayOptions;
	readonly #http: Server;
	readonly #sockets: WebSocketServer;
	readonly #open = new Set<RelayClient>();
	readonly #clients = new Map<string, RelayClient>();
	readonly #passes: RelayPasses | undefined;
	readonly #timer: unknown;

	constructor(options: RelayOptions) {
		this.#options = options;
		this.#passes = options.token === undefined ? undefined : new RelayPasses(options.token);
		this.#http = createServer((request, response) => handleHttp(request, response, options.serve));
		this.#sockets = new WebSocketServer({
			noServer: true,
			maxPayload: MAX_MESSAGE_BYTES,
			handleProtocols: (offered) => RELAY_VERSIONS.find((version) => offered.has(version)) ?? false,
		});
		this.#http.on("upgrade", (request, socket, head) => this.upgrade(request, socket, head));
		this.#timer = options.clock.setInterval(() => this.#beat(), BEAT_MS);
	}

	/** Number of connected endpoints. */
	get size(): number {
		return this.#clients.size;
	}

	/** @param port 0 selects a free port @returns the port */
	async listen(host: string, port: number): Promise<number> {
		this.#http.listen(port, host);
		await once(this.#http, "listening");
		return (this.#http.address() as AddressInfo).port;
	}

	async close(): Promise<void> {
		this.#options.clock.clearInterval(this.#timer);
		for (const socket of this.#sockets.clients) socket.terminate();
		this.#http.close();
		this.#http.closeAllConnections();
		await once(this.#http, "close");
	}

	/** Handles a request for the relay's WebSocket, which may have arrived at another HTTP server. */
	upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
		const { clock, token } = this.#options;
		const refuse = (status: string): void =>
			void socket.end(`HTTP/1.1 ${status}\r\nconnection: close\r\n\r\n`);
		socket.on("error", () => {}); // `close` follows.
		const url = URL.parse(request.url ?? "", "http://localhost");
		if (url?.pathname !== "/relay") return refuse("404 Not Found");
		const bearer = /^Bearer (.*)/.exec(request.headers.authorization ?? "")?.[1] ?? "";
		// A browser cannot set the header.
		const pass = this.#passes?.read(url.searchParams.get("token") ?? bearer, clock.now());
		if (token !== undefined && pass === undefined && !isSameSecret(bearer, token))
			return refuse("401 Unauthorized");
		if (!this.#hasSpaceFor(pass)) return refuse("503 Service Unavailable");
		this.#sockets.handleUpgrade(request, socket, head, (opened) => this.#serve(opened, pass));
	}

	/** Half of the connections are reserved for servers, and one room cannot take all others. */
	#hasSpaceFor(pass: RelayPass | undefined): boolean {
		const { maxClients } = this.#options;
		if (pass === undefined) return this.#open.size < maxClients;
		if (this.#open.size >= maxClients / 2) return false;
		return [...this.#open].filter((client) => client.pass?.room_id === pass.room_id).length < MAX_PER_ROOM;
	}

	#beat(): void {
		const now = this.#options.clock.now();
		for (const client of this.#open) {
			if (client.pass !== undefined && isExpired(client.pass, now)) client.close();
			else client.beat();
		}
	}

	#serve(socket: WebSocket, pass: RelayPass | undefined): void {
		const client = new RelayClient(socket, randomBytes(16), pass);
		this.#open.add(client);
		socket.on("message", (message: Buffer) => {
			client.markAlive();
			if (client.id === undefined) this.#admit(client, message);
			else this.#receive(client, message);
		});
		socket.on("error", () => {}); // `close` follows.
		socket.on("close", () => {
			this.#open.delete(client);
			if (client.id !== undefined && this.#clients.get(client.id) === client) this.#clients.delete(client.id);
		});
	}

	#admit(client: RelayClient, message: Buffer): void {
		if (!client.authenticate(message)) return client.deny("the key was not proven");
		const id = client.id as string;
		this.#clients.get(id)?.close();
		this.#clients.set(id, client);
	}

	#receive(client: RelayClient, message: Buffer): void {
		const type = message[0];
		if (type === RELAY_FRAME.ping) client.send(RELAY_FRAME.pong, message.subarray(1));
		else if (type === RELAY_FRAME.datagram || type === RELAY_FRAME.datagrams) this.#forward(client, message);
	}

	#forward(from: RelayClient, message: Buffer): void {
		const to = this.#clients.get(message.toString("hex", 1, 1 + KEY_BYTES));
		if (to !== undefined && mayRelay(this.#nodeOf(from), this.#nodeOf(to))) to.forward(message, from);
	}

	#nodeOf({ id, pass }: RelayClient): RelayedNode {
		const { isAdmitted = () => true } = this.#options;
		return { roomId: pass?.room_id, isAdmitted: () => pass === undefined || isAdmitted(pass.room_id, id!) };
	}
}

/** Serves the probes with which endpoints check that the relay is reachable and that no proxy alters their requests. */
function handleHttp(request: IncomingMessage, response: ServerResponse, serve?: RequestListener): void {
	const { headers, url = "" } = request;
	const challenge = headers["x-iroh-challenge"];
	if (url === "/generate_204")
		response
			.writeHead(204, challenge === undefined ? {} : { "x-iroh-response": `response ${challenge}` })
			.end();
	else if (url === "/ping") response.writeHead(200, { "access-control-allow-origin": "*" }).end();
	else if (url !== "/" && serve !== undefined) serve(request, response);
	else
		response.writeHead(url === "/" ? 200 : 404, { "content-type": "text/plain" }).end("A relay for Iroh.\n");
}
