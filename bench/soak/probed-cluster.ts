import { readdirSync, readlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { DashboardNode } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { APPLICATION } from "../../apps/server/src/infrastructure/database/create-pool.ts";
import { ClusterRig, type TestNode } from "../../apps/server/test/harness/cluster-rig.ts";
import { serverFlags } from "../sensocto-server.ts";
import type { Census } from "./census.ts";
import { INTERVAL_MS, type Reading, readLines } from "./steadiness.ts";

/** What must return to its baseline after the load ends. */
export const RESOURCES = ["workers", "timers", "listeners", "sockets", "database connections"] as const;
export type Resources = Record<(typeof RESOURCES)[number], number>;

/** Whether no count exceeds its baseline. */
export const isReleased = (now: Resources, baseline: Resources): boolean =>
	RESOURCES.every((name) => now[name] <= baseline[name]);

const sum = (counts: readonly number[]): number => counts.reduce((total, count) => total + count, 0);

/** Adds up the resources of the nodes, because jobs move between them. */
export const together = (nodes: readonly Resources[]): Resources =>
	Object.fromEntries(RESOURCES.map((name) => [name, sum(nodes.map((node) => node[name]))])) as Resources;

const workersIn = ({ children, kind, more = 0 }: DashboardNode): number =>
	(kind === "worker" ? 1 : 0) + more + sum(children?.map(workersIn) ?? []);

function socketsOf(pid: number): number {
	const isSocket = (descriptor: string): boolean => {
		try {
			return readlinkSync(`/proc/${pid}/fd/${descriptor}`).startsWith("socket:");
		} catch {
			// It was closed after the listing.
			return false;
		}
	};
	return readdirSync(`/proc/${pid}/fd`).filter(isSocket).length;
}

/** Two nodes that record their readings in a folder. The first lives for the whole run; the second gets replaced. */
export class ProbedCluster {
	readonly rig: ClusterRig;
	readonly #folder: string;

	private constructor(rig: ClusterRig, folder: string) {
		this.rig = rig;
		this.#folder = folder;
	}

	static async create(root: string, folder: string): Promise<ProbedCluster> {
		const preloads = ["./probe.ts", "./census.ts"].map((file) => `--import=${import.meta.resolve(file)}`);
		const rig = await ClusterRig.create(0, {
			NODE_ENV: "production",
			// In production, the default is every interface.
			HOST: "127.0.0.1",
			NODE_OPTIONS: [...serverFlags(root), "--expose-gc", ...preloads].join(" "),
			SOAK_INTERVAL_MS: String(INTERVAL_MS),
		});
		const cluster = new ProbedCluster(rig, folder);
		try {
			await cluster.#add(0);
			await cluster.#add(0);
			await rig.linked();
		} catch (error) {
			await rig.dispose();
			throw error;
		}
		return cluster;
	}

	get survivor(): TestNode {
		return this.rig.nodes[0]!;
	}

	get other(): TestNode {
		return this.rig.nodes.at(-1)!;
	}

	/** The survivor's readings. */
	get readings(): Reading[] {
		return readLines(this.#file(0, "readings"));
	}

	/** The survivor's censuses. */
	get censuses(): Census[] {
		return readLines(this.#file(0, "census"));
	}

	/** A node stops after an unhandled rejection, so the message is always in the retained end of its output. */
	get unhandledRejections(): number {
		return sum(
			this.rig.nodes.map(({ server }) => server.process.output.split("unhandled rejection").length - 1),
		);
	}

	/** Ends the second node with a signal, and starts a new one on the same port, with an empty disk. */
	async replace(signal: "SIGKILL" | "SIGTERM"): Promise<void> {
		const { server } = this.other;
		if (signal === "SIGKILL") server.process.kill(signal);
		await server.stop();
		await this.#add(server.port);
	}

	/** Counts the resources of each node. */
	resources(): Promise<Resources[]> {
		return Promise.all([this.survivor, this.other].map((node) => this.#resourcesOf(node)));
	}

	/** Writes the output of every node to the folder. */
	saveLogs(): void {
		for (const [index, { server }] of this.rig.nodes.entries())
			writeFileSync(this.#file(index, "log"), server.process.output);
	}

	async #resourcesOf(node: TestNode): Promise<Resources> {
		const { process } = node.server;
		const file = this.#file(this.rig.nodes.indexOf(node), "census");
		const requestedAt = Date.now();
		process.kill("SIGUSR2");
		const census = await waitUntil(() => readLines<Census>(file).find(({ at }) => at >= requestedAt), {
			intervalMs: 500,
			what: "a census",
		});
		const sockets = socketsOf(process.pid);
		const connections = await this.rig.query("select from pg_stat_activity where application_name = $1", [
			APPLICATION + process.pid,
		]);
		const { body } = await node.server.request("/api/admin/overview", { headers: { connection: "close" } });
		return {
			workers: workersIn((body as { tree: DashboardNode }).tree),
			timers: sum(Object.values(census.timers)),
			listeners: sum(Object.values(census.listeners)),
			sockets,
			"database connections": connections.length,
		};
	}

	async #add(port: number): Promise<void> {
		const index = this.rig.nodes.length;
		await this.rig.add({
			PORT: String(port),
			SOAK_FILE: this.#file(index, "readings"),
			SOAK_CENSUS_FILE: this.#file(index, "census"),
		});
	}

	#file(index: number, kind: string): string {
		return join(this.#folder, `node-${index}.${kind}`);
	}
}
