import { spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { existsSync, readdirSync } from "node:fs";
import path from "node:path";
import { DEMO_ROOM_ID } from "@sensocto/protocol";
import { systemClock } from "@sensocto/supervision";
import { findExternalData, type SeededRng, withSeed } from "@sensocto/testkit";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Database } from "../../src/infrastructure/database/database.ts";
import { migrate } from "../../src/infrastructure/database/migrate.ts";
import { silentLogger, temporaryScope } from "../../src/infrastructure/database/temporary-database.ts";
import { courseEndingAt, DEMO_PLAN } from "../../src/simulator/demo-course.ts";
import { recordedCourse } from "../../src/simulator/demo-course-rows.ts";
import { hasCommit, installRelease } from "../harness/previous-release.ts";
import { temporaryDirectory } from "../launch-server.ts";

/** The last release that completed old rows whenever it loaded them. Its code is the oracle for the migrations. */
const ORACLE = "043d9ec7";
const DIRECTORIES = findExternalData("released");

const MODULES = [
	"domain/rooms/room-rows",
	"domain/thresholds/threshold-rows",
	"infrastructure/database/database",
	"policy/may",
];

/** Returns the exports of the modules that read the rows. */
async function codeIn(source: string) {
	const modules = await Promise.all(MODULES.map((name) => import(path.join(source, `${name}.ts`))));
	return Object.assign({}, ...modules);
}
type Code = Awaited<ReturnType<typeof codeIn>>;

let earlier: Code;
let current: Code;

/** Opens a data directory with the oracle, which applies its own migrations. */
async function open(dataDir: string): Promise<Database> {
	const database = new earlier.Database({ dataDir, clock: systemClock, logger: silentLogger });
	await database.start(temporaryScope([]));
	onTestFinished(() => database.stop());
	return database;
}

/** Returns the alarms, and each person's readable times and uploaded practice of every sensor. */
async function meaningOf(code: Code, database: Database) {
	const query = async (text: string) => (await database.pool.query(text)).rows;
	const rooms = await new code.RoomRows({ get: () => database }).read();
	for (const room of rooms)
		room.sharedWith = () =>
			rooms
				.map((group) => ({ room: group, grants: group.practiceGrants.get(room.practiceOf) }))
				.filter(({ grants }) => grants !== undefined);
	const people = await query(`select 'user' as kind, id::text, role from users
		union all select 'guest', id, null from guests union all select 'anonymous', '', null`);
	const sensors = await query(`select 'sensor' as kind, external_id as id, visibility, public_sharing,
		coalesce(owner_id::text, guest_id) as owner from sensors`);
	const access: Record<string, unknown> = {};
	for (const { public_sharing, ...row } of sensors) {
		const shared = rooms.filter(({ sharing }) => sharing.has(row.id));
		const sharings = shared.map((room) => [room, room.sharing.get(row.id)]);
		const sensor = { ...row, rooms: sharings, publicSharing: public_sharing ?? undefined };
		for (const [{ id }, { isWithdrawn }] of sharings) access[`${row.id} in ${id}`] = isWithdrawn;
		const practices = sharings
			.filter(([room]) => room.practiceOf !== undefined)
			.flatMap(([room, { grants }]) =>
				grants.map(({ deviceFrom }) => ({
					kind: "session",
					room,
					sensors: [sensor],
					startedAt: deviceFrom ?? 0,
				})),
			);
		for (const who of people)
			access[`${row.id} for ${who.id}`] = {
				ranges: [undefined, 0, 7].map((offsetMs) => code.readableRanges(who, sensor, offsetMs)),
				practices: practices.map((practice) => code.may(who, "see", practice)),
			};
	}
	return { access, alarms: (await query("select * from thresholds order by id")).map(code.thresholdOf) };
}

/** Migrates the database, and expects that it means the same as before to both versions. Returns that meaning. */
async function expectSameMeaning(database: Database) {
	const before = await meaningOf(earlier, database);
	await migrate(database.kysely);
	expect(await meaningOf(current, database)).toEqual(before);
	expect(await meaningOf(earlier, database)).toEqual(before);
	return before;
}

const [HOST, MEMBER, OWNER, GROUP, PRACTICE] = Array.from({ length: 5 }, () => randomUUID());
const ROOMS = `
	insert into users (id, name, email) select id, id, id || '@example.org' from unnest('{${[HOST, MEMBER, OWNER]}}'::uuid[]) id;
	insert into rooms (id, name, owner_id, join_code) values ('${GROUP}', 'Group', '${HOST}', 'AAAAAAAA');
	insert into rooms (id, name, practice_user_id) values ('${PRACTICE}', 'Practice', '${OWNER}');
	insert into room_memberships (room_id, user_id, role, practice_grants) values
		('${GROUP}', '${HOST}', 'owner', '[]'), ('${GROUP}', '${MEMBER}', 'member', '[]'),
		('${GROUP}', '${OWNER}', 'member', '[{"from": null, "until": 250}, {"from": 320, "until": null}]')`;

/** Returns a row of `sensor_grants` as any release could have written it. */
function randomGrants(rng: SeededRng, sensorId: string): object {
	const sometimes = () => rng.next() < 0.3;
	const audience = () => rng.pick(["none", "hosts", "members"]);
	const grants = [0, 100, 200, 300]
		.filter(() => rng.next() < 0.7)
		.map((start) => {
			const [from, until] = [start + rng.int(0, 30), start + rng.int(40, 99)];
			const marks = rng.pick([{}, { isGuess: true }, { isUpload: true }, { isGuess: true, isUpload: true }]);
			return {
				audience: audience(),
				from,
				until,
				deviceFrom: from + rng.int(0, 5),
				deviceUntil: until,
				...marks,
			};
		});
	return {
		room_id: rng.pick([GROUP, PRACTICE]),
		sensor_id: sensorId,
		owner_id: OWNER,
		terms: { live: audience(), history: audience(), isStored: true },
		grants,
		is_paused: sometimes(),
		is_withdrawn: sometimes(),
		is_hidden: sometimes(),
		was_stopped: true,
	};
}

