import type { DashboardMetric } from "@sensocto/protocol";
import type { Database } from "./database.ts";
import type { PoolView } from "./pool-view.ts";
import type { Replica } from "./replica/replica.ts";

/** Dashboard labels of the connection pools. */
const POOLS: Readonly<Record<string, string>> = {
	writes: "Connections for writes",
	requests: "Connections for requests",
	reads: "Connections for history",
	health: "Connections for health checks",
	replica: "Connections to the replica",
};

const STATES = {
	used: undefined,
	behind: "the lag is too high; all reads go to the primary",
	returning: "responding again; reads will resume shortly",
	away: "all reads go to the primary",
} as const;

/** Returns the dashboard metrics of the connection pools and, if there is one, of the replica. */
export function databaseStats(
	database: Pick<Database, "pools">,
	replica?: Pick<Replica, "pool" | "status">,
): DashboardMetric[] {
	const pools = [...database.pools, ...(replica?.pool ? [replica.pool] : [])];
	return [...pools.map(poolStatistic), ...(replica ? replicaStatistics(replica.status) : [])];
}

function poolStatistic({ max, name, used, waiting }: PoolView): DashboardMetric {
	return {
		name: POOLS[name] ?? name,
		value: used,
		limit: max,
		...(waiting > 0 && { warning: `${waiting} waiting for a connection` }),
	};
}

function replicaStatistics({ error, lagMs, state }: Replica["status"]): DashboardMetric[] {
	const text = STATES[state];
	const warning = text && (error === undefined ? text : `${error}; ${text}`);
	return [
		{ name: "Replica", value: state, ...(warning !== undefined && { warning }) },
		{ name: "Replication lag", value: lagMs, unit: "ms" },
	];
}
