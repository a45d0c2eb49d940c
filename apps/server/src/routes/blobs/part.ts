import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { blobRoutes } from "./blob-routes.ts";
import { downloadRoutes } from "./download-routes.ts";

/** Mounts the routes for stored files. */
export function blobRoutesPart({ config, parts }: Base, server: ServerParts): Part {
	const { blobs } = server;
	const { connection } = server.iroh;
	return parts.make({
		openRoutes: (app) => downloadRoutes(app, blobs.downloads),
		routes: (app) =>
			app.register((own) =>
				blobRoutes(own, {
					files: blobs.files,
					store: blobs.blobs,
					worker: blobs.storage,
					publicUrl: config.settings.PUBLIC_URL,
					endpoint: () => (connection.state.kind === "up" ? connection.state.ticket : null),
					room: (id) => parts.resource("room", id),
				}),
			),
	});
}
