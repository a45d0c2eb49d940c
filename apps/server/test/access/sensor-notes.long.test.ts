import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { loadAutomerge } from "@sensocto/room-doc";
import { afterAll, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { openDocument } from "../harness/open-document.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const LOBBY = { id: LOBBY_ROOM_ID, path: `/api/rooms/${LOBBY_ROOM_ID}` };

let server: TestServer;
let [host, owner, member, next]: Caller[] = [];
/** The owner's sensor, which is shared with `first`. */
let sensor: string;
let first: { id: string; path: string };

beforeAll(async () => {
	await loadAutomerge();
	server = await TestServer.launch(AUTH_REQUIRED);
	[host, owner] = [await Caller.user(server, "Host"), await Caller.user(server, "Owner")];
	[member, next] = [await Caller.user(server, "Member"), await Caller.user(server, "Next")];
});
beforeEach(async () => {
	sensor = `belt-${crypto.randomUUID()}`;
	await owner.feed(sensor);
	first = await host.room(owner, member);
	await share(first);
});
afterAll(() => server?.stop());

const share = (room, body = {}) => owner.ok("POST", `${room.path}/sensors/${sensor}`, body);
const withdraw = (room) => owner.ok("DELETE", `/api/sensors/${sensor}/rooms/${room.id}`);

/** Adds a note, and returns its path. */
async function write(author, text, more = {}, room = LOBBY) {
	const body = { at: Date.now(), sensor_id: sensor, data: { text }, ...more };
	const { annotation } = await author.ok("POST", `${room.path}/annotations`, body);
	return `${room.path}/annotations/${annotation.id}`;
}

const notes = async (reader) => (await reader.ok("GET", `/api/sensors/${sensor}/notes`)).annotations;
const texts = async (reader) => (await notes(reader)).map(({ data }) => data.text).sort();
const stored = async () =>
	(await queryDatabase(server.dataDir, `select id from room_annotations where sensor_id = '${sensor}'`))
		.length;

describe("a shared note", () => {
	it("stays in its room, even if the next room has the same host and gets all history", async () => {
		await write(host, "viewer");
		await write(host, "room", {}, first);
		await host.ok("PATCH", first.path, { is_public: true });
		expect(await texts(member)).toEqual(["room", "viewer"]);
		await withdraw(first);
		await share(await host.room(owner, next), { history: "all" });
		expect([await texts(next), await texts(owner)]).toEqual([[], ["room", "viewer"]]);
		for (const { path } of [LOBBY, first])
			expect(JSON.stringify(await next.ok("GET", `${path}/annotations`))).not.toContain(sensor);
	});

	it("of the owner reaches the next room only with the samples of its time", async () => {
		await write(owner, "mine");
		const second = await next.room(owner);
		await share(second);
		expect([await texts(member), await texts(next)]).toEqual([["mine"], []]);
		await share(second, { history: "all" });
		expect(await texts(next)).toEqual(["mine"]);
	});

	it("from the viewer needs access to the history", async () => {
		await write(host, "host");
		await write(member, "own");
		await host.ok("PATCH", first.path, { history_audience: "hosts" });
		expect([await texts(member), await texts(host)]).toEqual([["own"], ["host", "own"]]);
	});

	it("reaches no room in which its author may not annotate", async () => {
		await host.ok("PUT", `${first.path}/members/${member.id}`, { role: "viewer" });
		await host.ok("PATCH", first.path, { is_public: true });
		await owner.ok("PATCH", `/api/sensors/${sensor}/rooms/${first.id}`, { agree: true });
		await write(member, "viewer");
		await write(next, "visitor");
		expect([await texts(host), await texts(owner)]).toEqual([[], ["viewer", "visitor"]]);
		expect(await member.ok("GET", `/api/sensors/${sensor}/notes`)).toMatchObject({
			reaches_only_owner: true,
		});
	});

	it("has a guest's name, unless its sensor is public", async () => {
		const guest = await Caller.guest(server, "Gina");
		await share(await host.room(owner, guest));
		await write(guest, "shared");
		await owner.ok("PATCH", `/api/sensors/${sensor}`, { visibility: "public" });
		await write(guest, "public");
		expect((await notes(owner)).map(({ author }) => author.name)).toEqual(["Gina", "Guest"]);
	});

	it("without a list of rooms reaches only rooms that its author is in", async () => {
		await write(host, "old");
		await queryDatabase(server.dataDir, "update room_annotations set shared_in = null");
		await share(await next.room(owner), { history: "all" });
		expect([await texts(member), await texts(next)]).toEqual([["old"], []]);
	});
});

describe("an annotation of a whole room", () => {
	const mark = (author, text, room = LOBBY) => write(author, text, { sensor_id: null }, room);

	it("enters a sensor's notes and exports only if its author may read the sensor", async () => {
		await mark(host, "host", first);
		await host.ok("PATCH", first.path, { live_audience: "hosts" });
		await mark(member, "member", first);
		const paths = [await mark(next, "stranger"), await mark(owner, "owner")];
		expect(await texts(owner)).toEqual(["host", "owner"]);
		await withdraw(first);
		await mark(host, "after the withdrawal", first);
		expect(await texts(owner)).toEqual(["host", "owner"]);
		const file = await owner.ok("GET", `/api/export?sensors=${sensor}&format=events&from=0&to=${Date.now()}`);
		expect(file.match(/,annotation,\w+/g)).toEqual([",annotation,host", ",annotation,owner"]);
		await next.ok("DELETE", paths[0]);
		await owner.ok("DELETE", paths[1]);
	});

	it("does not enter by its time, or by sharing the sensor again after its author has left", async () => {
		const atThatTime = { at: Date.now(), sensor_id: null };
		await write(member, "seen", atThatTime, first);
		await withdraw(first);
		await write(member, "backdated", atThatTime, first);
		expect(await texts(owner)).toEqual(["seen"]);
		await member.ok("POST", `${first.path}/leave`);
		await share(first);
		expect(await texts(owner)).toEqual(["seen"]);
	});

	it("enters a sensor that is added later, if its author then sees it", async () => {
		const second = await next.room(owner);
		await mark(next, "member", second);
		await mark(await Caller.operator(server), "operator", second);
		await share(second);
		expect(await texts(owner)).toEqual(["member", "operator"]);
	});

	it("without a list of sensors stays after a withdrawal", async () => {
		await mark(host, "old", first);
		await queryDatabase(
			server.dataDir,
			"delete from annotation_sensors; update room_annotations set has_sensor_list = false",
		);
		await withdraw(first);
		expect(await texts(owner)).toEqual(["old"]);
	});
});

it("keeps out what a member who cannot see the sensor writes into the room's document", async () => {
	await host.ok("PATCH", first.path, { live_audience: "hosts" });
	const { doc } = await openDocument(member, first.id);
	const author = { id: member.id, name: "Member" };
	const note = {
		type: "note",
		at: Date.now(),
		data: {},
		author,
		created_at: new Date().toISOString(),
	} as const;
	for (const sensor_id of [null, sensor]) doc.putAnnotation({ ...note, id: crypto.randomUUID(), sensor_id });
	await expect
		.poll(async () => (await owner.ok("GET", `${first.path}/annotations`)).annotations)
		.toHaveLength(2);
	expect(await notes(owner)).toEqual([]);
});

describe("the sensor's owner", () => {
	it("deletes a private note, and one in a room that they have left", async () => {
		const paths = [await write(host, "a"), await write(host, "b", { audience: "author" }, first)];
		expect(await notes(owner)).toMatchObject([{ may_delete: true, may_edit: false }]);
		expect((await member.send("DELETE", paths[0])).status).toBe(403);
		expect((await next.send("DELETE", paths[1])).body).toMatchObject({ error: "room_not_found" });
		await host.ok("DELETE", `${first.path}/members/${owner.id}`);
		for (const path of paths) await owner.ok("DELETE", path);
		expect(await stored()).toBe(0);
	});

	it("reads the shared notes of a room that they have left, until they withdraw", async () => {
		await write(owner, "own", {}, first);
		await write(host, "for hosts", { audience: "hosts" }, first);
		await write(host, "shared", {}, first);
		await host.ok("DELETE", `${first.path}/members/${owner.id}`);
		expect(await texts(owner)).toEqual(["own", "shared"]);
		await withdraw(first);
		expect(await notes(owner)).toMatchObject([{ data: { text: "own" }, may_edit: false, may_delete: true }]);
	});

	it("keeps a note that they wrote during a pause", async () => {
		await owner.ok("PATCH", `/api/sensors/${sensor}/rooms/${first.id}`, { paused: true });
		await write(owner, "own", {}, first);
		await withdraw(first);
		expect(await texts(owner)).toEqual(["own"]);
	});

	it("removes annotations of a whole room from the sensor's notes, singly or all at once", async () => {
		await owner.ok("PATCH", `/api/sensors/${sensor}`, { visibility: "public" });
		const inLobby = await write(next, "lobby", { sensor_id: null });
		await write(host, "room", { sensor_id: null }, first);
		const path = `/api/sensors/${sensor}/notes/${inLobby.split("/").at(-1)}`;
		expect((await next.send("DELETE", path)).status).toBe(403);
		expect(await texts(owner)).toEqual(["lobby", "room"]);
		await owner.ok("DELETE", path);
		expect(await texts(member)).toEqual(["room"]);
		expect((await owner.send("DELETE", path)).status).toBe(404);
		await owner.ok("DELETE", `/api/sensors/${sensor}/notes`);
		expect([await texts(owner), await texts(host)]).toEqual([[], []]);
		expect((await host.ok("GET", `${first.path}/annotations`)).annotations).toHaveLength(1);
		await next.ok("DELETE", inLobby);
	});

	it("deletes all notes at once", async () => {
		await write(host, "a", { audience: "author" });
		await write(member, "b", {}, first);
		expect((await host.send("DELETE", `/api/sensors/${sensor}/notes`)).status).toBe(403);
		await owner.ok("DELETE", `/api/sensors/${sensor}/notes`);
		expect(await stored()).toBe(0);
	});
});

it("deletes the notes with their sensor, also if the device sends again, and restores them with it", async () => {
	await write(host, "old");
	await owner.ok("DELETE", `/api/sensors/${sensor}`);
	expect(JSON.stringify(await host.ok("GET", `${LOBBY.path}/annotations`))).not.toContain(sensor);
	await owner.ok("POST", `/api/sensors/${sensor}/restore`);
	expect(await texts(owner)).toEqual(["old"]);

	await owner.ok("DELETE", `/api/sensors/${sensor}`);
	await owner.feed(sensor);
	await write(owner, "new");
	expect(await texts(owner)).toEqual(["new"]);
	await queryDatabase(server.dataDir, "update removals set purge_at = 'epoch'");
	await expect.poll(stored, { timeout: 40_000, interval: 500 }).toBe(1);
	expect(await texts(owner)).toEqual(["new"]);
}, 60_000);

it.each([
	["notes", () => `'${sensor}'`],
	["annotations of the lobby", () => "null"],
])("lets others write after one person has reached the limit of %s", async (_, sensorId) => {
	await queryDatabase(
		server.dataDir,
		`insert into room_annotations (id, room_id, author_id, author_name, type, at, sensor_id)
		select gen_random_uuid(), '${LOBBY.id}', '${member.id}', 'Member', 'marker', now(), ${sensorId()}
		from generate_series(1, 10000)`,
	);
	await write(owner, "note");
	await write(owner, "mark", { sensor_id: null });
	const refused = await member.send("POST", `${LOBBY.path}/annotations`, { at: 1, sensor_id: sensor });
	expect(refused.body).toMatchObject({ error: "room_full" });
	await queryDatabase(server.dataDir, "delete from room_annotations");
});
