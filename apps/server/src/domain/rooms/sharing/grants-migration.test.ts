import { randomUUID } from "node:crypto";
import { sql } from "kysely";
import { afterAll, beforeAll, expect, it } from "vitest";
import { MIGRATIONS } from "../../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../../infrastructure/database/migrate.ts";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../../infrastructure/database/temporary-database.ts";
import { may, readableRanges } from "../../../policy/may.ts";
import type { SensorResource } from "../../../policy/resources.ts";
import { room, sensor, user } from "../../../policy/testing/fixtures.ts";
import { GrantRows } from "./grant-rows.ts";

const [ROOM, HOST, OWNER] = [randomUUID(), randomUUID(), randomUUID()];
const THERE = room(false, { host: "owner", member: "member" });
const TERMS = { live: "members", history: "members", isStored: true };
const SINCE = { ...TERMS, since: 10_000, floor: 10_500 };

/** The rows of format 3, by sensor id. */
const SENSORS: Record<
	string,
	{ share: object | null; visibility?: string; leftAt?: Date | null; guest?: string }
> = {
	since: { share: SINCE },
	all: { share: { ...TERMS, since: null, floor: null }, guest: "guest_1" },
	hosts: { share: { ...SINCE, history: "hosts" } },
	"no consent": { share: null },
	visiting: { share: SINCE, leftAt: null },
	left: { share: SINCE, leftAt: new Date(20_000) },
	private: { share: SINCE, visibility: "private" },
	"private, not logged": { share: SINCE, visibility: "private" },
};

let database: TemporaryDatabase;
const migrated = new Map<string, SensorResource>();
beforeAll(async () => {
	database = await startTemporaryDatabase();
	const { kysely } = database.get();
	await sql`drop schema public cascade; create schema public`.execute(kysely);
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0090")));
	await sql`insert into users (id, name, email) values (${HOST}, 'H', 'h@example.org'), (${OWNER}, 'O', 'o@example.org')`.execute(
		kysely,
	);
	await sql`insert into rooms (id, name, owner_id, join_code) values (${ROOM}, 'Room', ${HOST}, 'AAAAAAAA')`.execute(
		kysely,
	);
	for (const [id, { guest = null, leftAt, share, visibility = "room" }] of Object.entries(SENSORS)) {
		await sql`insert into sensors (id, external_id, name, sensor_type, provenance, visibility, owner_id, guest_id)
			values (${randomUUID()}, ${id}, ${id}, 'strap', 'real', ${visibility}, ${guest ? null : OWNER}, ${guest})`.execute(
			kysely,
		);
		const json = share && JSON.stringify(share);
		await (leftAt === undefined
			? sql`insert into room_sensors (room_id, sensor_id, share) values (${ROOM}, ${id}, ${json})`
			: sql`insert into room_visits values (${ROOM}, ${id}, ${json}, ${leftAt})`
		).execute(kysely);
	}
	await sql`insert into audit_log (id, at, actor, action, entity, entity_id, changes)
		values (${randomUUID()}, ${new Date(50_000)}, 'O', 'change', 'sensors', 'private', '{"visibility": "private"}')`.execute(
		kysely,
	);
	await migrate(kysely);
	for (const { sensorId, sharing } of await new GrantRows(database, undefined as never).read({})) {
		const { guest = OWNER, visibility = "room" } = SENSORS[sensorId]!;
		migrated.set(
			sensorId,
			sensor({ owner: guest, visibility: visibility as "room", rooms: [[THERE, sharing]] }),
		);
	}
});
afterAll(() => database.stop());

const FROM_FLOOR = [{ from: 10_500, to: Infinity }];

it.each([
	["since", true, FROM_FLOOR, FROM_FLOOR],
	["all", true, [{ from: -Infinity, to: Infinity }], [{ from: -Infinity, to: Infinity }]],
	["hosts", true, FROM_FLOOR, []],
	["no consent", false, [], []],
	["visiting", true, FROM_FLOOR, FROM_FLOOR],
	["left", false, [], []],
	["private", false, [], []],
])("keeps who can read the sensor '%s'", (id, isLive, byHost, byMember) => {
	const stored = migrated.get(id)!;
	expect(may(user("member"), "see", stored)).toBe(isLive);
	expect([readableRanges(user("host"), stored, 0), readableRanges(user("member"), stored, 0)]).toEqual([
		byHost,
		byMember,
	]);
});

it("keeps which sensors are permanent, and ends the grants of a private sensor before it became private", () => {
	const sharingOf = (id: string) => [...migrated.get(id)!.rooms][0]![1];
	expect(["since", "visiting"].map((id) => sharingOf(id).isPermanent)).toEqual([true, false]);
	expect(sharingOf("private")).toMatchObject({ isHidden: true, grants: [{ from: 10_000, until: 48_000 }] });
	expect(sharingOf("private, not logged")).toMatchObject({ isHidden: true, grants: [] });
});
