import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { liveLinkRoutes } from "./live-link-routes.ts";
import { roomViewRoutes } from "./room-view-routes.ts";
import { viewRoutes } from "./view-routes.ts";

/** Mounts the routes for saved views and their live links. */
export function viewRoutesPart(
	{ config, parts }: Base,
	{ accounts, liveLinks, rooms, views }: ServerParts,
): Part {
	const context = { links: liveLinks.links, me: accounts.me, views };
	return parts.make({
		routes: (app) => {
			viewRoutes(app, context);
			liveLinkRoutes(app, { ...context, publicOrigin: config.publicOrigin });
			roomViewRoutes(app, { rooms: rooms.store, views });
		},
	});
}
