import { PEER_HOST_PATH, type PeerHost } from "@sensocto/peer";
import type { Clock } from "@sensocto/supervision";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

/**
 * The route that a peer needs from the host of its link. Iroh also probes `/ping`, which the line protocol provides.
 * @param relayUrl Returns null if that host is the relay.
 */
export function peerHostRoutes(app: TypedApp, clock: Clock, relayUrl: () => Promise<string | null>): void {
	const options = {
		config: { permission: "public", audit: { exempt: "no personal data" } },
		schema: { hide: true },
	} as const;
	app.get(PEER_HOST_PATH, options, async (_request, reply): Promise<PeerHost> => {
		reply.header("cache-control", "no-store");
		return { relay_url: await relayUrl(), server_time_ms: clock.now() };
	});
}
