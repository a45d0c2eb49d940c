import { randomUUID } from "node:crypto";
import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http";
import type { FastifyReply, FastifyRequest, InjectOptions } from "fastify";
import type { Cluster } from "../../infrastructure/cluster/part.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

/** Marks a request that another node has forwarded, so that it is not forwarded again. */
const FORWARDED = "x-sensocto-forwarded";
/** Headers that describe one connection and not the message. */
const HOP_BY_HOP = ["connection", "content-length", "keep-alive", "transfer-encoding"];
const GATHER_MS = 2_000;

interface ForwardedRequest {
	readonly method: string;
	readonly url: string;
	readonly headers: IncomingHttpHeaders;
	readonly remoteAddress: string;
	/** Base64. */
	readonly body?: string;
}

interface ForwardedResponse {
	readonly status: number;
	readonly headers: OutgoingHttpHeaders;
	/** Base64. */
	readonly body: string;
}

/** Dependencies of a {@link Forwarder}. */
export interface ForwarderContext {
	readonly cluster: Pick<Cluster, "node" | "ownerNode" | "peers" | "sync">;
	/** Returns the other node that owns a sensor, if any. */
	readonly sensorNode: (sensorId: string) => string | undefined;
	/** Fetches the latest values of the sensors on other nodes. */
	readonly refreshSensors: () => Promise<void>;
}

/**
 * Forwards HTTP requests within a cluster, so that any node can serve any request. A route declares in its `config`
 * which node must handle it. The request is sent to that node with the client's IP address and credentials, and that
 * node checks them again.
 */
export class Forwarder {
	readonly #context: ForwarderContext;
	/** Secret that marks forwarded requests. Clients cannot know it, so they cannot forge the mark. */
	readonly #mark = randomUUID();

	constructor(context: ForwarderContext) {
		this.#context = context;
	}

	/** Adds the hooks to a server. Does nothing outside a cluster. */
	install(app: TypedApp): void {
		const { cluster, refreshSensors } = this.#context;
		if (cluster.node === undefined) return;
		const stopServing = cluster.peers.on<ForwardedRequest>("http", (request) => this.#serve(app, request));
		app.addHook("onClose", async () => stopServing());
		app.addHook("preValidation", async (request, reply) => {
			const node = this.#nodeOf(request);
			if (node !== undefined) return this.forward(node, request, reply);
			if (request.routeOptions.config.listsSensors) await refreshSensors();
		});
		app.addHook("preSerialization", (request, reply, own) => this.#gather(request, reply, own));
		app.addHook("onSend", async (request) => {
			const { isForwardedAway, method, routeOptions, url } = request;
			const mayHaveWritten =
				method !== "GET" && url.startsWith("/api/") && routeOptions.config.changesNoCache !== true;
			if (mayHaveWritten && !isForwardedAway) await cluster.sync();
		});
	}

	/** Returns the node to which a sensor's data must go; undefined if this node has the sensor or should take it over. */
	nodeForData(request: FastifyRequest, sensorId: string): string | undefined {
		const { cluster, sensorNode } = this.#context;
		const node = this.#isForwarded(request) ? undefined : sensorNode(sensorId);
		return node !== undefined && cluster.peers.isLinked(node) && !cluster.node?.owners.draining.has(node)
			? node
			: undefined;
	}

	/** Forwards a request to another node and sends its response to the client. @throws SensoctoError `unavailable` */
	async forward(node: string, request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
		return relay(await this.#context.cluster.peers.call(node, "http", describe(request)), request, reply);
	}

	/**
	 * Serves a web UI file from another node, which may run a different version during a rolling upgrade. Returns whether
	 * the file was sent.
	 */
	async forwardAsset(request: FastifyRequest, reply: FastifyReply): Promise<boolean> {
		const found = this.#isForwarded(request) ? undefined : (await this.#askAll(request))[0];
		if (found !== undefined) await relay(found, request, reply);
		return found !== undefined;
	}

	#nodeOf(request: FastifyRequest): string | undefined {
		const { cluster, sensorNode } = this.#context;
		if (this.#isForwarded(request)) return undefined;
		const { node, permission } = request.routeOptions.config;
		const { id = "" } = (request.params ?? {}) as { id?: string };
		if (node === "of id") return cluster.peers.nodeOf(id);
		if (node === "of query") return cluster.peers.nodeOf(String((request.query as { node?: string }).node));
		if (typeof node === "function") return cluster.peers.nodeOf(node(request));
		if (node !== undefined) return cluster.ownerNode(node.claim);
		const owner = !request.is404 && permission.startsWith("sensor:") ? sensorNode(id) : undefined;
		// If the owner node is unreachable, this node serves reads from its own data. Writes are still forwarded and fail,
		// because the owner would not see a change made here.
		return owner !== undefined && (request.method !== "GET" || cluster.peers.isLinked(owner))
			? owner
			: undefined;
	}

	async #gather(request: FastifyRequest, reply: FastifyReply, own: unknown): Promise<unknown> {
		const { gather } = request.routeOptions.config;
		if (gather === undefined || reply.statusCode !== 200 || this.#isForwarded(request)) return own;
		const { list, newestBy } = gather;
		const others = (await this.#askAll(request)).map(({ body }) =>
			JSON.parse(Buffer.from(body, "base64").toString()),
		);
		const items = [own, ...others].flatMap((each): Record<string, string | number>[] => each[list]);
		return { ...(own as object), [list]: items.sort((a, b) => (a[newestBy]! < b[newestBy]! ? 1 : -1)) };
	}

	async #askAll(request: FastifyRequest): Promise<ForwardedResponse[]> {
		const responses = await this.#context.cluster.peers.callAll<ForwardedResponse>(
			"http",
			describe(request),
			GATHER_MS,
		);
		return responses.filter(({ status }) => status === 200);
	}

	async #serve(
		app: TypedApp,
		{ body, headers, method, remoteAddress, url }: ForwardedRequest,
	): Promise<ForwardedResponse> {
		const response = await app.inject({
			url,
			remoteAddress,
			method: method as NonNullable<InjectOptions["method"]>,
			headers: { ...headers, [FORWARDED]: this.#mark },
			...(body !== undefined && { body: Buffer.from(body, "base64") }),
		});
		return {
			status: response.statusCode,
			headers: endToEnd(response.headers),
			body: response.rawPayload.toString("base64"),
		};
	}

	#isForwarded({ headers }: FastifyRequest): boolean {
		return headers[FORWARDED] === this.#mark;
	}
}

