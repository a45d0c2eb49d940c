import { rmSync } from "node:fs";
import path from "node:path";
import { HOUR_MS } from "@sensocto/protocol";
import { type Clock, systemClock } from "@sensocto/supervision";
import { CLI_PROGRAM, freePort, launchProcess } from "@sensocto/testkit";
import { Kysely, PostgresDialect } from "kysely";
import type pg from "pg";
import { expect } from "vitest";
import { createPool } from "../../../src/infrastructure/database/create-pool.ts";
import type { DatabaseAccess } from "../../../src/infrastructure/database/database.ts";
import { BlobFiles } from "../../../src/storage/blobs/blob-files.ts";
import { BlobStore } from "../../../src/storage/blobs/blob-store.ts";
import { localStore } from "../../../src/storage/blobs/store-binding.ts";
import { DayMover } from "../../../src/storage/history/files/day-mover.ts";
import { HistoryMaintenance } from "../../../src/storage/history/hours/maintenance.ts";
import { temporaryDirectory } from "../../launch-server.ts";
import { Caller } from "../access-fixture.ts";
import { CrashRig } from "../crash-rig.ts";
import { embeddedConnection } from "../query-database.ts";

/** For this clock, the current hour is closed, so that maintenance also merges the live samples. */
const LATER: Clock = Object.assign(Object.create(systemClock), { now: () => Date.now() + 3 * HOUR_MS });

/** The server that all seeds share, and the steps that affect all of them. */
export class LedgerRig {
	/** The owner of all sensors. */
	owner!: Caller;
	pool!: pg.Pool;
	readonly #settings: { readonly MQTT_PORT: string };
	#crashRig: CrashRig;
	#lastTurn: Promise<unknown> = Promise.resolve();

	private constructor(crashRig: CrashRig, settings: { readonly MQTT_PORT: string }) {
		this.#crashRig = crashRig;
		this.#settings = settings;
	}

	static async create(): Promise<LedgerRig> {
		const settings = { MQTT_PORT: String(await freePort()) };
		return new LedgerRig(await CrashRig.create(settings), settings);
	}

	get mqttUrl(): string {
		return `mqtt://127.0.0.1:${this.#settings.MQTT_PORT}`;
	}

	async start(): Promise<void> {
		const server = await this.#crashRig.start();
		if (this.owner === undefined) {
			const user = await Caller.user(server);
			this.owner = new Caller(server, (await user.ok("POST", "/api/me/tokens", { name: "Devices" })).token);
		}
		this.owner.server = server;
		await this.pool?.end();
		// A kill of the database ends the idle connections.
		this.pool = createPool(embeddedConnection(server.dataDir), 4, () => {});
		// All seeds queue for these connections.
		this.pool.options.connectionTimeoutMillis = 0;
	}

	/** Runs requests one at a time, because the server rejects many concurrent edits or reports. */
	inTurn<T>(request: () => Promise<T>): Promise<T> {
		const response = this.#lastTurn.then(request);
		this.#lastTurn = Promise.allSettled([response]);
		return response;
	}

	/** Kills the server, and optionally its database, and starts it again. */
	async kill(withDatabase: boolean): Promise<void> {
		await this.#crashRig.killServer();
		if (withDatabase && this.#crashRig.databasePid !== undefined) await this.#crashRig.killDatabase();
		await this.start();
	}

	/** Merges and packs all hours, as the server would later. */
	async pack(): Promise<void> {
		const files = new BlobFiles(this.#blobFolder);
		const obtain = async ({ hash }: { hash: string }) =>
			path.join(this.#blobFolder, files.relativePath(hash));
		const retention = { waveform: 0, scalar: 0, rollup: 0 };
		await this.#withoutWarnings(({ database, log }) =>
			new HistoryMaintenance({
				database,
				clock: LATER,
				logger: log,
				obtain,
				retention,
				waiting: () => 0,
			}).runOnce(),
		);
	}

	/**
	 * Marks the unfinished hours as dirty again, which uploads need after `pack` unless the server has restarted. The writer
	 * marks such an hour only once, because the server's own maintenance waits for its end.
	 */
	async reopenHours(): Promise<void> {
		await this.pool.query("update history_hours set dirty = true where hour > now() - interval '1 hour'");
	}

	/** Moves the days before yesterday into files. */
	async archive(): Promise<void> {
		await this.pack();
		const files = new BlobFiles(this.#blobFolder);
		await this.#withoutWarnings((context) => {
			const blobs = new BlobStore({
				...context,
				clock: systemClock,
				files,
				local: localStore(this.#crashRig.dataDir),
			});
			return new DayMover({
				...context,
				clock: systemClock,
				afterDays: 1,
				store: (body) => blobs.store(body),
			}).run();
		});
	}

	/** Takes a backup of the running server, and continues on a new server that is restored from it. */
	async backUpAndRestore(): Promise<void> {
		const folder = temporaryDirectory();
		try {
			await this.#run("backup", path.join(folder, "backup"));
			await this.#crashRig.dispose();
			this.#crashRig = await CrashRig.create(this.#settings);
			await this.#run("restore", path.join(folder, "backup"), "--replace");
		} finally {
			rmSync(folder, { recursive: true });
		}
		await this.start();
	}

	async dispose(): Promise<void> {
		await this.pool?.end();
		await this.#crashRig.dispose();
	}

	get #blobFolder(): string {
		return path.join(this.#crashRig.dataDir, "blobs");
	}

	async #run(...args: string[]): Promise<void> {
		const env = { DATA_DIR: this.#crashRig.dataDir };
		const command = await launchProcess(process.execPath, [CLI_PROGRAM, ...args], { env });
		expect((await command.exited).code, command.output).toBe(0);
	}

	/** The history's jobs log a failure instead of throwing it. */
	async #withoutWarnings(job: (context: JobContext) => Promise<unknown>): Promise<void> {
		const warnings: object[] = [];
		const warn = (fields: object): void => void warnings.push(fields);
		const log = { debug: () => {}, info: () => {}, warn, error: warn };
		const { pool } = this;
		const kysely = new Kysely({ dialect: new PostgresDialect({ pool }) });
		await job({ database: { get: () => ({ kysely, pool }) as DatabaseAccess }, log });
		expect.soft(warnings).toEqual([]);
	}
}

interface JobContext {
	readonly database: { get(): DatabaseAccess };
	readonly log: Record<"debug" | "error" | "info" | "warn", (fields: object) => void>;
}
