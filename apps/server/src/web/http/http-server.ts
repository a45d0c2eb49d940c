import { isUtf8 } from "node:buffer";
import { lookup } from "node:dns/promises";
import { existsSync } from "node:fs";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, type Server } from "node:net";
import path from "node:path";
import { LIMITS, LIVE_LINK_PATH } from "@sensocto/protocol";
import type { Worker } from "@sensocto/supervision";
import Fastify, { LogController } from "fastify";
import { validatorCompiler } from "fastify-type-provider-zod";
import type { Logger } from "pino";
import { bodyTextError, unstorableText, urlTextError } from "../../infrastructure/database/storable-json.ts";
import type { Listeners } from "../../infrastructure/listeners.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { describeApi } from "./api-docs.ts";
import { answer, answerUnknownPath, installErrorAnswers } from "./errors.ts";
import { checkJsonSize } from "./json-size.ts";
import type { OpenRequests } from "./open-requests.ts";
import { type HttpContext, registerRoutes } from "./register-routes.ts";
import { checkDeclarations } from "./route-declarations.ts";
import { addSecurityHeaders, allowFraming, serveWebFiles } from "./web-files.ts";

/** Options of {@link HttpServer}. */
export interface HttpServerOptions {
	readonly host: string;
	readonly port: number;
	/** Folder of the built web UI. */
	readonly webDist: string;
	/** URLs of the Iroh relays on other hosts, to which pages may connect. */
	readonly relays?: readonly string[];
	/** URL template of the map tiles that pages may load. */
	readonly tileUrl?: string | undefined;
	/** Proxies whose forwarding headers are trusted. */
	readonly trustedProxies: readonly string[];
	readonly log: Logger;
	/** Maximum number of concurrent connections, including WebSockets. Further ones are closed immediately. */
	readonly maxConnections: number;
	readonly listeners: Listeners;
	readonly requests: OpenRequests;
}

/** Maximum number of connections that the kernel queues, for example during a reload. */
const BACKLOG = 4_096;

/** The HTTP side of the endpoint: REST, OpenAPI, health, metrics and the web UI. */
export class HttpServer implements Worker {
	readonly #options: HttpServerOptions;
	readonly #context: HttpContext;
	/** Listeners on the further addresses of `localhost`. */
	readonly #aliases: Server[] = [];
	#app!: TypedApp;
	#port = 0;

	constructor(options: HttpServerOptions, context: HttpContext) {
		this.#options = options;
		this.#context = context;
	}

	/** The underlying Node server, which also handles WebSocket upgrades. */
	get server(): TypedApp["server"] {
		return this.#app.server;
	}

	/** The port on which the server listens. */
	get port(): number {
		return this.#port;
	}

	/** Handles a request that arrived at a different Node server. */
	answer(request: IncomingMessage, response: ServerResponse): void {
		this.#app.routing(request, response);
	}