function describe({ body, headers, method, socket, url }: FastifyRequest): ForwardedRequest {
	const bytes =
		body === undefined || Buffer.isBuffer(body)
			? body
			: Buffer.from(typeof body === "string" ? body : JSON.stringify(body));
	return {
		method,
		url,
		// Add a `via` header to a request that arrived over TLS, so that the other node does not treat it as local. See
		// `isAtThisMachine`.
		headers: { ...endToEnd(headers), ...("encrypted" in socket && { via: "1.1 sensocto" }) },
		remoteAddress: socket.remoteAddress ?? "0.0.0.0",
		...(bytes !== undefined && { body: bytes.toString("base64") }),
	};
}

function relay(
	{ body, headers, status }: ForwardedResponse,
	request: FastifyRequest,
	reply: FastifyReply,
): FastifyReply {
	request.isForwardedAway = true;
	return reply.code(status).headers(headers).send(Buffer.from(body, "base64"));
}

const endToEnd = <Headers extends object>(headers: Headers): Headers =>
	Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_BY_HOP.includes(name))) as Headers;

declare module "fastify" {
	interface FastifyContextConfig {
		/**
		 * Selects the cluster node that handles the request. By default, a route about a sensor goes to the node that owns
		 * the sensor.
		 * - `"of id"`: the node whose id is embedded in `:id` (see `Peers.stamp`).
		 * - `"of query"`: the node named by the query parameter `node`.
		 * - A function: the node whose id is embedded in the returned id.
		 * - `{ claim }`: the node that owns this claim.
		 */
		node?: "of id" | "of query" | ((request: FastifyRequest) => string) | { readonly claim: string };
		/** Merges a list in the response with those of all other nodes. */
		gather?: { readonly list: string; readonly newestBy: string };
		/** The response contains the latest values of many sensors. */
		listsSensors?: boolean;
		/** The route changes no cached data, so its response need not wait for other nodes to reload their caches. */
		changesNoCache?: boolean;
	}
	interface FastifyRequest {
		/** Whether another node has handled the request. That node has also written the audit log. */
		isForwardedAway?: boolean;
	}
}
