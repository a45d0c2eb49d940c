import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	// The first account may be the admin.
	await Caller.user(server, "Admin");
	host = await Caller.user(server, "Host");
});
afterAll(() => server.stop());

async function levels(reader: Caller, sensorId: string): Promise<number[]> {
	return (await reader.send("GET", `/api/sensors/${sensorId}/attributes/level/history`)).body.v ?? [];
}

/** Sends a first value, which is not shared, and shares the sensor. */
async function share(
	owner: Caller,
	path: string,
	sensorId: string,
	values: object = { level: 0 },
): Promise<void> {
	await owner.feed(sensorId, values);
	await owner.ok("POST", `${path}/sensors/${sensorId}`);
}

it("shows a member the time since joining, a host all that was shared, and everyone a whole history", async () => {
	const [owner, late] = [await Caller.guest(server), await Caller.guest(server)];
	const { code, path } = await host.room(owner);
	await share(owner, path, "since");
	await owner.feed("since", { level: 1 });
	await late.ok("POST", "/api/rooms/join", { code });
	await owner.feed("since", { level: 2 });
	expect([await levels(host, "since"), await levels(late, "since")]).toEqual([[1, 2], [2]]);

	await host.ok("PUT", `${path}/members/${late.id}`, { role: "admin" });
	expect(await levels(late, "since")).toEqual([1, 2]);
	await host.ok("PUT", `${path}/members/${late.id}`, { role: "member" });
	expect(await levels(late, "since")).toEqual([2]);
	await late.ok("POST", `${path}/leave`);
	await late.ok("POST", "/api/rooms/join", { code });
	expect(await levels(late, "since")).toEqual([]);

	await owner.ok("PATCH", `/api/sensors/since/rooms/${path.split("/").at(-1)}`, { history: "all" });
	expect(await levels(late, "since")).toEqual([0, 1, 2]);
});

it("shows a new member a note about a sensor only if they read its time", async () => {
	const [owner, late] = [await Caller.guest(server), await Caller.guest(server)];
	const { code, id, path } = await host.room(owner);
	await share(owner, path, "noted");
	const note = (text: string) =>
		host.ok("POST", `${path}/annotations`, { at: Date.now(), data: { text }, sensor_id: "noted" });
	const texts = async (reader: Caller): Promise<string[]> =>
		(await reader.ok("GET", `${path}/annotations`)).annotations.map(({ data }) => data.text);
	await note("earlier");
	await late.ok("POST", "/api/rooms/join", { code });
	await note("later");
	expect([await texts(host), await texts(late)]).toEqual([["earlier", "later"], ["later"]]);
	expect(JSON.stringify(await late.ok("GET", "/api/sensors/noted/notes"))).not.toContain("earlier");
	await owner.ok("PATCH", `/api/sensors/noted/rooms/${id}`, { history: "all" });
	expect(await texts(late)).toEqual(["earlier", "later"]);
});

it.each([false, true])("moves a guest's joining to an account (already a member: %s)", async (isMember) => {
	const [guest, user] = [await Caller.guest(server), await Caller.user(server)];
	const { code, path } = await host.room();
	const id = `merged-${isMember}`;
	await share(host, path, id);
	await host.feed(id, { level: 1 });
	await guest.ok("POST", "/api/rooms/join", { code });
	await host.feed(id, { level: 2 });
	if (isMember) await user.ok("POST", "/api/rooms/join", { code });
	const browser = new BrowserSession(server);
	browser.cookies.set("sensocto.session_token", encodeURIComponent(user.token));
	browser.cookies.set("sensocto_guest", guest.token.slice("guest:".length).replace(":", "."));
	expect((await browser.post("/api/me/merge-guest", {})).status).toBe(200);
	expect(await levels(user, id)).toEqual([2]);
});

it("adds a latecomer to a recording, stores a guest's first samples, and keeps them after a pause", async () => {
	const guest = await Caller.guest(server);
	const { code, id, path } = await host.room();
	await host.ok("PATCH", path, { guest_retention: "recordings" });
	const start = { name: "Evening", follow_room: id };
	expect((await (await Caller.user(server)).send("POST", "/api/recordings", start)).status).toBe(404);
	const { recording } = await host.ok("POST", "/api/recordings", start);
	await guest.ok("POST", "/api/rooms/join", { code });
	await share(guest, path, "late");
	await guest.feed("late", { level: 1 });
	const listed = async () => (await host.ok("GET", "/api/recordings")).recordings[0].sensors;
	await waitUntil(async () => (await listed()).length > 0);
	await guest.ok("PATCH", `/api/sensors/late/rooms/${id}`, { paused: true });
	await guest.feed("late", { level: 2, secret: 3 });
	await host.ok("PATCH", `/api/recordings/${recording.id}`, { ended: true });
	await share(host, path, "afterwards");

	expect(await listed()).toEqual(["late"]);
	expect(await levels(host, "late")).toEqual([1]);
	expect((await host.ok("GET", "/api/sensors/late/past")).sensor).toMatchObject({
		status: "offline",
		attributes: [{ attribute_id: "level", last_value: null }],
	});
	await guest.ok("DELETE", `/api/sensors/late/rooms/${id}`);
	expect(await host.status("/api/sensors/late/past")).toBe(404);
});

it("describes a paused sensor without signals if it sent nothing while it was shared", async () => {
	const guest = await Caller.guest(server);
	const { id, path } = await host.room(guest);
	await share(guest, path, "mute");
	await guest.ok("PATCH", `/api/sensors/mute/rooms/${id}`, { paused: true });
	// An export waits until the earlier value is stored.
	await guest.ok("GET", "/api/export?sensors=mute");
	expect((await host.ok("GET", "/api/sensors/mute/past")).sensor.attributes).toEqual([]);
});

it.each([
	["host", { heartrate: 95 }, 2],
	["host", { respiration: 0.5 }, 1],
	["member", { heartrate: 95 }, 2],
	["member", { respiration: 0.5 }, 1],
])("lists a %s's strap and a sensor with %o as %i in a session", async (role, values, count) => {
	const member = await Caller.guest(server);
	const { id, path } = await host.room(member);
	const owner = role === "host" ? host : member;
	await share(owner, path, `strap-${id}`, { heartrate: 60 });
	await share(owner, path, `other-${id}`, values);
	const { session } = await host.ok("POST", `${path}/sessions`, { name: "Couple", plan: [{ name: "Rest" }] });
	expect(session.participants).toHaveLength(count);
	expect(session.participants.flatMap(({ sensors }: { sensors: string[] }) => sensors)).toHaveLength(2);
});

it("reports to a device with room_id why the room does not keep its samples", async () => {
	const [member, stranger] = [await Caller.guest(server), await Caller.guest(server)];
	const { id, path } = await host.room(member);
	const warning = async (caller: Caller, sensorId: string, room_id = id) => {
		const socket = await caller.socket();
		const { ok } = await push(socket, `sensor:${sensorId}`, "phx_join", { room_id });
		await socket.close();
		return ok.warning?.code;
	};
	expect(await warning(stranger, "outside")).toBe("room_unavailable");
	expect(await warning(member, "lost", crypto.randomUUID())).toBe("room_unavailable");
	expect(await warning(member, "visitor")).toBe("only_while_connected");
	await share(member, path, "kept");
	expect(await warning(member, "kept")).toBeUndefined();
	await member.ok("PATCH", `/api/sensors/kept/rooms/${id}`, { paused: true });
	expect(await warning(member, "kept")).toBe("sharing_stopped");
});
