import { HOUR_MS } from "@sensocto/protocol";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { Kysely, PostgresDialect } from "kysely";
import pg from "pg";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { MIGRATIONS } from "../../infrastructure/database/all-migrations.ts";
import { Database } from "../../infrastructure/database/database.ts";
import { migrate } from "../../infrastructure/database/migrate.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
	temporaryScope,
} from "../../infrastructure/database/temporary-database.ts";
import { HISTORY } from "./history-limits.ts";
import { HistoryMaintenance } from "./hours/maintenance.ts";
import { HistoryReader } from "./read/history-reader.ts";
import type { SeriesDescriptor } from "./write/descriptors.ts";
import { RepoReplicatorPool } from "./write/repo-replicator-pool.ts";

const DAY_MS = 24 * HOUR_MS;
/** Midnight, some days ago. */
const T = (Math.floor(Date.now() / DAY_MS) - 6) * DAY_MS;
const SENSOR = "zoned";
const SCALAR: SeriesDescriptor = {
	attributeId: "x",
	attributeType: "x",
	unit: null,
	provenance: "real",
	samplingRateHz: 1,
	precision: 32,
	stride: 1,
};
const WAVEFORM: SeriesDescriptor = { ...SCALAR, attributeId: "w", samplingRateHz: HISTORY.waveformHz };
const ZONES = ["America/New_York", "Asia/Kolkata", "Pacific/Kiritimati"];

/** A database whose connections use the server's time zone instead of UTC, as in the first release. */
class ZonedDatabase {
	readonly pool: pg.Pool;
	readonly kysely: Kysely<Schema>;

	constructor(url: string) {
		this.pool = new pg.Pool({ connectionString: url });
		this.kysely = new Kysely({ dialect: new PostgresDialect({ pool: this.pool }) });
	}

	get(): this {
		return this;
	}

	/** Stores a waveform at noon on two days, and ten minutes of a scalar at 1:00 on the first and 22:00 on the second. */
	async fill(): Promise<void> {
		const history = new RepoReplicatorPool({ database: this, clock: systemClock, logger: silentLogger });
		const supervisor = new Supervisor("test", { strategy: "one_for_one" }, [history.spec()]);
		await supervisor.start();
		const sensor = history.sensor({
			sensorId: SENSOR,
			name: "S",
			type: "t",
			connectorId: "c",
			connectorName: "C",
			provenance: "real",
		});
		for (const [day, hour] of [
			[T, 1],
			[T + 2 * DAY_MS, 22],
		] as const)
			for (let n = 0; n < 600; n += 1) {
				sensor.series(SCALAR).append(day + hour * HOUR_MS + n * 1_000, n);
				sensor.series(WAVEFORM).append(day + 12 * HOUR_MS + n * 50, n);
			}
		await history.drain();
		await supervisor.stop();
	}

	async lookAfter(waveformDays = 0): Promise<void> {
		const maintenance = new HistoryMaintenance({
			database: this,
			clock: systemClock,
			logger: silentLogger,
			waiting: () => 0,
			retention: { waveform: waveformDays, scalar: 0, rollup: 0 },
		});
		await maintenance.runOnce();
		await maintenance.runOnce();
	}

	async read(attributeId: string, fromMs = T, toMs = T + 3 * DAY_MS, maxPoints = 20_000) {
		return new HistoryReader({ get: () => this as never }).read({
			sensorId: SENSOR,
			attributeId,
			fromMs,
			toMs,
			maxPoints,
		});
	}

	async hours(): Promise<unknown[]> {
		const { rows } = await this.pool.query(
			`select a.attribute_id, (extract(epoch from hour) * 1000)::float8 as hour, dirty, levels,
				expired_at is not null as expired
			from history_hours join sensor_attributes a using (series_id) order by 1, 2`,
		);
		return rows;
	}

	/** Returns all user-visible results. */
	async answers(): Promise<unknown> {
		return { x: await this.read("x"), w: await this.read("w"), hours: await this.hours() };
	}

	use<R>(work: (client: pg.PoolClient) => Promise<R>): Promise<R> {
		return this.pool.connect().then((client) => work(client).finally(() => client.release(true)));
	}
}

