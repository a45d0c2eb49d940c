import { existsSync } from "node:fs";
import path from "node:path";
import { gunzipSync } from "node:zlib";
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { relativePath } from "../../src/storage/blobs/blob-files.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 10_000, interval: 25 };

let server: TestServer;
let host: Caller;
let ann: Caller;
let bob: Caller;
let serial = 0;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Hal");
	ann = await Caller.user(server, "Ann");
	bob = await Caller.user(server, "Bob");
});
afterAll(() => server?.stop());

/** Sends a value and waits for the next millisecond, so that no later event has the sample's time. */
async function feed(owner: Caller, sensor: string, level: number): Promise<void> {
	await owner.feed(sensor, { level });
	const sentAt = Date.now();
	await expect.poll(() => Date.now(), { interval: 1 }).toBeGreaterThan(sentAt + 1);
}

/** Holds a session in a new room. The author's sensor sends 1 before it, and 2 during it. */
async function session(
	author = ann,
	during = async (_sensor: string, _roomId: string): Promise<unknown> => null,
) {
	const room = await host.room(author, bob);
	const sensor = `belt-${++serial}`;
	await feed(author, sensor, 1);
	await author.ok("POST", `${room.path}/sensors/${sensor}`);
	const { id } = (
		await host.ok("POST", `${room.path}/sessions`, { name: "Evening", plan: [{ name: "Rest" }] })
	).session;
	await feed(author, sensor, 2);
	await during(sensor, room.id);
	const at = `${room.path}/recordings`;
	const attach = (by = author) => by.send("POST", at, { recording_id: id });
	expect((await attach()).body.error).toBe("recording_running");
	await host.ok("PATCH", `${room.path}/sessions/${id}`, { ended: true });
	return { room, sensor, at, attach };
}

async function download(caller: Caller, url: string): Promise<string> {
	const response = await fetch(server.url + url, { headers: { authorization: `Bearer ${caller.token}` } });
	expect(response.status).toBe(200);
	return gunzipSync(await response.arrayBuffer()).toString();
}

function valuesIn(text: string): number[] {
	const lines = text.trim().split("\n").slice(1);
	return lines.map((line) => JSON.parse(line).payload);
}

const isOnDisk = ({ hash }: AttachedRecording): boolean =>
	existsSync(path.join(server.dataDir, "blobs", relativePath(hash)));

it("contains the author's shared samples, and nothing of other people or of a pause", async () => {
	const { at, attach, room, sensor } = await session(ann, async (id, roomId) => {
		await feed(bob, "bobs", 7);
		await bob.ok("POST", `/api/rooms/${roomId}/sensors/bobs`);
		await feed(bob, "bobs", 8);
		await ann.ok("POST", `/api/rooms/${roomId}/annotations`, {
			at: Date.now(),
			audience: "author",
			data: { text: "diary" },
		});
		await ann.ok("PATCH", `/api/sensors/${id}/rooms/${roomId}`, { paused: true });
		await feed(ann, id, 3);
		await ann.ok("PATCH", `/api/sensors/${id}/rooms/${roomId}`, { paused: false });
		await feed(ann, id, 4);
	});
	await feed(ann, sensor, 5);
	expect((await attach(host)).body.error).toBe("nothing_to_attach");
	const { recording } = (await attach()).body;
	expect(recording).toMatchObject({
		name: "Evening",
		author_name: "Ann",
		is_remote: false,
		may_remove: true,
	});
	expect((await attach()).body.recording).toEqual(recording);
	expect((await bob.ok("GET", at)).recordings).toEqual([{ ...recording, may_remove: false }]);

	const text = await download(bob, `${at}/${recording.id}/file`);
	expect(valuesIn(text)).toEqual([2, 4]);
	expect(text).not.toMatch(/diary|bobs/);
	await expect
		.poll(async () => (await ann.ok("GET", "/api/me/data")).reads, WITHIN)
		.toContainEqual(expect.objectContaining({ reader: "Bob", action: "export", sensor_id: sensor }));
	expect(await bob.status(`/api/media/${room.id}/${recording.id}.gz`)).toBe(404);
	expect(await bob.status(`/api/blobs/${recording.hash}`)).toBe(404);
	const guest = await Caller.guest(server);
	expect(await guest.status(`${at}/${recording.id}/file`)).toBe(404);
	await guest.ok("POST", "/api/rooms/join", { code: room.code });
	expect((await guest.send("POST", `${at}/${recording.id}/import`)).body.error).toBe("account_needed");
	expect((await bob.ok("POST", `${at}/${recording.id}/import`)).import).toMatchObject({
		state: "done",
		samples: 2,
	});

	// The room keeps what was shared before a pause, and the deletion of other samples changes nothing.
	await ann.ok("POST", `/api/sensors/${sensor}/pause`);
	await ann.ok("DELETE", `/api/sensors/${sensor}/data?to=${Date.parse(recording.from) - 1_000}`);
	expect((await bob.send("DELETE", `${at}/${recording.id}`)).status).toBe(403);
	expect(valuesIn(await download(bob, `${at}/${recording.id}/file`))).toEqual([2, 4]);
});

