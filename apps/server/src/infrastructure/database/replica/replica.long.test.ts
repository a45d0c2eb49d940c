import { chmodSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { FakeClock, type LaunchedService, launchPostgres, waitUntil } from "@sensocto/testkit";
import type pg from "pg";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { type LaunchedReplica, launchReplica } from "../../testing/launch-replica.ts";
import { Database } from "../database.ts";
import { databaseBreaker } from "../database-breaker.ts";
import { embeddedBinaries } from "../embedded/embedded-binaries.ts";
import { runAs } from "../embedded/run-as.ts";
import { silentLogger, temporaryScope } from "../temporary-database.ts";
import { Reads } from "./reads.ts";
import { Replica } from "./replica.ts";
import { ROWS, WrittenPositions } from "./written-positions.ts";

const SECOND = 1_000;
const directory = mkdtempSync(path.join(tmpdir(), "sensocto-replica-"));
chmodSync(directory, 0o755);
const binaries = path.dirname(embeddedBinaries(directory, runAs()).postgres);

let primary: LaunchedService;
let standby: LaunchedReplica;

beforeAll(async () => {
	primary = await launchPostgres({ binaries, settings: ["wal_keep_size=512MB"] });
	standby = await launchReplica(binaries, primary.url);
});
afterAll(async () => {
	await standby?.stop();
	await primary?.stop();
	rmSync(directory, { recursive: true, force: true });
});

/** Runs `text` and returns which server ran it. Only the replica is in recovery. */
const place =
	(text = "select 1") =>
	async (client: pg.ClientBase) => {
		const { rows } = await client.query("select pg_is_in_recovery() as is_replica");
		const where = rows[0].is_replica ? "replica" : "primary";
		if (where === "replica") await client.query(text);
		return where;
	};

describe("reads of a database with a replica", () => {
	let clock: FakeClock;
	let database: Database;
	let replica: Replica;
	let reads: Reads;
	let written: WrittenPositions;
	/** Whether the primary reports its log position. */
	let isPrimaryHere: boolean;

	beforeEach(async () => {
		clock = new FakeClock();
		isPrimaryHere = true;
		written = new WrittenPositions(async () => {
			if (!isPrimaryHere) throw new Error("no answer");
			return database.logEnd();
		});
		database = new Database({
			databaseUrl: primary.url,
			dataDir: directory,
			clock,
			logger: silentLogger,
			onChange: () => written.changed(ROWS),
		});
		await database.start(temporaryScope([]));
		replica = follow(standby.url);
		reads = new Reads({ get: () => database }, { ref: { peek: () => replica }, written });
	});
	afterEach(async () => {
		replica.stop();
		await database.stop();
	});

	function follow(url: string): Replica {
		const breaker = databaseBreaker({
			name: "database replica",
			clock,
			random: () => 0.5,
			logger: silentLogger,
		});
		return new Replica({ url, written, breaker, clock, logger: silentLogger });
	}

	/** Runs the worker's periodic check until the replica is in this state. */
	const untilItIs = (state: string) =>
		waitUntil(
			async () => {
				await clock.advance(SECOND);
				await replica.check();
				return replica.status.state === state;
			},
			{ what: `a replica that is ${state}` },
		);

	it("go to the primary until the replica is found, and then to the replica", async () => {
		expect(await reads.use(place(), "a")).toBe("primary");
		await untilItIs("used");
		expect(await reads.use(place(), "a")).toBe("replica");
		expect(reads.counts).toEqual({ replica: 1, primary: 1 });
	});

	it("always include earlier writes, and return to the replica once it has replayed them", async () => {
		await untilItIs("used");
		const { kysely } = database;
		const row = { module: "test", subject: "", state: "0" };
		await kysely.insertInto("bio_states").values(row).execute();
		const read = () =>
			reads.query((from) =>
				from.selectFrom("bio_states").select("state").where("module", "=", "test").executeTakeFirst(),
			);
		for (let state = 1; state <= 200; state++) {
			await kysely
				.updateTable("bio_states")
				.set({ state: String(state) })
				.execute();
			expect(await read()).toEqual({ state: String(state) });
		}
		await standby.query("select pg_wal_replay_pause()");
		await kysely.updateTable("bio_states").set({ state: "201" }).execute();
		const before = reads.counts.replica;
		expect(await read()).toEqual({ state: "201" });
		expect(reads.counts.replica).toBe(before);
		expect(await reads.use(place(), "a sensor without changes")).toBe("replica");
		written.changed("a");
		expect(await reads.use(place(), "a")).toBe("primary");

		await standby.query("select pg_wal_replay_resume()");
		await waitUntil(async () => (await reads.use(place(), "a")) === "replica");
		expect(await read()).toEqual({ state: "201" });
	});

	it("go to the primary while the replica lags by more than 5 s", async () => {
		await untilItIs("used");
		await standby.query("select pg_wal_replay_pause()");
		await database.pool.query("create table if not exists late (); drop table late");
		await replica.check();
		await clock.advance(5 * SECOND);
		await replica.check();
		expect(replica.status).toEqual({ state: "used", lagMs: 5 * SECOND });
		await clock.advance(1);
		await replica.check();
		expect(replica.status).toEqual({ state: "behind", lagMs: 5 * SECOND + 1 });
		expect(await reads.use(place(), "a")).toBe("primary");

		await standby.query("select pg_wal_replay_resume()");
		await untilItIs("used");
		expect(await reads.use(place(), "a")).toBe("replica");
	});

	it("fall back to the primary immediately when the replica is killed", async () => {
		await untilItIs("used");
		const reading = reads.use(place("select pg_sleep(600)"), "a");
		await waitUntil(async () => (await sleeping()) === 1);
		await standby.kill();
		expect(await reading).toBe("primary");
		expect(await reads.use(place(), "a")).toBe("primary");
		await untilItIs("away");
		await standby.start();
		await untilItIs("used");
		expect(await reads.use(place(), "a")).toBe("replica");
	});

	it("fall back to the primary after one second when the replica hangs", async () => {
		await untilItIs("used");
		const reading = reads.use(place("select pg_sleep(600)"), "a");
		await waitUntil(async () => (await sleeping()) === 1);
		await standby.pause();
		const next = reads.use(place(), "a");
		await clock.advance(SECOND);
		expect(await Promise.all([reading, next])).toEqual(["primary", "primary"]);
		expect(replica.status).toEqual({ state: "away", lagMs: null, error: "no response within 1000 ms" });
		expect(await reads.use(place(), "a")).toBe("primary");
		standby.resume();
		await untilItIs("used");
		expect(await reads.use(place(), "a")).toBe("replica");
	});

	it("avoid a repeatedly failing replica until it has responded three times", async () => {
		await untilItIs("used");
		await standby.kill();
		for (let look = 0; look < 5; look++) await replica.check();
		await standby.start();
		for (let look = 1; look <= 2; look++) {
			await replica.check();
			expect(replica.status.state).toBe("returning");
			expect(await reads.use(place(), "a")).toBe("primary");
		}
		await untilItIs("used");
		expect(await reads.use(place(), "a")).toBe("replica");
	});

	it("continue on the replica while the primary is down, except for recently changed subjects", async () => {
		await untilItIs("used");
		isPrimaryHere = false;
		written.changed("a");
		await replica.check();
		expect(await reads.use(place(), "a")).toBe("primary");
		expect(await reads.use(place(), "b")).toBe("replica");
	});

	it("stay on the primary while the lag is unknown", async () => {
		isPrimaryHere = false;
		await replica.check();
		expect(replica.status).toEqual({
			state: "behind",
			lagMs: null,
			error: "failed to get the primary's WAL position: no answer",
		});
		expect(await reads.use(place(), "a")).toBe("primary");
	});

	it("never go to a server that is not a replica of this database", async () => {
		replica.stop();
		replica = follow(primary.url);
		await replica.check();
		expect(replica.status).toMatchObject({
			state: "away",
			error: "it is not a replica, or has been promoted",
		});
		const other = await launchPostgres({ binaries });
		const copy = await launchReplica(binaries, other.url);
		replica = follow(copy.url);
		await replica.check();
		expect(replica.status).toMatchObject({ state: "away", error: "it is a replica of another database" });
		replica.stop();
		await copy.stop();
		await other.stop();
	});

	/** Reads that sleep on the replica. */
	async function sleeping(): Promise<number> {
		const rows = await standby.query<{ count: number }>(
			"select count(*)::int as count from pg_stat_activity where wait_event = 'PgSleep'",
		);
		return rows[0]!.count;
	}
});
