import { randomBytes } from "node:crypto";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import type { Clock, Ref } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { beginStream } from "../../web/http/streaming-response.ts";
import type { SocketServer } from "../../web/socket/socket-server.ts";
import { EventStreamConn } from "../../web/socket/transports/event-stream-conn.ts";
import { EventStreamSession } from "../../web/socket/transports/event-stream-session.ts";
import { acceptFrameBodies } from "../../web/socket/transports/frame-requests.ts";

/** Dependencies of the event stream and long-poll routes. */
export interface HttpTransportContext {
	readonly clock: Clock;
	readonly allowedOrigins: readonly string[];
	readonly server: Ref<SocketServer>;
	readonly peers: Pick<Peers, "stamp">;
}

const PATH = "/socket/events";

interface Posted {
	readonly Querystring: { readonly session?: string; readonly number?: string };
}

/**
 * Registers the fallback transport that our client uses when WebSockets are refused, as on iPhones with a generated
 * certificate. One streaming response carries the server's frames, and POST requests carry the client's.
 *
 * Clients are admitted by the same rules as for WebSockets. The session id is a secret shared by client and server.
 */
export async function eventStreamRoutes(app: TypedApp, context: HttpTransportContext): Promise<void> {
	const { allowedOrigins, clock, peers, server } = context;
	const sessions = new Map<string, EventStreamSession>();

	await app.register(async (events) => {
		acceptFrameBodies(events, allowedOrigins);

		events.get<{ Querystring: { token?: string; vsn?: string } }>(
			PATH,
			{ config: { permission: "in handler", audit: { exempt: "transport" } }, schema: { hide: true } },
			async ({ query, raw: request }, reply) => {
				const connections = server.peek()?.connections;
				if (connections === undefined) return reply.code(503).send();
				const admitted = await connections.admit({ request, token: query.token || null, vsn: query.vsn });
				if (admitted === 403) return reply.code(403).send();
				if (admitted instanceof SensoctoError) return reply.code(admitted.status).send(admitted);
				// A pipelined response has no socket yet, and would never report that the client has left.
				if (request.socket.destroyed || reply.raw.socket === null) {
					admitted.slot.release();
					return reply.code(400).send();
				}
				const response = beginStream(reply, "text/event-stream");
				const name = peers.stamp(randomBytes(33).toString("base64url"));
				const conn = new EventStreamConn(response, clock, () => {
					sessions.delete(name);
					connection.closed();
				});
				const connection = connections.open(conn, admitted);
				sessions.set(name, new EventStreamSession(conn, connection));
				conn.begin(name);
				return reply;
			},
		);

		events.post<Posted>(
			PATH,
			{
				bodyLimit: LIMITS.frameBytes,
				config: {
					permission: "in handler",
					audit: { exempt: "transport" },
					node: ({ query }) => String((query as Posted["Querystring"]).session),
				},
				schema: { hide: true },
			},
			async ({ body, query }, reply) => {
				const isTaken = await sessions.get(query.session ?? "")?.take(Number(query.number), body);
				return reply.code(isTaken ? 204 : 410).send();
			},
		);
	});
}
