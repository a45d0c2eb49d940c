import { type ClusterNode, clusterNodesSchema } from "@sensocto/protocol/schemas";
import type { Cluster } from "../../infrastructure/cluster/part.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

interface NodeRoutesContext {
	readonly cluster: Cluster;
	/** Returns this node's load and its numbers of connections and sensors. */
	readonly usage: () => Pick<
		NonNullable<ClusterNode["status"]>,
		"connections" | "load" | "mirrors" | "pressure" | "sensors"
	>;
}

/** Registers the route that lists the nodes of the cluster. */
export function nodeRoutes(app: TypedApp, { cluster: { node, peers }, usage }: NodeRoutesContext): void {
	const status = (): [string, ClusterNode["status"]] => {
		const names = node?.owners.names ?? [];
		const count = (kind: string): number => names.filter((name) => name.startsWith(`${kind}:`)).length;
		return [
			peers.id,
			{
				...usage(),
				draining: node?.owners.draining.has(peers.id) === true,
				nats_problem: node?.membership.problem ?? null,
				links: peers.linked,
				rooms: count("room"),
				documents: count("doc"),
				calls: count("call"),
				singletons: names.filter((name) => !name.includes(":")),
			},
		];
	};
	peers.on("nodes.status", status);
	app.get(
		"/api/admin/nodes",
		{
			config: { permission: "operations:see", audit: { exempt: "no personal data" } },
			schema: {
				summary: "List the nodes of the cluster",
				description: "The list is empty for a server that runs alone.",
				tags: ["operations"],
				response: { 200: clusterNodesSchema },
			},
		},
		async (): Promise<{ nodes: ClusterNode[] }> => {
			const statuses = new Map([
				status(),
				...(await peers.callAll<ReturnType<typeof status>>("nodes.status", null)),
			]);
			return {
				nodes: (node?.membership.nodes ?? []).map(({ address, id, started_at, version }) => ({
					id,
					address,
					version,
					started_at: started_at.toISOString(),
					status: statuses.get(id) ?? null,
				})),
			};
		},
	);
}
