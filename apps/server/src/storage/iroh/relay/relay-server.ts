import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Clock } from "@sensocto/supervision";
import { type WebSocket, WebSocketServer } from "ws";
import { isSameSecret } from "../../../infrastructure/same-secret.ts";
import { RelayClient } from "./relay-client.ts";
import { KEY_BYTES, RELAY_FRAME, RELAY_VERSIONS } from "./relay-frames.ts";

const MAX_MESSAGE_BYTES = 1_048_576;
const BEAT_MS = 15_000;

/** Dependencies and settings of {@link RelayServer}. */
export interface RelayOptions {
	readonly clock: Clock;
	/** The token that clients must present. Without one, the relay is open to every endpoint. */
	readonly token?: string | undefined;
	/** Maximum number of concurrent clients. */
	readonly maxClients: number;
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
	readonly #timer: unknown;

	constructor(options: RelayOptions) {
		this.#options = options;
		this.#http = createServer(handleHttp);
		this.#sockets = new WebSocketServer({
			noServer: true,
			maxPayload: MAX_MESSAGE_BYTES,
			handleProtocols: (offered) => RELAY_VERSIONS.find((version) => offered.has(version)) ?? false,
		});
		this.#http.on("upgrade", (request, socket, head) => {
			socket.on("error", () => {}); // `close` follows.
			const refusal = this.#refusal(request);
			if (refusal !== undefined) socket.end(`HTTP/1.1 ${refusal}\r\nconnection: close\r\n\r\n`);
			else this.#sockets.handleUpgrade(request, socket, head, (opened) => this.#serve(opened));
		});
		this.#timer = options.clock.setInterval(() => {
			for (const client of this.#open) client.beat();
		}, BEAT_MS);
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

	#refusal({ headers, url = "" }: IncomingMessage): string | undefined {
		const { maxClients, token } = this.#options;
		if (url.split("?")[0] !== "/relay") return "404 Not Found";
		if (token !== undefined && !isSameSecret(headers.authorization ?? "", `Bearer ${token}`))
			return "401 Unauthorized";
		return this.#open.size >= maxClients ? "503 Service Unavailable" : undefined;
	}

	#serve(socket: WebSocket): void {
		const client = new RelayClient(socket, randomBytes(16));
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
		this.#clients.get(id)?.replace();
		this.#clients.set(id, client);
	}

	#receive(client: RelayClient, message: Buffer): void {
		const type = message[0];
		if (type === RELAY_FRAME.ping) client.send(RELAY_FRAME.pong, message.subarray(1));
		else if (type === RELAY_FRAME.datagram || type === RELAY_FRAME.datagrams)
			this.#clients.get(message.toString("hex", 1, 1 + KEY_BYTES))?.forward(message, client);
	}
}

/** Serves the probes with which endpoints check that the relay is reachable and that no proxy alters their requests. */
function handleHttp({ headers, url = "" }: IncomingMessage, response: ServerResponse): void {
	const challenge = headers["x-iroh-challenge"];
	if (url === "/generate_204")
		response
			.writeHead(204, challenge === undefined ? {} : { "x-iroh-response": `response ${challenge}` })
			.end();
	else if (url === "/ping") response.writeHead(200, { "access-control-allow-origin": "*" }).end();
	else
		response.writeHead(url === "/" ? 200 : 404, { "content-type": "text/plain" }).end("A relay for Iroh.\n");
}