/** Returns a row of `thresholds` as any release could have written it. */
function randomAlarm(rng: SeededRng): object {
	const maybe = <T>(value: T): T | null => (rng.next() < 0.5 ? value : null);
	const at = rng.int(1, 24) * 3_600_000;
	const [start, later] = [new Date(at), new Date(at + 5_000)];
	const quoted = () => ({
		at: rng.pick([at, at - 1]),
		value: 120,
		sampleTime: rng.pick([at - 9, undefined]),
	});
	const details = {
		alarm: maybe({ at: rng.pick([at, at - 1]), limit: { side: "above", value: 90 }, sampleTime: at - 7 }),
		notified: maybe({ ...quoted(), cause: "value", endedAt: null }),
		reason: rng.pick([null, "overdue", "no_value"]),
		version: rng.pick([at, at - 1]),
		...maybe({ lastValueAt: at - 3 }),
		...maybe({ last: maybe(quoted()), obstacle: maybe({ reason: "unknown_value", since: at }) }),
	};
	return {
		id: randomUUID(),
		owner_id: OWNER,
		sensor_id: "s0",
		attribute_id: "level",
		above: 100,
		margin: 1,
		raised_at: rng.pick([start, start, null]),
		raised_value: 120,
		ended_at: rng.pick([later, null, null]),
		acknowledged_at: maybe(later),
		muted_until: rng.pick([later, new Date(0), null, null]),
		quiet: maybe({
			from: rng.pick(["00:00", "22:00"]),
			to: "07:00",
			time_zone: rng.pick(["Asia/Tokyo", "Nowhere"]),
		}),
		pending: maybe(quoted()),
		limits_set_at: maybe(later),
		state_version: at,
		state_details: rng.pick([details, details, null]),
	};
}

async function insert(database: Database, table: string, rows: readonly object[]): Promise<void> {
	const columns = Object.keys(rows[0]!).join();
	await database.pool.query(
		`insert into ${table} (${columns}) select ${columns} from jsonb_populate_recordset(null::${table}, $1)`,
		[JSON.stringify(rows)],
	);
}

describe.skipIf(!hasCommit(ORACLE))("the migration of rows that were completed at each load", () => {
	beforeAll(async () => {
		earlier = await codeIn(path.join((await installRelease(ORACLE)).directory, "apps/server/src"));
		current = await codeIn(path.join(import.meta.dirname, "../../src"));
	}, 300_000);

	it("keeps the access and the alarms of random rows", () =>
		withSeed(async (rng) => {
			const database = await open(temporaryDirectory());
			const ids = Array.from({ length: 1_000 }, (_, index) => `s${index}`);
			const sensor = { sensor_type: "strap", provenance: "real", visibility: "room", owner_id: OWNER };
			await database.pool.query(ROOMS);
			await insert(
				database,
				"sensors",
				ids.map((name) => ({ ...sensor, name, id: randomUUID(), external_id: name })),
			);
			await insert(
				database,
				"sensor_grants",
				ids.map((id) => randomGrants(rng, id)),
			);
			await insert(
				database,
				"thresholds",
				ids.map(() => randomAlarm(rng)),
			);
			const { access } = await expectSameMeaning(database);
			const ofHost = ids.map((id) => JSON.stringify(access[`${id} for ${HOST}`]));
			for (const part of ["from", "true", "false"]) expect(ofHost.join()).toContain(part);
		}));

	it("completes the arrivals of an alarm, and the course of an old demo", async () => {
		const database = await open(temporaryDirectory());
		const createdAt = Date.UTC(2026, 2, 30, 10, 20);
		await database.pool.query(`${ROOMS};
			insert into rooms (id, name, owner_id, join_code, created_at)
				values ('${DEMO_ROOM_ID}', 'Demo', '${HOST}', 'BBBBBBBB', to_timestamp(${createdAt / 1_000}));
			insert into demo_room_steps values ('sessions');
			insert into thresholds (id, owner_id, sensor_id, attribute_id, above, margin) values ('${HOST}', '${HOST}', 's', 'a', 1, 0);
			insert into threshold_arrivals values ('${HOST}', 's', '{"version": 1, "intervals": {"repeats": 2}}')`);
		await migrate(database.kysely);
		const { rows } = await database.pool.query(
			"select arrivals, plan from threshold_arrivals, practice_plans",
		);
		const intervals = { repeats: 2, isAtZero: false, zeroRepeats: 0, zeroRests: 0 };
		expect(rows).toEqual([{ arrivals: { version: 1, intervals }, plan: DEMO_PLAN }]);
		expect(await recordedCourse(database.kysely)).toEqual(courseEndingAt(createdAt - 86_400_000));
	});

	const archives = (DIRECTORIES ? readdirSync(DIRECTORIES) : [])
		.flatMap((release) => [`${release}/data.tar.xz`, `${release}/data-folder.tar.xz`])
		.filter((name) => existsSync(path.join(DIRECTORIES!, name)));

	it.each(archives)("keeps the access and the alarms of %s", async (archive) => {
		const dataDir = temporaryDirectory();
		spawnSync("tar", ["-xJf", path.join(DIRECTORIES!, archive), "-C", dataDir, "--strip-components=1"]);
		const { access } = await expectSameMeaning(await open(dataDir));
		expect(access).not.toEqual({});
	});
});
