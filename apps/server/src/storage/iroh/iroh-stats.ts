import type { TopicMesh } from "@sensocto/peer";
import type { DashboardMetric } from "@sensocto/protocol";
import type { IrohConnectionManager, IrohState } from "./iroh-connection-manager.ts";

/** Returns the dashboard statistics for the node and its peers. */
export function irohStats(
	{ health, state }: Pick<IrohConnectionManager, "health" | "state">,
	{ lastMessageAt, neighbours }: Pick<TopicMesh, "lastMessageAt" | "neighbours">,
	{ now, peers }: { readonly now: number; readonly peers: number },
): DashboardMetric[] {
	const warning = warningOf(state);
	const node = { name: "Node", value: state.kind, ...(warning !== undefined && { warning }) };
	if (state.kind !== "up") return [node];
	return [
		node,
		{
			name: "Peers",
			value: neighbours.size,
			...(neighbours.size < peers && {
				warning: `IROH_PEERS lists ${peers}; retrying the unreachable peers`,
			}),
		},
		{
			name: "Time since last message",
			value: lastMessageAt === undefined ? null : Math.max(0, now - lastMessageAt),
			unit: "ms",
		},
		...(health?.relay === null || health === undefined
			? []
			: [
					{
						name: "Relay",
						value: health.relay ? "connected" : "away",
						...(!health.relay && { warning: "only direct connections work" }),
					},
				]),
	];
}

function warningOf(state: IrohState): string | undefined {
	switch (state.kind) {
		case "missing":
			return `rooms work through this server only: ${state.reason}`;
		case "down":
			return `the node will be restarted: ${state.reason}`;
		default:
			return undefined;
	}
}
