import { roomSensorId } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { denseSignal, finishedPractice } from "../harness/finished-practice.ts";
import { SampleStream } from "../harness/live-clients.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;
let other: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
	other = await Caller.user(server, "Other host");
});
afterAll(() => server?.stop());

const query = (text: string) => queryDatabase(server.dataDir, text);

/** Sends a practice of 3 ms. `reaches` tells whether a reader gets its samples, and checks that its session agrees. */
async function practise(person: Caller, device = "phone", from = Date.now() + 1) {
	await expect.poll(Date.now, { interval: 5 }).toBeGreaterThan(from + 3);
	const id = uuidV7(Date.now());
	const body = finishedPractice(person.id, from, 3, [denseSignal(1)]);
	await person.ok("PUT", `/api/practice/${id}`, { ...body, device: { id: device, name: "Phone" } });
	const { participants, room_id: roomId } = (await person.ok("GET", `/api/sessions/${id}`)).session;
	const [sensorId] = participants[0].sensors;
	const path = `/api/sensors/${sensorId}`;
	async function reaches(reader: Caller): Promise<boolean> {
		const history = await reader.send("GET", `${path}/attributes/wave/history?from=${from}&to=${from + 3}`);
		const isRead = history.body.v?.length > 0;
		expect(await reader.status(`/api/sessions/${id}`)).toBe(isRead ? 200 : 404);
		return isRead;
	}
	return { path, reaches, roomId, sensorId, sharingPath: `${path}/rooms/${roomId}` };
}

async function client(kind: "guest" | "user" = "guest") {
	const person = await Caller[kind](server);
	const room = await host.room(person);
	await person.ok("PUT", `${room.path}/practice`);
	const first = await practise(person);
	const isShared = async (device?: string) => (await practise(person, device)).reaches(host);
	return { first, isShared, person, room };
}

