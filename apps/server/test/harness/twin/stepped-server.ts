import { setTimeout as sleep } from "node:timers/promises";
import { MemoryNetwork, type MemoryNode } from "@sensocto/peer/testing";
import { FakeClock, type LaunchedProcess } from "@sensocto/testkit";
import pg from "pg";
import { pino } from "pino";
import { Application } from "../../../src/application.ts";
import { readConfig } from "../../../src/config.ts";
import { Outbox } from "../../../src/infrastructure/database/outbox.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../src/infrastructure/database/temporary-database.ts";
import { IrohConnectionManager } from "../../../src/storage/iroh/iroh-connection-manager.ts";
import { DeferredSocket } from "../../../src/web/socket/fast-path/deferred-reads.ts";
import { serverSettings, TestServer } from "../../launch-server.ts";
import { DEFAULT_MODE } from "../access-fixture.ts";

/** The connection pools of this process. */
const pools = new Set<pg.Pool>();
const { connect } = pg.Pool.prototype;
pg.Pool.prototype.connect = function (this: pg.Pool, ...args: unknown[]) {
	pools.add(this);
	return Reflect.apply(connect, this, args);
};

// A deferred socket is read only when time passes, so waiting for a reply would never end.
DeferredSocket.prototype.observe = () => {};

// The outbox compares the fake clock with the database's, and would repeat events at random. One server needs it only after a crash.
Outbox.prototype.poll = async () => {};

/** The network on which the servers accept peers, instead of Iroh's. */
export const NETWORK = new MemoryNetwork();
const nodes = new WeakMap<IrohConnectionManager, MemoryNode>();
IrohConnectionManager.prototype.accept = function (this: IrohConnectionManager, protocol, open) {
	if (!nodes.has(this)) nodes.set(this, NETWORK.node(this.identity.id));
	return nodes.get(this)!.accept(protocol, open);
};

/** The real server and its database, in this process and on a fake clock. Time passes only while the database is idle. */
export class SteppedServer {
	readonly clock: FakeClock;
	server!: TestServer;
	#database!: TemporaryDatabase;
	#application!: Application;

	constructor(startMs: number) {
		this.clock = new FakeClock({ startMs });
	}

	async start(settings: Readonly<Record<string, string>> = {}): Promise<void> {
		// The database starts on the real clock, so that startup takes no time on the fake one.
		this.#database = await startTemporaryDatabase();
		const { database, password, port, user } = this.#database.database.pool.options;
		const env = serverSettings({
			...DEFAULT_MODE,
			...settings,
			MQTT_PORT: "0",
			DATA_DIR: `${this.#database.dataDir}/server`,
			DATABASE_URL: `postgres://${user}:${encodeURIComponent(String(password))}@127.0.0.1:${port}/${database}`,
		});
		this.#application = new Application({
			config: readConfig(env),
			clock: this.clock,
			log: pino({ level: "error" }),
			// A sequence would depend on how many numbers the hidden samples have used.
			random: () => 0.5,
			onGiveUp: (error) => {
				throw error;
			},
		});
		await this.during(this.#application.start());
		const launched = { waitForOutput: async () => ["", String(this.#application.port)] };
		this.server = await TestServer.ready(launched as unknown as LaunchedProcess, env);
	}

	query(text: string): Promise<unknown> {
		return this.#database.database.pool.query(text);
	}

	/** Gives a user the admin role. */
	async makeAdmin(userId: string): Promise<void> {
		await this.#database.database.pool.query("update users set role = 'admin' where id = $1", [userId]);
		// The server reloads the roles every second.
		await this.advance(1_000);
	}

	async stop(): Promise<void> {
		await this.during(this.#application.stop(), 1);
		await this.#database.stop();
	}

	/** Waits for `work` and for the queries that it causes, and meanwhile runs the timers that are due. By default, no time passes. */
	async during<T>(work: Promise<T>, stepMs = 0): Promise<T> {
		const ended = work.then(() => true);
		while (!(await Promise.race([ended, sleep(2, false)]))) await this.clock.advance(stepMs);
		await this.advance(0);
		return work;
	}

	/** Lets time pass. The queries that a timer starts end before the next timer runs. */
	async advance(ms: number): Promise<void> {
		const { clock } = this;
		const { flush } = clock;
		clock.flush = async () => {
			await flush();
			while ([...pools].some(isBusy)) await sleep(1);
		};
		await clock.advance(ms);
		clock.flush = flush;
	}
}

const isBusy = (pool: pg.Pool): boolean => pool.waitingCount > 0 || pool.idleCount < pool.totalCount;
