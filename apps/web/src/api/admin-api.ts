import type { DashboardMode, DashboardOverview, GossipView, SystemLoad } from "@sensocto/protocol";
import type { BackupStatus, Check, ClusterNode, ReportedChange } from "@sensocto/protocol/schemas";
import { type RestClient, rest } from "./rest-client.ts";

const onNode = (node: string | undefined): string =>
	node === undefined ? "" : `?node=${encodeURIComponent(node)}`;

/** Client for the operations REST API. Failed calls reject with `ApiError`. */
export class AdminApi {
	readonly #client: RestClient;

	constructor(client: RestClient) {
		this.#client = client;
	}

	/** Returns the node's status. */
	overview(signal?: AbortSignal, node?: string): Promise<DashboardOverview> {
		return this.#client.request(`/api/admin/overview${onNode(node)}`, { signal });
	}

	/** Returns the results of the server's checks. */
	async checks(signal?: AbortSignal): Promise<readonly Check[]> {
		return (await this.#client.request<{ checks: Check[] }>("/api/admin/checks", { signal })).checks;
	}

	/** Returns what upgrades have changed. @param offset The number of entries to skip in each change. */
	async upgradeReport(offset = 0): Promise<ReportedChange[]> {
		const route = `/api/admin/upgrade-report?offset=${offset}`;
		return (await this.#client.request<{ changes: ReportedChange[] }>(route)).changes;
	}

	/** Removes a change from the upgrade report. */
	markUpgradeDone(kind: string): Promise<void> {
		return this.#client.request(`/api/admin/upgrade-report/${kind}`, { method: "DELETE" });
	}

	/** Returns the automatic backups. */
	backups(signal?: AbortSignal): Promise<BackupStatus> {
		return this.#client.request("/api/admin/backups", { signal });
	}

	/** Starts a backup, which continues in the background. */
	startBackup(): Promise<BackupStatus> {
		return this.#client.request("/api/admin/backups", { method: "POST" });
	}

	/** Returns the nodes of the cluster; none for a server that runs alone. */
	async nodes(signal?: AbortSignal): Promise<readonly ClusterNode[]> {
		return (await this.#client.request<{ nodes: ClusterNode[] }>("/api/admin/nodes", { signal })).nodes;
	}

	/** Returns the node's peers and topics. */
	gossip(signal?: AbortSignal): Promise<GossipView> {
		return this.#client.request("/api/admin/gossip", { signal });
	}

	/** Sets the mode of a module of the biomimetic layer. */
	async setMode(module: string, mode: DashboardMode): Promise<void> {
		await this.#client.request(`/api/admin/modules/${encodeURIComponent(module)}`, {
			method: "PUT",
			body: { mode },
		});
	}

	/** Crashes a worker, which its supervisor then restarts. */
	async crashWorker(id: string, node?: string): Promise<void> {
		await this.#client.request(`/api/admin/workers/${id}/crash${onNode(node)}`, { method: "POST" });
	}

	/** Overrides the load level. Null removes the override. */
	async setLoad(label: SystemLoad | null, node?: string): Promise<void> {
		await this.#client.request(`/api/admin/load${onNode(node)}`, { method: "POST", body: { label } });
	}
}

export const adminApi = new AdminApi(rest);
