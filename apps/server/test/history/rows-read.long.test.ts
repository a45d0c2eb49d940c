import { systemClock } from "@sensocto/supervision";
import { sql } from "kysely";
import type pg from "pg";
import { afterAll, beforeAll, expect, it } from "vitest";
import { UserStore } from "../../src/accounts/users/user-store.ts";
import { RecordingRows } from "../../src/domain/recordings/recording-rows.ts";
import { OwnerRows } from "../../src/domain/sensor-index/owner-rows.ts";
import type { DatabaseAccess } from "../../src/infrastructure/database/database.ts";
import { kyselyOn } from "../../src/infrastructure/database/kysely-on.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../src/infrastructure/database/temporary-database.ts";
import { AuditLog } from "../../src/storage/audit/audit-log.ts";
import { applyErasureRules } from "../../src/storage/erasure/erasure-rules.ts";
import { ResourceStore } from "../../src/web/admin/resources/resource-store.ts";

const PEOPLE = 3_000;
const GROWING_TABLES = ["users", "recordings", "room_annotations", "audit_log"];

let temporary: TemporaryDatabase;
let client: pg.PoolClient;
let database: { get(): DatabaseAccess };
let ann: string;

beforeAll(async () => {
	temporary = await startTemporaryDatabase();
	client = await temporary.database.pool.connect();
	const access = { kysely: kyselyOn(client) } as DatabaseAccess;
	database = { get: () => access };
	await client.query(`
		insert into users (id, name, email, email_verified)
		select gen_random_uuid(), 'Person ' || n, n || '@example.org', true from generate_series(1, ${PEOPLE}) n;
		insert into rooms (id, name, practice_user_id) select id, 'Practice', id from users;
		insert into recordings (id, room_id, name, sensors, from_at, to_at)
		select id, id, 'Practice', jsonb_build_array(name), now(), now() from users;
		insert into room_annotations (id, room_id, author_id, author_name, type, at)
		select id, id, id, name, 'note', now() from users;
		insert into audit_log (id, actor_id, actor, action, entity, entity_id, changes)
		select id, id, name, 'change', 'users', id, jsonb_build_object('sensor', name) from users;
		analyze`);
	ann = (await client.query("select id from users where name = 'Person 1'")).rows[0].id;
});

afterAll(async () => {
	client.release();
	await temporary.stop();
});

/** Returns the number of rows that `work` reads from the tables that grow with the server. */
async function rowsReadBy(work: () => Promise<unknown>): Promise<number> {
	const total = async (): Promise<number> => {
		await client.query("select pg_stat_force_next_flush()");
		const text =
			"select sum(seq_tup_read + idx_tup_fetch)::int as n from pg_stat_user_tables where relname = any($1)";
		return (await client.query(text, [GROWING_TABLES])).rows[0].n;
	};
	const before = await total();
	await work();
	return (await total()) - before;
}

const WORK: Record<string, () => Promise<unknown>> = {
	"the names of a user and a guest": async () => {
		const names = await new UserStore(database, systemClock).names([ann, "guest_1"]);
		expect([...names]).toEqual([[ann, "Person 1"]]);
	},
	"the export of an account": async () => {
		const { annotations, recordings } = await new UserStore(database, systemClock).exportOf(ann);
		expect([annotations.length, recordings.length]).toEqual([1, 1]);
	},
	"a new sensor's owner": async () => {
		const rows = new OwnerRows(database, systemClock);
		await rows.claim({ id: "belt", name: "Belt", type: "belt", provenance: "real" }, ann, "room");
		expect(await rows.read(["belt"])).toMatchObject([{ owner_id: ann }]);
	},
	"the readers of a person's sensors": () =>
		new AuditLog({ clock: systemClock, log: silentLogger } as never, database).readsOf(["belt"], ann, 10),
	"the first page of an admin's table": async () => {
		const reads = { query: (run: (kysely: unknown) => unknown) => run(database.get().kysely) };
		const resources = { audit_log: { title: "", about: "", label: "action" } } as const;
		const store = new ResourceStore({ ref: database, reads } as never, resources);
		const { rows } = await store.rows(await store.describe("audit_log"), { offset: 0, limit: 10 });
		expect(rows).toHaveLength(10);
	},
	"the erasure of a person": () => applyErasureRules(client, "person", [ann, "guest_1"]),
	"the erasure of a sensor": async () => {
		await applyErasureRules(client, "sensor", ["Person 2"]);
		const { rows } = await client.query(
			"select sensors, changes from recordings join audit_log using (id) where id = (select id from users where lower(email) = '2@example.org')",
		);
		expect(rows).toEqual([{ sensors: [], changes: {} }]);
	},
};

it.each(Object.keys(WORK))("%s does not read the rows of other people", async (name) => {
	expect(await rowsReadBy(WORK[name]!)).toBeLessThan(100);
});

it("counts a scan", async () => {
	const scan = () => client.query("select from users where id::text = ''");
	expect(await rowsReadBy(scan)).toBeGreaterThanOrEqual(PEOPLE);
});

it("reads a long list of sessions in growing pages, and each session once", async () => {
	await client.query(
		`insert into recordings (id, room_id, name, sensors, from_at, to_at)
		select gen_random_uuid(), $1, 'Practice', '[]', date_trunc('day', now()) - make_interval(days => n / 3), now()
		from generate_series(1, 1499) n`,
		[ann],
	);
	const rows = new RecordingRows({ clock: systemClock, database, afterWrite: async () => {} });
	const pages = await Array.fromAsync(rows.sessions(sql`room_id = ${ann}`));
	expect(pages.map(({ length }) => length)).toEqual([16, 32, 64, 128, 256, 500, 500, 4]);
	expect(new Set(pages.flat().map(({ id }) => id)).size).toBe(1_500);
});
