import { readPeerAddress } from "@sensocto/peer";
import { z } from "zod";
import { integer, list } from "../../setting-kinds.ts";

/** Settings for direct peer-to-peer connections from other servers and API clients, which bypass the web server. */
export const irohSettings = {
	IROH: z
		.enum(["on", "off"])
		.optional()
		.describe(
			"Whether other nodes can connect over Iroh to synchronise rooms. Default: on if IROH_PEERS or IROH_RELAYS is set. While it is on, the node requests a port mapping from the local router.",
		),
	IROH_PORT: integer(0, 65_535)
		.default(0)
		.describe("UDP port for Iroh, on the address HOST; 0 picks a free port."),
	IROH_PEERS: list
		.refine((peers) => peers.every((peer) => readPeerAddress(peer) !== undefined), {
			error: "expected tickets, or node ids with addresses: ID@HOST:PORT",
		})
		.describe(
			"Comma-separated servers to connect to and accept connections from, each as a ticket or `ID@HOST:PORT`. `/iroh-gossip` shows this server's ticket.",
		),
	IROH_RELAYS: list
		.refine((relays) => relays.every((relay) => URL.canParse(relay) && /^https?:/.test(relay)), {
			error: "expected URLs: https://…",
		})
		.describe(
			"Comma-separated URLs of relays for peers that cannot connect directly. `sensocto relay` runs one. Default: the server itself; public relays are not contacted.",
		),
	IROH_RELAY_TOKEN: z
		.string()
		.min(1)
		.optional()
		.describe("Token for authenticating to the relays in IROH_RELAYS."),
};
