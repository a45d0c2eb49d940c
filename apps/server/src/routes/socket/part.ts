import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { eventStreamRoutes } from "./event-stream-routes.ts";
import { longPollRoutes } from "./long-poll-routes.ts";
import { socketPathRoutes } from "./socket-path-routes.ts";

/** Mounts the HTTP transports of the channel protocol. */
export function socketRoutesPart({ clock, config, parts }: Base, server: ServerParts): Part {
	const { cluster, sockets } = server;
	const transport = {
		clock,
		allowedOrigins: config.settings.ALLOWED_ORIGINS,
		peers: cluster.peers,
		server: sockets.ref,
	};
	return parts.make({
		openRoutes: async (app) => {
			await socketPathRoutes(app, sockets.ref);
			await longPollRoutes(app, transport);
			await eventStreamRoutes(app, transport);
		},
	});
}
