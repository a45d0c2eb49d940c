import { routesOnOwner } from "../../infrastructure/cluster/routes-on-owner.ts";
import type { Base, Part } from "../../part.ts";
import { IROH_CLAIM } from "../../storage/iroh/part.ts";
import type { ServerParts } from "../server-parts.ts";
import { blobRoutes } from "./blob-routes.ts";
import { blobTicketRoutes } from "./blob-ticket-routes.ts";
import { downloadRoutes } from "./download-routes.ts";

/** Mounts the routes for stored files. */
export function blobRoutesPart({ config, parts }: Base, server: ServerParts): Part {
	const { blobs } = server;
	const { connection } = server.iroh;
	server.documents.rights.revocations.add((roomId) => blobs.tickets.revokeAll(roomId));
	return parts.make({
		openRoutes: (app) => downloadRoutes(app, blobs.downloads),
		routes: async (app) => {
			await app.register((own) =>
				blobRoutes(own, {
					files: blobs.files,
					store: blobs.blobs,
					worker: blobs.storage,
					room: (id) => parts.resource("room", id),
				}),
			);
			await routesOnOwner(app, IROH_CLAIM, (own) =>
				blobTicketRoutes(own, {
					...blobs,
					attached: server.rooms.attached,
					rooms: server.rooms.store,
					whileValid: server.accounts.whileValid,
					publicUrl: config.settings.PUBLIC_URL,
					endpoint: () => (connection.state.kind === "up" ? connection.state.ticket : null),
				}),
			);
		},
	});
}