describe("a database server in another time zone", () => {
	let temporary: TemporaryDatabase;
	const open: ZonedDatabase[] = [];

	beforeAll(async () => {
		temporary = await startTemporaryDatabase();
	});
	afterEach(async () => {
		await Promise.all(open.splice(0).map(({ pool }) => pool.end()));
	});
	afterAll(() => temporary.stop());

	async function create(name: string, timeZone: string): Promise<string> {
		const { password, port, user } = temporary.database.pool.options;
		await temporary.database.pool.query(`create database "${name}"`);
		await temporary.database.pool.query(`alter database "${name}" set timezone = '${timeZone}'`);
		return `postgres://${user}:${password}@127.0.0.1:${port}/${name}`;
	}

	async function zoned(name: string, timeZone: string, migrations = MIGRATIONS): Promise<ZonedDatabase> {
		const database = new ZonedDatabase(await create(name, timeZone));
		open.push(database);
		await migrate(database.kysely, migrations);
		return database;
	}

	const { "0010-time-zones": _, ...unmended } = MIGRATIONS;

	it("uses UTC and ISO dates on every connection", async () => {
		const databaseUrl = await create("spoken", "Asia/Kolkata");
		await temporary.database.pool.query("alter database spoken set datestyle = 'German, DMY'");
		const database = new Database({
			databaseUrl,
			dataDir: temporary.dataDir,
			clock: systemClock,
			logger: silentLogger,
		});
		await database.start(temporaryScope([]));
		const { rows } = await database.pool.query(
			"select current_setting('timezone') as zone, timestamptz '2026-01-31 12:00Z' as noon",
		);
		expect(rows).toEqual([{ zone: "UTC", noon: new Date("2026-01-31T12:00Z") }]);
		await database.stop();
	});

	it("stores, merges, summarises and deletes the same samples on a connection that uses that zone", async () => {
		const results = await Promise.all(
			["UTC", ...ZONES].map(async (timeZone) => {
				const database = await zoned(timeZone.toLowerCase().replace(/.*\//, ""), timeZone);
				await database.fill();
				await database.lookAfter();
				await database.lookAfter(1);
				return database.answers();
			}),
		);
		expect(results[0]).toMatchObject({ x: { samples: 1_200 } });
		for (const result of results.slice(1)) expect(result).toEqual(results[0]);
	});

	it("serves rollups for samples that the first release deleted along with a local day", async () => {
		const database = await zoned("deleted", "America/New_York", unmended);
		await database.fill();
		await database.lookAfter();
		const whole = await database.read("x", T, T + DAY_MS - 1, 20);
		const partition = `sensor_attribute_chunks_p${new Date(T).toISOString().slice(0, 10).replaceAll("-", "")}`;
		await database.pool.query(`drop table ${partition}`);
		await migrate(database.kysely);
		const seen = await database.read("x", T + HOUR_MS, T + HOUR_MS + 600_000);
		expect(seen).toMatchObject({ samples: 600, decimated: true });
		await expect(database.read("x", T, T + DAY_MS - 1, 20)).resolves.toEqual(whole);
	});

	it("realigns hour rows that started on the half hour, and keeps their samples readable in the meantime", async () => {
		const [utc, kolkata] = await Promise.all([
			zoned("hours_utc", "UTC", unmended),
			zoned("hours_kolkata", "Asia/Kolkata", unmended),
		]);
		for (const database of [utc, kolkata]) {
			await database.fill();
			// A single merged chunk, as produced for an hour that started at half past.
			await database.pool.query(
				`insert into sensor_attribute_chunks (series_id, t0, dt, v)
				select series_id, $1, array(select n * 1000 from generate_series(0, 3599) n), array(select n from generate_series(0, 3599) n)
				from sensor_attributes where attribute_id = 'x'`,
				[new Date(T + 5.5 * HOUR_MS)],
			);
		}
		await utc.pool.query(
			`insert into history_hours (series_id, hour) select series_id, $1::timestamptz + n * interval '1 hour'
			from sensor_attributes, generate_series(5, 6) n where attribute_id = 'x'`,
			[new Date(T)],
		);
		// Create the hour rows as the seventh migration did.
		await kolkata.pool.query(`
			truncate history_hours;
			insert into history_hours (series_id, hour, dirty)
			select distinct series_id, date_trunc('hour', t0), false from sensor_attribute_chunks`);
		for (const database of [utc, kolkata]) await migrate(database.kysely);
		expect(await kolkata.read("x")).toEqual(await utc.read("x"));
		for (const database of [utc, kolkata]) await database.lookAfter();
		const [expected, mended] = await Promise.all([utc.answers(), kolkata.answers()]);
		expect(mended).toMatchObject({ x: (expected as { x: object }).x, w: (expected as { w: object }).w });
	});
});