function merge(guest: Caller, user: Caller): Promise<Response> {
	const cookie = `sensocto_guest=${guest.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: server.url };
	return fetch(`${server.url}/api/me/merge-guest`, { method: "POST", headers });
}

/** A write of each later transaction of a merge, in order. */
const MERGE_WRITES = [
	"update of practice_user_id on rooms",
	"insert on session_attendees",
	"update of owner_id on sensors",
	"update of guest_ids on users",
];

/** Ends a request at one of its writes, which leaves the database as a crash would. */
async function failAt(write: string, request: () => Promise<{ status: number }>): Promise<void> {
	await query(`create function fail() returns trigger language plpgsql as 'begin raise ''failed''; end';
		create trigger fail before ${write} execute function fail()`);
	const { status } = await request();
	await query("drop function fail cascade");
	expect(status, write).toBeGreaterThanOrEqual(500);
}

it("keeps a withdrawal through another room's switch, a meeting and a new phone, until the person resumes", async () => {
	const { first, isShared, person, room } = await client();
	const onTablet = await practise(person, "tablet");
	await person.ok("DELETE", first.sharingPath);
	await person.ok("PUT", `${(await other.room(person)).path}/practice`);
	await person.feed("strap");
	await person.ok("POST", `${room.path}/sensors/strap`);
	const stopped = await practise(person);
	expect([await stopped.reaches(other), await isShared(), await isShared("new")]).toEqual([
		true,
		false,
		false,
	]);
	expect((await person.ok("GET", room.path)).room.practice_paused).toBe(true);

	await person.ok("PATCH", `${room.path}/practice`, { paused: false });
	expect(await isShared()).toBe(true);
	expect(await Promise.all([first, stopped, onTablet].map((each) => each.reaches(host)))).toEqual([
		false,
		false,
		true,
	]);
});

it("keeps a phone's stops after it has been purged", { timeout: 200_000 }, async () => {
	const [withdrawn, hidden, sharing] = [await client(), await client(), await client()];
	const onTablet = await practise(withdrawn.person, "tablet");
	await withdrawn.person.ok("DELETE", withdrawn.first.sharingPath);
	await hidden.person.ok("PATCH", hidden.first.path, { visibility: "private" });
	const all = [withdrawn, hidden, sharing];
	for (const { first, person } of all) await person.ok("DELETE", first.path);
	await query(`update removals set purge_at = purge_at - interval '1 day';
		update sensors set removed_at = removed_at - interval '1 day'`);
	const removed = () => query("select from sensors where removed_at is not null");
	await expect.poll(removed, { timeout: 150_000, interval: 1_000 }).toEqual([]);
	expect(await Promise.all(all.map((each) => each.isShared()))).toEqual([false, false, true]);

	for (const { person, room } of all) await person.ok("PATCH", `${room.path}/practice`, { paused: false });
	expect(await Promise.all(all.map((each) => each.isShared()))).toEqual([true, true, true]);
	const late = await practise(withdrawn.person, "phone", Date.now() - 600_000);
	expect([await late.reaches(host), await onTablet.reaches(host)]).toEqual([false, true]);
});

it.for([
	["user", "guest"],
	["guest", "user"],
] as const)("keeps what a %s has shared, and what a %s has not, when they merge", async ([sharer, kind]) => {
	const { first, person, room } = await client(sharer);
	const second = await Caller[kind](server);
	await second.ok("POST", "/api/rooms/join", { code: room.code });
	const unshared = await practise(second, "tablet");
	const later = await practise(person);
	const [user, guest] = sharer === "user" ? [person, second] : [second, person];
	for (const write of MERGE_WRITES) {
		await failAt(write, () => merge(guest, user));
		expect(await unshared.reaches(host), write).toBe(false);
	}
	expect((await merge(guest, user)).status).toBe(200);
	const all = [first, unshared, later, await practise(user, "tablet")];
	expect(await Promise.all(all.map((each) => each.reaches(host)))).toEqual([true, false, true, true]);
});

it("hides the attendance of a guest who has withdrawn, wherever their merge fails", async () => {
	const { person, room } = await client();
	const user = await Caller.user(server);
	const path = `${room.path}/sessions`;
	const { session } = await host.ok("POST", path, { name: "Meeting", plan: [{ name: "Talk" }] });
	const seenBy = async (reader: Caller) => (await reader.ok("GET", path)).sessions[0].attendees;
	await person.ok("PUT", `${path}/${session.id}/attendance`);
	await person.feed("ring");
	await person.ok("POST", `${room.path}/sensors/ring`);
	expect(await seenBy(host)).toEqual([person.id]);
	await person.ok("DELETE", `/api/sensors/ring/rooms/${room.id}`);
	for (const write of MERGE_WRITES) {
		await failAt(write, () => merge(person, user));
		expect(await seenBy(host), write).toBeUndefined();
	}
	expect((await merge(person, user)).status).toBe(200);
	expect([await seenBy(host), await seenBy(user)]).toEqual([undefined, [user.id]]);
});

it("gives a room nothing of the time after a failed restore, and no live sensor after a failed removal", async () => {
	const { first, isShared, person, room } = await client("user");
	await person.feed("belt", { level: 0 });
	await person.ok("POST", `${room.path}/sensors/belt`);
	await host.ok("DELETE", room.path);
	await failAt("update of deleted_at on rooms", () => host.send("POST", `${room.path}/restore`));
	await person.feed("belt", { level: 1 });
	const between = await practise(person);
	expect(await between.reaches(host)).toBe(false);
	await host.ok("POST", `${room.path}/restore`);
	expect([await first.reaches(host), await between.reaches(host), await isShared()]).toEqual([
		true,
		false,
		true,
	]);
	await person.feed("belt", { level: 2 });

	await failAt("delete on room_memberships", () => host.send("DELETE", `${room.path}/members/${person.id}`));
	await person.feed("belt", { level: 3 });
	const levels = async (reader: Caller) =>
		(await reader.ok("GET", "/api/sensors/belt/attributes/level/history?from=0")).v;
	await expect.poll(() => levels(person), { timeout: 20_000 }).toEqual([0, 1, 2, 3]);
	expect(await levels(host)).toEqual([2]);
});

it("keeps the live streams of other sensors while a phone is paused, and resumes as in version 1.5", async () => {
	const { first, isShared, person, room } = await client();
	const practicePath = `/api/rooms/${first.roomId}`;
	const sensors = [
		["watch", room.path, host],
		[roomSensorId("tablet", first.roomId), practicePath, person],
	] as const;
	const streams: SampleStream[] = [];
	for (const [id, path, reader] of sensors) {
		await person.feed(id, { level: 0 });
		await person.ok("POST", `${path}/sensors/${id}`);
		streams.push(await SampleStream.open(server, `sensors=${id}`, reader.token));
	}
	for (const [level, resume] of [
		[1, () => person.ok("PATCH", first.sharingPath, { paused: false })],
		[2, () => person.ok("POST", `${practicePath}/sensors/${first.sensorId}`)],
		[3, () => person.ok("PUT", `${room.path}/practice`)],
	] as const) {
		await person.ok("PATCH", first.sharingPath, { paused: true });
		for (const [id] of sensors) await person.feed(id, { level });
		for (const stream of streams)
			await expect.poll(() => stream.values, { timeout: 20_000 }).toContain(level);
		expect(await isShared("tablet")).toBe(false);
		await resume();
		expect([await isShared(), await isShared("tablet")]).toEqual([true, true]);
	}
	for (const stream of streams) stream.close();
});

it("stores nothing of a withdrawal if one of its writes fails", async () => {
	const { first, isShared, person, room } = await client();
	await query(`alter table room_guests add constraint failing check (room_id <> '${room.id}') not valid`);
	const grants = () => query(`select * from sensor_grants where sensor_id = '${first.sensorId}'`);
	const before = await grants();
	expect((await person.send("DELETE", first.sharingPath)).status).toBeGreaterThanOrEqual(400);
	await query("alter table room_guests drop constraint failing");
	expect(await grants()).toEqual(before);
	expect([await first.reaches(host), await isShared()]).toEqual([true, true]);
});

it.for(["", "/data", "/samples"])(
	"deletes a stream with its uploads, but not the reverse: '%s'",
	async (suffix) => {
		const { first, person } = await client();
		const streamId = roomSensorId("phone", first.roomId);
		const path = `/api/sensors/${streamId}`;
		const streamed = async () =>
			(await person.send("GET", `${path}/attributes/heartrate/history?from=0`)).body.v ?? [];
		await person.feed(streamId);
		await person.ok("POST", `/api/rooms/${first.roomId}/sensors/${streamId}`);
		expect(await person.ok("DELETE", path + suffix)).toMatchObject({
			deleted_sensors: [streamId],
			remaining_sensors: [first.sensorId],
		});
		expect(await first.reaches(person)).toBe(true);
		await person.ok("POST", `${path}/restore`);
		await expect.poll(streamed).toEqual([70]);
		expect(await person.ok("DELETE", first.path + suffix)).toMatchObject({
			deleted_sensors: [first.sensorId, streamId],
			remaining_sensors: [],
		});
		expect(await streamed()).toEqual([]);
	},
);
