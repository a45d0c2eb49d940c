import type { IncomingMessage } from "node:http";
import { createServer, type Server, type ServerOpts, type Socket } from "node:net";
import type { Duplex } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { LIMITS } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import { createWebSocketStream, WebSocketServer } from "ws";
import { type Arrival, proximityOf } from "../../infrastructure/at-this-machine.ts";
import { followCertificate, readCertificate } from "../../infrastructure/certificate-files.ts";
import type { Listeners } from "../../infrastructure/listeners.ts";
import { CONNECT_MS, MqttConnection, type MqttContext } from "./mqtt-connection.ts";
import type { MqttOutlet } from "./mqtt-outlet.ts";
import { REASONS } from "./reason-codes.ts";

/** The listening addresses and the dependencies of the connections. */
export interface MqttServerContext extends Omit<MqttContext, "closed" | "named"> {
	readonly listeners: Listeners;
	readonly host: string;
	/** The port without TLS, if any. */
	readonly port: number | undefined;
	/** The TLS port, if any, and the paths of its PEM files. */
	readonly tls: { readonly port: number; readonly certificate: string; readonly key: string } | undefined;
}

/** WebSocket subprotocols of MQTT. Clients of version 3.1 use the second. */
const SUBPROTOCOLS = ["mqtt", "mqttv3.1"];

/** Interval of WebSocket pings, in ms. Proxies close idle connections sooner than many clients' keep-alive interval. */
const PING_MS = 30_000;

const TCP = { noDelay: true, keepAlive: true } satisfies ServerOpts;

/** Accepts MQTT clients over TCP, TLS and WebSockets. It is not a broker: it forwards stored samples, not messages. */
export class MqttServer implements Worker {
	readonly #context: MqttServerContext & MqttContext;
	readonly #connections = new Map<MqttConnection, string>();
	readonly #byClientId = new Map<string, MqttConnection>();
	readonly #servers: Server[] = [];
	/** The sockets of the listeners, including those in a TLS handshake. */
	readonly #sockets = new Set<Socket>();
	readonly #webSockets = new WebSocketServer({
		noServer: true,
		clientTracking: false,
		maxPayload: LIMITS.frameBytes,
		handleProtocols: (offered) => SUBPROTOCOLS.find((name) => offered.has(name)) ?? false,
	});
	#isStopping = false;

	constructor(context: MqttServerContext) {
		this.#context = {
			...context,
			named: (connection, clientId) => this.#named(connection, clientId),
			closed: (connection) => this.#closed(connection),
		};
	}

	/** Number of open connections. */
	get connectionCount(): number {
		return this.#connections.size;
	}

	/** Returns the outlets of the connected clients: those that feed a sensor first, and then the newest. */
	outletsFor(sensorId: string): MqttOutlet[] {
		const newestFirst = [...this.#connections.keys()].reverse();
		const { feeding = [], other = [] } = Object.groupBy(newestFirst, (each) =>
			each.feeds(sensorId) ? "feeding" : "other",
		);
		return [...feeding, ...other].flatMap(({ outlet }) => outlet ?? []);
	}

	async start(scope: Scope): Promise<void> {
		const { port, tls } = this.#context;
		// Only the address counts. Unlike the HTTPS server, MQTT over TLS also serves this machine.
		const accept = (socket: Socket): void =>
			this.#accept(socket, { headers: {}, socket: { remoteAddress: socket.remoteAddress } });
		scope.defer(() => {
			for (const server of this.#servers) server.close();
			for (const socket of this.#sockets) socket.destroy();
		});
		if (port !== undefined) await this.#listen(scope, createServer(TCP, accept), port, "MQTT");
		if (tls === undefined) return;
		const pair = await readCertificate(tls);
		const server = createTlsServer({ ...TCP, ...pair, handshakeTimeout: CONNECT_MS }, accept);
		followCertificate(scope, server, tls, pair, this.#context.log);
		// Node leaves the socket open after a handshake timeout.
		server.on("tlsClientError", (_error, socket) => socket.destroy());
		await this.#listen(scope, server, tls.port, "MQTT over TLS");
	}

	async stop(): Promise<void> {
		this.#isStopping = true;
		for (const server of this.#servers.splice(0)) server.close();
		await Promise.all(Array.from(this.#connections.keys(), (each) => each.shutDown()));
	}

	/** Takes over a request for a WebSocket. Returns false if the server cannot accept it now. */
	upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): boolean {
		if (this.#isFull) return false;
		this.#webSockets.handleUpgrade(request, socket, head, (ws) => {
			const { clock } = this.#context;
			const timer = clock.setInterval(() => ws.ping(), PING_MS);
			ws.once("close", () => clock.clearInterval(timer));
			this.#accept(createWebSocketStream(ws, { allowHalfOpen: false }), request);
		});
		return true;
	}

	get #isFull(): boolean {
		return this.#isStopping || this.#connections.size >= this.#context.maxConnections;
	}

	async #listen(scope: Scope, server: Server, port: number, name: string): Promise<void> {
		const { host, listeners, log, maxConnections } = this.#context;
		this.#servers.push(server);
		server.maxConnections = maxConnections;
		server.on("connection", (socket: Socket) => {
			this.#sockets.add(socket);
			socket.on("close", () => this.#sockets.delete(socket));
		});
		const boundPort = await listeners.listen(name, server, { host, port });
		scope.listen(server, "error", (error: Error) => scope.fail(error));
		log.info({ host, port: boundPort }, `listening for ${name}`);
	}

	#accept(stream: Duplex, arrival: Arrival): void {
		if (this.#isFull) stream.destroy();
		else this.#connections.set(new MqttConnection(stream, proximityOf(arrival), this.#context), "");
	}

	#named(connection: MqttConnection, clientId: string): void {
		this.#byClientId.get(clientId)?.end(REASONS.takenOver);
		this.#byClientId.set(clientId, connection);
		this.#connections.set(connection, clientId);
	}

	#closed(connection: MqttConnection): void {
		const clientId = this.#connections.get(connection) ?? "";
		this.#connections.delete(connection);
		if (this.#byClientId.get(clientId) === connection) this.#byClientId.delete(clientId);
	}
}
