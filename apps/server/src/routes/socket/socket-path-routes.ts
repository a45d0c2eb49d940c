import { SensoctoError } from "@sensocto/protocol";
import type { Ref } from "@sensocto/supervision";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { SOCKET_PATH, type SocketServer } from "../../web/socket/socket-server.ts";

/**
 * Responds with 400 to non-upgrade requests on the socket path, or with the error for which an upgrade would be
 * rejected. Browsers cannot read the response to a failed upgrade.
 */
export async function socketPathRoutes(app: TypedApp, server: Ref<SocketServer>): Promise<void> {
	app.all(
		SOCKET_PATH,
		{ config: { permission: "public", audit: { exempt: "transport" } }, schema: { hide: true } },
		async ({ method, raw: request }, reply) => {
			const admitted = await server.peek()?.connections.admit({ request, token: null, vsn: undefined });
			if (admitted instanceof SensoctoError) throw admitted;
			if (typeof admitted === "object") admitted.slot.release();
			const text = method === "GET" ? "This URL expects a WebSocket upgrade.\n" : "";
			return reply.code(400).type("text/plain; charset=utf-8").send(text);
		},
	);
}
