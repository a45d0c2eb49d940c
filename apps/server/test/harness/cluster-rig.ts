import { readFileSync } from "node:fs";
import path from "node:path";
import { FaultProxy, findProgram, type LaunchedService, launchNats, waitUntil } from "@sensocto/testkit";
import { CLUSTER } from "../../src/infrastructure/database/embedded/cluster-location.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../src/infrastructure/database/temporary-database.ts";
import { SERVER_COMMAND, TestServer } from "../launch-server.ts";
import { rowsOf } from "./query-database.ts";

/** Cluster tests are skipped without `nats-server`, except in CI, where they then fail. */
export const LACKS_NATS = findProgram("nats-server") === undefined && !process.env.CI;

type Settings = Readonly<Record<string, string>>;

/** A node, with proxies that can cut its connections to NATS and to PostgreSQL. */
export interface TestNode {
	readonly server: TestServer;
	readonly nats: FaultProxy;
	readonly database: FaultProxy;
}

/** Real servers that share a real PostgreSQL and a real NATS, all on the loopback interface. */
export class ClusterRig {
	readonly nodes: TestNode[] = [];
	readonly database: TemporaryDatabase;
	readonly nats: LaunchedService;
	readonly #settings: Settings;

	private constructor(database: TemporaryDatabase, nats: LaunchedService, settings: Settings) {
		this.database = database;
		this.nats = nats;
		this.#settings = settings;
	}

	/** Starts the services and `count` nodes, and waits until they are linked. */
	static async create(count: number, settings: Settings = {}): Promise<ClusterRig> {
		const [database, nats] = await Promise.all([startTemporaryDatabase(), launchNats()]);
		if (nats === undefined) throw new Error("nats-server is not installed");
		const rig = new ClusterRig(database, nats, settings);
		const starts = await Promise.allSettled(Array.from({ length: count }, () => rig.add()));
		for (const start of starts) {
			if (start.status === "fulfilled") continue;
			await rig.dispose();
			throw start.reason;
		}
		await rig.linked();
		return rig;
	}

	/** The nodes whose process is running. */
	get servers(): TestServer[] {
		return this.nodes.map(({ server }) => server).filter(({ process }) => process.running);
	}

	/** Settings with which a further server joins the cluster, without proxies. */
	get settings(): Settings {
		return this.#settingsFor(Number(new URL(this.nats.url).port), this.#databasePort);
	}

	async add(settings: Settings = {}, command = SERVER_COMMAND): Promise<TestNode> {
		const proxy = (port: number) => FaultProxy.listen({ port });
		const [nats, database] = await Promise.all([
			proxy(Number(new URL(this.nats.url).port)),
			proxy(this.#databasePort),
		]);
		const server = await TestServer.launch(
			{ ...this.#settingsFor(nats.port, database.port), ...settings },
			command,
		);
		const node = { server, nats, database };
		this.nodes.push(node);
		return node;
	}

	/** Waits until every running node has a link to every other, and lists no further node. */
	async linked(): Promise<void> {
		const isLinked = async (server: TestServer): Promise<boolean> => {
			const count = this.servers.length;
			const [nodes, links] = await Promise.all(
				["nodes", "links"].map((name) => metric(server, `sensocto_cluster_${name}`)),
			);
			return nodes === count && links === count - 1;
		};
		await waitUntil(async () => (await Promise.all(this.servers.map(isLinked))).every(Boolean), {
			what: "all links",
		});
	}

	/** Kills PostgreSQL. Returns a function that starts it again. */
	killDatabase(): () => Promise<void> {
		const [pid] = readFileSync(path.join(this.database.dataDir, CLUSTER, "postmaster.pid"), "utf8").split(
			"\n",
		);
		process.kill(Number(pid), "SIGQUIT");
		const isUp = async (server: TestServer) =>
			(await fetch(`${server.url}/health/ready`).then((response) => response.json())).checks.database.healthy;
		return async () => {
			await waitUntil(
				async () => {
					await this.database.watch();
					return (await Promise.all(this.servers.map(isUp))).every(Boolean);
				},
				{ what: "the database" },
			);
		};
	}

	async query<Row>(text: string, values: unknown[] = []): Promise<Row[]> {
		return rowsOf(await this.database.database.pool.query(text, values)) as Row[];
	}

	async dispose(): Promise<void> {
		for (const { server } of this.nodes) server.process.kill();
		await Promise.all(
			this.nodes.flatMap(({ database, nats, server }) => [server.stop(), nats.close(), database.close()]),
		);
		await Promise.all([this.nats.stop(), this.database.stop()]);
	}

	get #databasePort(): number {
		return this.database.database.pool.options.port!;
	}

	#settingsFor(natsPort: number, databasePort: number): Settings {
		const { database, password, user } = this.database.database.pool.options;
		return {
			AUTH_MODE: "open",
			DRAIN_WAIT_S: "0",
			SECRET_KEY_BASE: "a secret that only this test uses, long enough",
			NATS_URL: `nats://127.0.0.1:${natsPort}`,
			DATABASE_URL: `postgres://${user}:${encodeURIComponent(password as string)}@127.0.0.1:${databasePort}/${database}`,
			...this.#settings,
		};
	}
}

/** Reads a metric without labels. */
export async function metric(server: TestServer, name: string): Promise<number> {
	const text = await (await fetch(`${server.url}/metrics`)).text();
	return Number(new RegExp(`^${name} (.+)$`, "m").exec(text)?.[1]);
}
