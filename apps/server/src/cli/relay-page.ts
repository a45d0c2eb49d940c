import { existsSync } from "node:fs";
import type { RequestListener } from "node:http";
import path from "node:path";
import { PEER_PAGE_PATH } from "@sensocto/peer";
import { systemClock } from "@sensocto/supervision";
import Fastify from "fastify";
import type { TypedApp } from "../infrastructure/typed-app.ts";
import { peerHostRoutes } from "../routes/rooms/peer-host-routes.ts";
import { addSecurityHeaders, serveWebFiles } from "../web/http/web-files.ts";

/** Returns the handler with which a relay serves the page of a peer, or undefined if the web UI is not built. */
export async function relayPage(): Promise<RequestListener | undefined> {
	const webDist = path.resolve(process.env.WEB_DIST || path.join(import.meta.dirname, "../../../web/dist"));
	if (!existsSync(path.join(webDist, "index.html"))) {
		console.error("The web UI is not built, so this relay serves no page to browsers. Run `npm run build`.");
		return undefined;
	}
	const app = Fastify() as unknown as TypedApp;
	await addSecurityHeaders(app);
	await serveWebFiles(app, webDist);
	peerHostRoutes(app, systemClock, async () => null);
	app.get(PEER_PAGE_PATH, (_request, reply) => reply.sendFile("index.html"));
	await app.ready();
	return app.routing;
}
