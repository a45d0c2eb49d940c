import { parseArgs } from "node:util";
import { systemClock } from "@sensocto/supervision";
import { connectionLimits, openFileLimit } from "../infrastructure/connection-limits.ts";
import { RelayServer } from "../storage/iroh/relay/relay-server.ts";

const DEFAULT_PORT = 3_340;

/**
 * `sensocto relay`: relays traffic between nodes that cannot connect directly, until it is stopped. Returns the exit
 * code.
 */
export async function relayCommand(args: readonly string[]): Promise<number> {
	const { values } = parseArgs({
		args: [...args],
		options: {
			host: { type: "string", default: "127.0.0.1" },
			port: { type: "string", default: String(DEFAULT_PORT) },
		},
	});
	const port = Number(values.port);
	if (!Number.isInteger(port) || port < 0 || port > 65_535) {
		console.error("Usage: sensocto relay [--host ADDRESS] [--port N] (N: 0 to 65535; 0 picks a free port)");
		return 64;
	}
	const token = process.env.IROH_RELAY_TOKEN || undefined;
	const { sockets: maxClients } = connectionLimits(openFileLimit(), {});
	// Other commands need not load the web framework.
	const { relayPage } = await import("./relay-page.ts");
	const relay = new RelayServer({ clock: systemClock, token, maxClients, serve: await relayPage() });
	const boundPort = await relay.listen(values.host, port);
	console.log(
		`relay ready at http://${values.host}:${boundPort} for ${token === undefined ? "all clients; set IROH_RELAY_TOKEN to restrict access" : "clients with the token"}`,
	);
	await new Promise((resolve) => {
		process.once("SIGINT", resolve);
		process.once("SIGTERM", resolve);
	});
	await relay.close();
	return 0;
}
