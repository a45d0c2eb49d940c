import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

/** The room's settings as the owner saw them. */
const audience = {
	is_public: false,
	live_audience: "hosts",
	history_audience: "everyone",
	guest_retention: "always",
};

let server: TestServer;
let host: Caller;
let owner: Caller;
let other: Caller;
let room: Awaited<ReturnType<Caller["room"]>>;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
});
beforeEach(async () => {
	owner = await Caller.guest(server, "Owner");
	other = await Caller.guest(server, "Other");
	room = await host.room(owner, other);
	await host.ok("PATCH", room.path, { live_audience: "hosts" });
});
afterAll(() => server?.stop());

const widen = () => host.ok("PATCH", room.path, { live_audience: "everyone" });

/** Only the host gets the sensor until its owner agrees again. */
async function expectAskedAgain(): Promise<void> {
	const [{ rooms, sensor_id }] = (await owner.ok("GET", "/api/me/data")).sensors;
	expect(rooms).toMatchObject([{ live: "hosts", history: "hosts", needs_consent: true }]);
	const path = `/api/sensors/${sensor_id}`;
	expect([await host.status(path), await other.status(path)]).toEqual([200, 404]);
	await owner.ok("PATCH", `${path}/rooms/${room.id}`, {
		agree: true,
		audience: { ...audience, live_audience: "everyone" },
	});
	expect(await other.status(path)).toBe(200);
}

it("limits sharing to the audience that was shown", async () => {
	await owner.feed("strap");
	await widen();
	await owner.ok("POST", `${room.path}/sensors/strap`, { audience });
	await expectAskedAgain();
});

it.each([{ agree: true }, { paused: false }])("limits %j, and an earlier consent, too", async (change) => {
	await owner.feed("strap");
	await widen();
	await owner.ok("POST", `${room.path}/sensors/strap`);
	await owner.ok("POST", "/api/sensors/strap/pause");
	await owner.ok("PATCH", `/api/sensors/strap/rooms/${room.id}`, { ...change, audience });
	await expectAskedAgain();
});

it.each([audience, "unreadable"])("limits the visit of a device that has shown %j", async (shown) => {
	await widen();
	const socket = await owner.socket();
	await push(socket, "sensor:strap", "phx_join", { room_id: room.id, audience: shown });
	await expectAskedAgain();
	await socket.close();
});

it("limits a paired phone to the audience that it got with its key", async () => {
	const { phone, sensorId } = await owner.pairPhone(room.path);
	const key = phone.token;
	await widen();
	const socket = await phone.socket();
	await push(socket, `sensor:${sensorId}`, "phx_join", { room_id: room.id, bearer_token: key });
	await phone.ok("POST", "/api/auth/phone/share", { key });
	expect(await phone.ok("POST", "/api/auth/phone/state", { key })).toMatchObject({
		audience: { live_audience: "everyone" },
		needs_consent: true,
	});
	await expectAskedAgain();
	await socket.close();
});