	async start(): Promise<void> {
		const app = Fastify({
			loggerInstance: this.#options.log,
			logController: new LogController({ disableRequestLogging: true }),
			bodyLimit: LIMITS.bodyBytes,
			requestIdHeader: "x-request-id",
			trustProxy: this.#options.trustedProxies.length > 0 && [...this.#options.trustedProxies],
			frameworkErrors: answer,
			routerOptions: { maxParamLength: 1_024 },
		}) as unknown as TypedApp;
		app.setValidatorCompiler(validatorCompiler);
		// Response schemas are for documentation only. Applying them would cost time and strip new fields.
		app.setSerializerCompiler(() => JSON.stringify);
		const listRoutes = checkDeclarations(app);
		readJson(app);
		installErrorAnswers(app);
		app.addHook("onRequest", async (request, reply) => {
			this.#options.requests.add(reply);
			reply.header("x-request-id", request.id);
			// The server does not read the query of a page, and a page opens what it can of a damaged link.
			const isFallback = request.is404 || request.routeOptions.url === "/*";
			const url = isFallback && isPage(request) ? request.url.replace(/\?.*/, "") : request.url;
			checkText(url, request.raw);
		});
		await addSecurityHeaders(app, this.#options.relays, this.#options.tileUrl);
		this.#context.forwarder.install(app);
		await describeApi(app);
		await app.register(async (routes) => registerRoutes(routes, this.#context, listRoutes));
		await this.#serveUi(app);
		// Not a hook, which would also see the requests that other nodes and the HTTPS server pass on.
		app.server.prependListener("request", (request) => this.#context.exposure.observe(request));
		app.server.on("connection", (socket) => this.#options.requests.expect(socket));
		app.server.maxConnections = this.#options.maxConnections;
		this.#app = app;
		await app.ready();
		await this.#listen(app.server);
	}

	async stop(): Promise<void> {
		for (const server of [this.#app.server, ...this.#aliases]) server.close();
		this.#app.server.closeAllConnections();
		await this.#app.close();
	}

	async #listen(server: TypedApp["server"]): Promise<void> {
		const { host, listeners, log, maxConnections } = this.#options;
		const port = await listeners.listen("HTTP", server, { host, port: this.#options.port, backlog: BACKLOG });
		this.#port = port;
		if (host !== "localhost") return;
		// Clients may resolve this name to its IPv4 or its IPv6 address.
		for (const { address } of (await lookup(host, { all: true })).slice(1)) {
			const alias = createServer({ allowHalfOpen: true, noDelay: true }, (socket) =>
				server.emit("connection", socket),
			);
			alias.maxConnections = maxConnections;
			this.#aliases.push(alias);
			await listeners
				.listen("HTTP", alias, { host: address, port, backlog: BACKLOG })
				.catch((error: unknown) =>
					log.debug({ err: error, address }, "an address of localhost is unavailable"),
				);
		}
	}

	/** Serves the built UI as a single-page application. */
	async #serveUi(app: TypedApp): Promise<void> {
		const { webDist } = this.#options;
		const built = existsSync(path.join(webDist, "index.html"));
		if (built) await serveWebFiles(app, webDist);
		app.setNotFoundHandler(async (request, reply) => {
			const isAsset = request.method === "GET" && request.url.startsWith("/assets/");
			if (isAsset && (await this.#context.forwarder.forwardAsset(request, reply))) return reply;
			if (!isPage(request)) return answerUnknownPath(request, reply);
			const isLive = request.url.split("?")[0] === LIVE_LINK_PATH;
			if (isLive) allowFraming(reply);
			if (!built)
				return reply.code(503).type("text/plain").send("The web UI is not built. Run `npm run build`.");
			return reply.header("cache-control", "no-cache").sendFile(isLive ? "live.html" : "index.html");
		});
	}
}

/** Whether the web UI handles a request that has no route. */
function isPage({ method, url }: { method: string; url: string }): boolean {
	return method === "GET" && !/^\/(api|assets|socket|health|metrics)(\/|\?|$)/.test(url);
}

/** Headers that the server stores or returns. Others may come from a proxy or another site, in any encoding. */
const STORED_HEADERS = ["user-agent", "x-request-id", "content-type", "origin", "host"] as const;

/** @throws SensoctoError `bad_request` if the URL or a header contains text that cannot be stored */
function checkText(url: string, { headers }: IncomingMessage): void {
	const error = urlTextError(url);
	if (error !== null) throw error;
	for (const name of STORED_HEADERS)
		if (!isUtf8(Buffer.from(String(headers[name] ?? ""), "latin1")))
			throw unstorableText(`invalid UTF-8 in the header ${name}`);
}

/** Parses JSON bodies. Empty ones are allowed, because many clients send a JSON content type with every request. */
function readJson(app: TypedApp): void {
	const parse = app.getDefaultJsonParser("error", "error");
	app.addContentTypeParser<Buffer>("application/json", { parseAs: "buffer" }, (request, body, done) => {
		const error = checkJsonSize(body) ?? bodyTextError(body);
		if (error !== null || body.length === 0) done(error, undefined);
		else parse(request, body.toString(), done);
	});
}
