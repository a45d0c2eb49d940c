import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import type { Socket } from "node:net";
import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Ref, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import {
	type CertificateFiles,
	followCertificate,
	readCertificate,
} from "../../infrastructure/certificate-files.ts";
import type { Listeners } from "../../infrastructure/listeners.ts";
import { pinOwnImports } from "../../infrastructure/own-code.ts";
import type { HttpServer } from "../http/http-server.ts";
import type { OpenRequests } from "../http/open-requests.ts";
import { HttpsListener } from "./https-listener.ts";
import type { Hosts } from "./share-urls.ts";

/** Dependencies and settings of {@link ShareServer}. */
export interface ShareServerContext {
	readonly clock: Clock;
	readonly log: Logger;
	readonly host: string;
	readonly port: number;
	readonly listeners: Listeners;
	readonly dataDir: string;
	/** Paths of the operator's certificate and key. If undefined, a certificate is generated. */
	readonly given: CertificateFiles | undefined;
	readonly maxConnections: number;
	/** Returns this machine's current addresses and names. */
	readonly hosts: () => Hosts;
	readonly http: Ref<HttpServer>;
	readonly requests: OpenRequests;
}

/** The TLS certificate and key. `root` is the root certificate that phones may install, if there is one. */
interface TlsCredentials {
	readonly cert: string;
	readonly key: string;
	readonly root: Buffer | null;
}

/** Interval between checks for a network change, in ms. */
const NETWORK_CHECK_MS = 5_000;

/**
 * Serves the web application to the local network over HTTPS. Phones allow sensor access only on HTTPS pages.
 *
 * Invariant: a generated certificate changes only before it expires, and when the address that phones use changes.
 * See `loadOrCreateCertificate`.
 */
export class ShareServer implements Worker {
	readonly #context: ShareServerContext;
	#server!: Server;
	#listener!: HttpsListener;
	#port = 0;
	#credentials!: TlsCredentials;
	/** The address that phones use. */
	#address: string | undefined;

	constructor(context: ShareServerContext) {
		this.#context = context;
	}

	/** The Node server that handles WebSocket upgrades. */
	get server(): Server {
		return this.#server;
	}

	/** The listening port. */
	get port(): number {
		return this.#port;
	}

	/** The root certificate as DER, or null if the operator provided the certificate. */
	get root(): Buffer | null {
		return this.#credentials.root;
	}

	async start(scope: Scope): Promise<void> {
		const { clock, given, host, http, listeners, log, maxConnections, port, requests } = this.#context;
		this.#address = this.#context.hosts().addresses[0];
		this.#credentials = await this.#certificate();
		const server = createServer(this.#credentials);
		this.#server = server;
		this.#listener = new HttpsListener(server, clock, maxConnections);
		scope.listen(server, "request", (request: IncomingMessage, response: ServerResponse) =>
			http.get().answer(request, response),
		);
		const { net } = this.#listener;
		scope.listen(net, "connection", (socket: Socket) => requests.expect(socket));
		this.#port = await listeners.listen("HTTPS", net, { host, port });
		scope.listen(net, "error", (error: Error) => scope.fail(error));
		if (given === undefined) {
			scope.every(NETWORK_CHECK_MS, () => this.#followNetwork());
			scope.every(HOUR_MS, () => this.#renew());
		} else followCertificate(scope, server, given, this.#credentials, log);
		log.info({ host, port: this.port }, "listening on the local network");
	}

	stop(): Promise<void> {
		return this.#listener.close();
	}

	async #followNetwork(): Promise<void> {
		const address = this.#context.hosts().addresses[0];
		// Nothing needs to change while the machine is offline or when it returns to the same network.
		if (address === undefined || address === this.#address) return;
		this.#address = address;
		await this.#renew();
		this.#context.log.info({ address }, "this machine's local network address has changed");
	}

	/** Replaces the generated certificate if it expires soon or lacks the current address. */
	async #renew(): Promise<void> {
		const credentials = await this.#certificate();
		if (credentials.cert !== this.#credentials.cert) this.#server.setSecureContext(credentials);
		this.#credentials = credentials;
	}

	async #certificate(): Promise<TlsCredentials> {
		const { clock, dataDir, given, hosts } = this.#context;
		if (given !== undefined) return { ...(await readCertificate(given)), root: null };
		pinOwnImports();
		// Imported lazily, so that only servers with sharing enabled load it.
		const { loadOrCreateCertificate } = await import("./certificates/stored-certificate.ts");
		const { addresses, names } = hosts();
		const needed = [...addresses.slice(0, 1), ...names];
		return loadOrCreateCertificate(
			dataDir,
			{ needed, others: ["localhost", "127.0.0.1", ...addresses] },
			clock.now(),
		);
	}
}