it("is refused in a room whose history only the hosts read, and for another person's recording", async () => {
	const { at, attach, room, sensor } = await session();
	const span = { from: new Date(Date.now() - 60_000).toISOString(), to: new Date().toISOString() };
	const { recording } = await bob.ok("POST", "/api/recordings", {
		name: "Bob's",
		sensors: [sensor],
		...span,
	});
	expect((await ann.send("POST", at, { recording_id: recording.id })).body.error).toBe("recording_not_found");
	expect((await bob.send("POST", at, { recording_id: recording.id })).body.error).toBe("nothing_to_attach");
	await host.ok("PATCH", room.path, { history_audience: "hosts" });
	expect((await attach()).body.error).toBe("history_for_hosts");
});

interface Attached {
	readonly author: Caller;
	readonly room: { id: string; path: string };
	readonly sensor: string;
	readonly url: string;
}

const ENDINGS: Record<string, (attached: Attached) => Promise<unknown>> = {
	"its author removes it": ({ url }) => ann.ok("DELETE", url),
	"a host removes it": ({ url }) => host.ok("DELETE", url),
	"the sensor is withdrawn": ({ room }) => ann.ok("DELETE", `/api/me/rooms/${room.id}/sensors`),
	"a host removes the sensor": ({ room, sensor }) => host.ok("DELETE", `${room.path}/sensors/${sensor}`),
	"the sensor becomes private": ({ sensor }) =>
		ann.ok("PATCH", `/api/sensors/${sensor}`, { visibility: "private" }),
	"its samples are deleted": ({ sensor }) =>
		ann.ok("DELETE", `/api/sensors/${sensor}/data?from=${Date.now() - 60_000}`),
	"the sensor is deleted": ({ sensor }) => ann.ok("DELETE", `/api/sensors/${sensor}`),
	"the room becomes public": ({ room }) => host.ok("PATCH", room.path, { is_public: true }),
	"only hosts may read the history": ({ room }) => host.ok("PATCH", room.path, { history_audience: "hosts" }),
	"the room is deleted": ({ room }) => host.ok("DELETE", room.path),
	"a guest's data is erased": ({ author }) => author.ok("POST", "/api/me/forget"),
	"an account is deleted": ({ author }) => author.ok("DELETE", "/api/me"),
};

const REPAIRS = {
	rescale: { attribute: "level", factor: 10 },
	missing: { attribute: "level", min: 3 },
	shift: { by_ms: -1 },
};

it.each(Object.entries(REPAIRS))("is deleted when an earlier repair is undone: %s", async (kind, body) => {
	const { at, attach, sensor } = await session(ann, (id) => feed(ann, id, 3));
	await ann.ok("POST", `/api/sensors/${sensor}/samples/${kind}`, body);
	const { recording } = (await attach()).body;
	const [edit] = (await ann.ok("GET", `/api/sensors/${sensor}/edits`)).edits;
	await ann.ok("POST", `/api/sensors/${sensor}/edits/${edit.id}/undo`);
	expect((await bob.ok("GET", at)).recordings).toEqual([]);
	await expect.poll(() => isOnDisk(recording), WITHIN).toBe(false);
	const { recording: again } = (await attach()).body;
	expect(valuesIn(await download(bob, `${at}/${again.id}/file`))).toEqual([2, 3]);
});

it.each(Object.keys(ENDINGS))("leaves the room and the disk when %s", async (ending) => {
	let author = ann;
	if (ending.includes("guest")) author = await Caller.guest(server);
	if (ending.includes("account")) author = await Caller.user(server, "Zoe");
	const { at, attach, room, sensor } = await session(author);
	const { recording } = (await attach()).body;
	expect(isOnDisk(recording)).toBe(true);
	const url = `${at}/${recording.id}`;
	await ENDINGS[ending]!({ author, room, sensor, url });
	expect(await bob.status(`${url}/file`)).toBe(404);
	expect((await bob.send("GET", at)).body.recordings ?? []).toEqual([]);
	await expect.poll(() => isOnDisk(recording), WITHIN).toBe(false);
});

it("shows a guest's corrected name, also in the file", async () => {
	const lea = await Caller.guest(server, "Lae");
	await lea.feed(`belt-${serial + 1}`, { level: 0 }, "?sensor_name=Lae’s phone");
	const { at, attach } = await session(lea);
	const { recording } = (await attach()).body;
	expect(recording.author_name).toBe("Lae");
	const before = await download(bob, `${at}/${recording.id}/file`);
	expect(before).toContain("Lae’s phone");
	await lea.ok("PUT", "/api/me/name", { name: "Lea" });
	expect((await bob.ok("GET", at)).recordings).toMatchObject([{ author_name: "Lea" }]);
	expect(await download(bob, `${at}/${recording.id}/file`)).toBe(before.replaceAll("Lae’s", "Lea’s"));
	expect(isOnDisk(recording)).toBe(false);
});
