import { randomBytes } from "node:crypto";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { FastifyReply, FastifyRequest } from "fastify";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Connection } from "../../web/socket/connection.ts";
import { acceptFrameBodies, framesOf } from "../../web/socket/transports/frame-requests.ts";
import { LongPollConn, type PollResponder } from "../../web/socket/transports/long-poll-conn.ts";
import type { HttpTransportContext } from "./event-stream-routes.ts";

interface Session {
	readonly conn: LongPollConn;
	readonly connection: Connection;
}

/** Distinguishes a session token from an access token, since the client sends both in the `token` parameter. */
const SESSION_PREFIX = "poll_";

/** The first bytes that indicate a text message. Any other message is base64-encoded binary. */
const TEXT_STARTS = new Set([0x5b, 0x7b]);

/**
 * Registers Phoenix's long-poll transport, for networks and phones that refuse WebSockets (`longPollFallbackMs`).
 *
 * As the official client expects, the HTTP status is 200 and the real status is in the body. 410 issues a new session or
 * asks the client to start one. 204 means that there are no messages.
 */
export async function longPollRoutes(app: TypedApp, context: HttpTransportContext): Promise<void> {
	const { allowedOrigins, clock, peers, server } = context;
	const sessions = new Map<string, Session>();

	const sessionOf = (request: FastifyRequest): { token: string; session: Session | undefined } => {
		const token = lastToken(request);
		return { token, session: sessions.get(token) };
	};

	/** Admits a new client and gives it a session. */
	async function begin(request: FastifyRequest, reply: FastifyReply): Promise<FastifyReply> {
		const connections = server.peek()?.connections;
		if (connections === undefined) return answer(reply, 500);
		const parameters = parametersOf(request);
		const headerToken = request.headers["x-phoenix-authtoken"];
		const given = parameters.getAll("token").find((each) => !each.startsWith(SESSION_PREFIX));
		const admitted = await connections.admit({
			request: request.raw,
			token: (typeof headerToken === "string" && headerToken) || given || null,
			vsn: parameters.get("vsn") ?? undefined,
		});
		if (admitted === 403) return answer(reply, 403);
		// The official client knows no other status that makes it retry later.
		if (admitted instanceof SensoctoError)
			return reply.send({ ...admitted.toJSON(), status: 500, token: null, messages: [] });
		const token = SESSION_PREFIX + peers.stamp(randomBytes(33).toString("base64url"));
		const conn = new LongPollConn(clock, () => {
			sessions.delete(token);
			connection.closed();
		});
		const connection = connections.open(conn, admitted);
		sessions.set(token, { conn, connection });
		return answer(reply, 410, token);
	}

	await app.register(async (poll) => {
		acceptFrameBodies(poll, allowedOrigins);

		poll.options(
			"/socket/longpoll",
			{ config: { permission: "public", audit: { exempt: "transport" } }, schema: { hide: true } },
			(_request, reply) => reply.code(204).send(),
		);

		poll.get(
			"/socket/longpoll",
			{
				config: { permission: "in handler", audit: { exempt: "transport" }, node: lastToken },
				schema: { hide: true },
			},
			async (request, reply) => {
				const { session, token } = sessionOf(request);
				if (session === undefined) return begin(request, reply);
				session.connection.activity();
				const respond: PollResponder = (messages) => {
					if (messages === null) answer(reply, 410);
					else answer(reply, messages.length === 0 ? 204 : 200, token, messages);
				};
				reply.raw.on("close", () => session.conn.left(respond));
				session.conn.poll(respond);
				return reply;
			},
		);

		poll.post(
			"/socket/longpoll",
			{
				bodyLimit: LIMITS.frameBytes,
				config: { permission: "in handler", audit: { exempt: "transport" }, node: lastToken },
				schema: { hide: true },
			},
			async (request, reply) => {
				const { session, token } = sessionOf(request);
				if (session === undefined) return answer(reply, 410);
				session.connection.activity();
				for (const frame of framesOf(request.body)) {
					await session.connection.busy;
					if (!sessions.has(token)) break;
					feed(session, frame);
					await yieldIfBusy();
				}
				await session.connection.busy;
				await session.conn.ready;
				return answer(reply, 200, token);
			},
		);
	});
}

function feed({ connection }: Session, frame: Buffer): void {
	if (TEXT_STARTS.has(frame[0]!)) connection.text(frame);
	else connection.binary(Buffer.from(frame.toString("latin1"), "base64"));
}

/** Returns the query parameters. The client may repeat `token`. */
function parametersOf({ url }: FastifyRequest): URLSearchParams {
	const start = url.indexOf("?");
	return new URLSearchParams(start < 0 ? "" : url.slice(start));
}

const lastToken = (request: FastifyRequest): string => parametersOf(request).getAll("token").at(-1) ?? "";

function answer(
	reply: FastifyReply,
	status: 200 | 204 | 403 | 410 | 500,
	token: string | null = null,
	messages: readonly string[] = [],
): FastifyReply {
	return reply.send({ status, token, messages });
}
