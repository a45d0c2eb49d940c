import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { roomViewRoutes } from "./room-view-routes.ts";
import { viewRoutes } from "./view-routes.ts";

/** Mounts the routes for saved views. */
export function viewRoutesPart({ parts }: Base, { accounts, rooms, views }: ServerParts): Part {
	return parts.make({
		routes: (app) => {
			viewRoutes(app, { me: accounts.me, views });
			roomViewRoutes(app, { rooms: rooms.store, views });
		},
	});
}
