import type { TopicMesh } from "@sensocto/peer";
import type { GossipView } from "@sensocto/protocol";
import { gossipSchema } from "@sensocto/protocol/schemas";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { IrohConnectionManager } from "../../storage/iroh/iroh-connection-manager.ts";

/** Data sources for the mesh status view. */
export interface GossipContext {
	readonly connection: Pick<IrohConnectionManager, "health" | "restarts" | "state">;
	readonly mesh: Pick<TopicMesh, "counts" | "lastMessageAt" | "neighbours" | "topics">;
	readonly relays: readonly string[];
	/** Returns the status of room documents. @throws Error if the database is unavailable */
	readonly documents: () => Promise<NonNullable<GossipView["documents"]>>;
}

/** Registers the operator route that shows the Iroh node and the data that it shares with peers. */
export async function gossipRoutes(app: TypedApp, context: GossipContext): Promise<void> {
	app.get(
		"/api/admin/gossip",
		{
			config: { permission: "operations:see", audit: { exempt: "no personal data" } },
			schema: {
				summary: "Show the Iroh node, its peers, their shared topics and the room documents",
				tags: ["operations"],
				response: { 200: gossipSchema },
			},
		},
		async () => ({
			...viewOf(context),
			// Show the node even if the database is unavailable.
			documents: await context.documents().catch(() => null),
		}),
	);
}

function viewOf({ connection, mesh, relays }: GossipContext): Omit<GossipView, "documents"> {
	const { health, restarts, state } = connection;
	const { refused, ...messages } = mesh.counts;
	const pathsByPeer = Map.groupBy(health?.paths ?? [], ({ peer }) => peer);
	return {
		state: state.kind,
		reason: "reason" in state ? state.reason : null,
		id: state.kind === "up" ? state.id : null,
		ticket: state.kind === "up" ? state.ticket : null,
		restarts,
		relays: [...relays],
		relay_connected: health?.relay ?? null,
		neighbours: Array.from(mesh.neighbours, (id) => ({
			id,
			ways: (pathsByPeer.get(id) ?? []).map(({ address, isRelay, rttMs }) => ({
				address,
				relay: isRelay,
				rtt_ms: rttMs,
			})),
		})),
		topics: mesh.topics.map(({ id, name = null, neighbours }) => ({ id, name, neighbours })),
		messages: { ...messages, last_at: mesh.lastMessageAt ?? null },
		refused,
	};
}
