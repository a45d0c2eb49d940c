import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { WITHIN } from "../harness/access-model/world.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import { type Deployment, oneServer } from "../harness/deployments.ts";

let rig: Deployment;
let host: Caller;
beforeAll(async () => {
	rig = await oneServer({ ...AUTH_REQUIRED, SENSOR_IDS_SECRET: "true" });
	host = await Caller.user(rig.server, "Ida");
});
afterAll(() => rig?.dispose());

/** Pairs a phone and connects its sensor. */
async function connectPhone(owner: Caller, roomPath: string) {
	const { phone, sensorId } = await owner.pairPhone(roomPath);
	const socket = await phone.socket();
	const topic = `sensor:${sensorId}`;
	const join = () => push(socket, topic, "phx_join", { bearer_token: phone.token });
	expect(await join()).toHaveProperty("ok");
	const share = () => phone.send("POST", "/api/auth/phone/share", { key: phone.token });
	const send = () => push(socket, topic, "data", { data: { heartrate: 61 } });
	async function expectDisconnected(): Promise<void> {
		await expect.poll(send, WITHIN).toHaveProperty("error");
		expect(await join()).toHaveProperty("error");
		expect((await share()).status).toBe(410);
	}
	return { expectDisconnected, phone, send, sensorId, share, socket };
}

it("makes a laptop and a phone one participant with one report", async () => {
	const guest = await Caller.guest(rig.server, "Bo");
	const room = await host.room(guest);
	await guest.feed("laptop-strap", { respiration: 50 });
	await guest.ok("POST", `${room.path}/sensors/laptop-strap`);
	const { send, share } = await connectPhone(guest, room.path);
	expect((await share()).status).toBe(200);
	const { session } = await host.ok("POST", `${room.path}/sessions`, {
		name: "Week 1",
		plan: [{ name: "Rest" }],
	});
	await send();
	const { participants } = (await host.ok("GET", `/api/sessions/${session.id}`)).session;
	expect(participants).toMatchObject([{ name: "Bo", sensors: [expect.any(String), expect.any(String)] }]);
	await host.ok("PATCH", `${room.path}/sessions/${session.id}`, { ended: true });
	for (const reader of [host, guest]) {
		const { report } = await reader.ok("GET", `/api/reports/${session.id}`);
		expect(report.people).toMatchObject([{ name: "Bo" }]);
	}
});

it("tells a phone about its room's session and its pause, until it is disconnected", async () => {
	const guest = await Caller.guest(rig.server, "Cy");
	const room = await host.room(guest);
	const { phone, sensorId, share } = await connectPhone(guest, room.path);
	const state = () => phone.send("POST", "/api/auth/phone/state", { key: phone.token });
	await share();
	expect((await state()).body).toMatchObject({ has_session: false, session_end_ms: null, is_paused: false });
	await host.ok("POST", `${room.path}/sessions`, { name: "Week 1", plan: [{ name: "Rest" }] });
	await guest.ok("POST", `/api/sensors/${sensorId}/pause`);
	expect((await state()).body).toMatchObject({ has_session: true, is_paused: true });
	await guest.ok("DELETE", `${room.path}/phone`);
	expect((await state()).status).toBe(410);
});

it("accepts a code once, and only the newest one", async () => {
	const room = await host.room();
	const codes: string[] = [];
	while (codes.length < 2) codes.push((await host.ok("POST", `${room.path}/phone`)).path.split("/").at(-1));
	const use = async (code?: string) =>
		(await new BrowserSession(rig.server).post("/api/auth/phone", { code })).status;
	expect(await use(codes[0])).toBe(410);
	expect((await Promise.all([use(codes[1]), use(codes[1])])).sort()).toEqual([200, 410]);
});

it("keeps the phone out of its person's other sensors and rooms", async () => {
	const [room, other] = [await host.room(), await host.room()];
	await host.feed("idas-strap");
	const { phone, sensorId, socket } = await connectPhone(host, room.path);
	for (const id of ["idas-strap", "a-new-sensor"])
		expect(await push(socket, `sensor:${id}`, "phx_join", { bearer_token: phone.token })).toHaveProperty(
			"error",
		);
	await push(socket, `sensor:${sensorId}`, "phx_join", { bearer_token: phone.token, room_id: other.id });
	expect(JSON.stringify(await host.ok("GET", other.path))).not.toContain(sensorId);
});

it("disconnects a phone for a newer one, on request, and when its person signs out", async () => {
	const guest = await Caller.guest(rig.server, "Bo");
	const room = await host.room(guest);
	const first = await connectPhone(guest, room.path);
	const second = await connectPhone(guest, room.path);
	expect(second.sensorId).toBe(first.sensorId);
	await first.expectDisconnected();
	await guest.ok("DELETE", `${room.path}/phone`);
	await second.expectDisconnected();
	const third = await connectPhone(guest, room.path);
	await guest.ok("POST", "/api/auth/leave");
	await third.expectDisconnected();
});

it.each([
	["guest", "leaves"],
	["user", "leaves"],
	["guest", "is removed"],
	["user", "becomes a viewer"],
	["guest", "loses the room"],
] as const)("revokes the phone and the code of a %s who %s, for good", async (kind, event) => {
	const member = await Caller[kind](rig.server, "Di");
	const room = await host.room(member);
	const memberPath = `${room.path}/members/${member.id}`;
	const { expectDisconnected, share } = await connectPhone(member, room.path);
	await share();
	const code = (await member.ok("POST", `${room.path}/phone`)).path.split("/").at(-1);

	if (event === "leaves") await member.ok("POST", `${room.path}/leave`);
	else if (event === "is removed") await host.ok("DELETE", memberPath);
	else if (event === "becomes a viewer") await host.ok("PUT", memberPath, { role: "viewer" });
	else {
		await host.ok("DELETE", room.path);
		await host.ok("POST", `${room.path}/restore`);
	}
	const { join_code } = await host.ok("POST", `${room.path}/code`);
	await member.ok("POST", "/api/rooms/join", { code: join_code });
	await host.ok("PUT", memberPath, { role: "member" });

	await expectDisconnected();
	expect((await new BrowserSession(rig.server).post("/api/auth/phone", { code })).status).toBe(410);
});
