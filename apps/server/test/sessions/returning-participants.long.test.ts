import { afterAll, beforeAll, expect, it } from "vitest";
import { RESTRICTED_ROUTES } from "../../src/policy/restricted.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { type Deployment, oneServer, twoNodes } from "../harness/deployments.ts";
import { queryDatabase } from "../harness/query-database.ts";

let rig: Deployment;
let host: Caller;
let stranger: Caller;
beforeAll(async () => {
	rig = await (process.env.ACCESS_CLUSTER ? twoNodes : oneServer)(AUTH_REQUIRED);
	[host, stranger] = [await Caller.user(rig.server, "Ida"), await Caller.user(rig.server, "Eve")];
});
afterAll(() => rig?.dispose());

let serial = 0;

/** Returns a remembered guest in a new room of the host, who shares a sensor from its first sample. */
async function participant() {
	const browser = new BrowserSession(rig.server);
	const { token, user } = (await browser.post("/api/auth/guest", { name: "Bo" })).body;
	const guest = Object.assign(new Caller(rig.server, token), { id: user.id as string });
	const room = await host.room(guest);
	const remembered = await browser.post("/api/me/remember");
	expect(remembered.headers.get("set-cookie")).toContain(`Max-Age=${400 * 86_400}`);
	const sensor = `belt-${++serial}`;
	const socket = await guest.socket();
	await push(socket, `sensor:${sensor}`, "phx_join");
	await guest.ok("POST", `${room.path}/sensors/${sensor}`);
	await push(socket, `sensor:${sensor}`, "data", { data: { heartrate: 61 } });
	const askLink = (by = host) => by.send("POST", `${room.path}/members/${guest.id}/device-link`);
	const link = async (): Promise<string> => (await askLink()).body.path.split("/").at(-1);
	return { askLink, browser, guest, link, room, sensor, socket };
}

type Participant = Awaited<ReturnType<typeof participant>>;

async function open(token: string, browser = new BrowserSession(rig.server)) {
	return { browser, ...(await browser.post("/api/auth/device-link", { token })) };
}

it("moves a guest to a new device once, and ends everything that the old device had", async () => {
	const { browser, guest, link, room, sensor, socket } = await participant();
	const { code } = await guest.ok("POST", "/api/auth/code");
	const [replaced, token] = [await link(), await link()];
	expect((await open(replaced)).body.error).toBe("invalid_device_link");
	expect((await open(token, browser)).body.error).toBe("already_signed_in");
	expect((await browser.post("/api/auth/guest")).body.error).toBe("already_signed_in");
	expect((await browser.get("/api/auth/guest")).body.device_links[0]).toMatchObject({
		action: "created",
		host: "Ida",
	});

	const attempts = await Promise.all([open(token), open(token)]);
	expect(attempts.map(({ status }) => status).sort()).toEqual([200, 410]);
	const { body, browser: phone } = attempts.find(({ status }) => status === 200)!;
	expect(body.room_id).toBe(room.id);
	expect((await phone.get("/api/me")).body.user).toMatchObject({ id: guest.id, is_remembered: true });
	expect((await phone.get("/api/me/data")).body.sensors).toMatchObject([{ sensor_id: sensor }]);

	await socket.closed;
	expect(await guest.status("/api/me")).toBe(401);
	expect((await browser.post("/api/auth/exchange", { token: code })).status).toBe(401);
	expect((await browser.get("/api/auth/guest")).body).toMatchObject({
		guest: null,
		device_links: [{ action: "used", host: "Ida" }],
	});
	const again = (await phone.post("/api/auth/code")).body.code;
	expect((await browser.post("/api/auth/exchange", { token: again })).body.user.id).toBe(guest.id);
});

it("lets members pass a waiting room on any device, and keeps requests across a crash", async () => {
	const { guest, link, room } = await participant();
	const [newcomer, join] = [await Caller.guest(rig.server, "Nia"), { code: room.code }];
	const ask = async (who: Caller) => (await who.send("POST", "/api/rooms/join", join)).body;
	const waiting = async () => (await host.ok("GET", room.path)).room.waiting;
	await host.ok("PATCH", room.path, { waiting_room: true });
	for (const each of [newcomer, stranger]) expect((await ask(each)).error).toBe("waiting_for_host");
	await rig.restart(true);
	for (const caller of [guest, host, newcomer, stranger]) caller.server = rig.server;
	expect(await waiting()).toMatchObject([{ name: "Nia" }, { name: "Eve" }]);
	expect((await ask(guest)).role).toBe("member");
	const { browser: phone } = await open(await link());
	expect((await phone.post("/api/rooms/join", join)).body.role).toBe("member");
	await host.ok("PUT", `${room.path}/waiting/${newcomer.id}`);
	expect((await ask(newcomer)).role).toBe("member");
	await host.ok("PATCH", room.path, { waiting_room: false });
	expect([await waiting(), (await ask(stranger)).role]).toEqual([undefined, "member"]);
});

/** Returns a participant who is also in a second room of the host, and the device that opened the host's link. */
async function linked() {
	const person = await participant();
	const [other, otherSensor] = [await host.room(person.guest), `${person.sensor}-host`];
	await host.feed(otherSensor);
	await host.ok("POST", `${other.path}/sensors/${otherSensor}`);
	const { browser: phone } = await open(await person.link());
	// A phone code passes the restriction on.
	const { code } = (await phone.post("/api/auth/code")).body;
	const { token } = (await new BrowserSession(rig.server).post("/api/auth/exchange", { token: code })).body;
	return { ...person, device: new Caller(rig.server, token), other, otherSensor, phone };
}

it("lets a host's link take part in its room, and in no other", async () => {
	const { device, guest, other, otherSensor, room, sensor } = await linked();
	await device.ok("POST", "/api/rooms/join", { code: room.code });
	await device.feed(`${sensor}-new`);
	await device.ok("POST", `${room.path}/sensors/${sensor}-new`);
	expect(await host.status(`/api/sensors/${sensor}-new`)).toBe(200);
	for (const path of [`/api/sensors/${sensor}-new/rooms/${room.id}`, `/api/me/rooms/${room.id}/sensors`])
		for (const paused of [true, false]) {
			await device.ok("PATCH", path, { paused });
			expect(await host.status(`/api/sensors/${sensor}-new`)).toBe(paused ? 404 : 200);
		}
	expect((await device.send("PATCH", `/api/me/rooms/${other.id}/sensors`, { paused: false })).status).toBe(
		403,
	);
	expect((await device.send("POST", `${room.path}/sensors/${sensor}`, { history: "all" })).status).toBe(403);
	await device.ok("POST", `${room.path}/annotations`, { at: 1 });
	const socket = await device.socket();
	for (const kind of ["room", "doc", "call"]) {
		expect(await push(socket, `${kind}:${room.id}`, "phx_join"), kind).toHaveProperty("ok");
		expect(await push(socket, `${kind}:${other.id}`, "phx_join"), kind).toHaveProperty("error");
	}
	await push(socket, `lobby:${guest.id}`, "phx_join");
	const { payload } = await socket.received.find(({ event }) => event === "lobby_state", "the rooms");
	expect(payload).toMatchObject({ my_rooms: [{ id: room.id }] });
	await socket.close();

	expect((await device.ok("GET", "/api/rooms")).rooms).toMatchObject([{ id: room.id }]);
	expect([await device.status(other.path), await device.status(`/api/sensors/${otherSensor}`)]).toEqual([
		404, 404,
	]);
	expect((await device.send("POST", `${other.path}/sensors/${sensor}`)).status).toBe(404);
	expect((await device.send("POST", "/api/rooms/join", { code: other.code })).body.error).toBe(
		"restricted_sign_in",
	);
});

it.skipIf(process.env.ACCESS_CLUSTER)(
	"pauses all sensors while another writer locks them in the opposite order",
	async () => {
		const { guest, room, sensor } = await participant();
		const second = `${sensor}-second`;
		await guest.feed(second);
		await guest.ok("POST", `${room.path}/sensors/${second}`);
		const pause = (paused: boolean) => guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused });
		// This stores the sensors' rows.
		await pause(true);
		await pause(false);
		const query = (text: string) => queryDatabase(rig.server.dataDir, text);
		const writer = query(`set deadlock_timeout = '20s'; do $$ begin
			update sensors set updated_at = now() where external_id = '${second}';
			for turn in 1..250 loop
				exit when exists (select from pg_locks where locktype = 'advisory' and pg_backend_pid() = any(pg_blocking_pids(pid)));
				perform pg_sleep(0.02);
			end loop;
			update sensors set updated_at = now() where external_id = '${sensor}';
		end $$`);
		await expect
			.poll(() => query("select from pg_stat_activity where wait_event = 'PgSleep'"), { timeout: 10_000 })
			.toHaveLength(1);
		await Promise.all([writer, pause(true)]);
		for (const id of [sensor, second]) expect(await host.status(`/api/sensors/${id}`)).toBe(404);
	},
);

it("closes every route to a host's link that is not on the list, also after a restart", async () => {
	const { device, guest, room, sensor } = await linked();
	await host.ok("PUT", `${room.path}/members/${guest.id}`, { role: "admin" });
	await rig.restart(true);
	for (const caller of [device, host, stranger]) caller.server = rig.server;
	const { routes } = await (await Caller.operator(rig.server)).ok("GET", "/api/admin/routes");
	const names = new Set<string>();
	for (const { method, permission, url } of routes) {
		names.add(`${method} ${url}`);
		if (method === "HEAD" || !permission.includes(":") || `${method} ${url}` in RESTRICTED_ROUTES) continue;
		const path = url.replace(":id", url.includes("/rooms/:id") ? room.id : sensor).replace(":room", room.id);
		expect((await device.send(method, path)).body.error, `${method} ${url}`).toBe("restricted_sign_in");
	}
	expect(Object.keys(RESTRICTED_ROUTES).filter((name) => !names.has(name))).toEqual([]);
	for (const body of [{ agree: true }, { history: "all" }])
		expect((await device.send("PATCH", `/api/sensors/${sensor}/rooms/${room.id}`, body)).status).toBe(403);
	expect((await device.ok("GET", `/api/sensors/${sensor}/access`)).may_change).toBe(false);
});

it("keeps the guest and the old device's notice, whatever a host does with links", async () => {
	const { browser, device, guest, link, phone, room, sensor } = await linked();
	const account = await register(rig.server, "takeover@example.org");
	for (const [name, value] of phone.cookies) account.cookies.set(name, value);
	expect((await account.post("/api/me/merge-guest")).body.error).toBe("restricted_sign_in");
	expect((await phone.post("/api/auth/leave")).status).toBe(200);
	expect(await device.status("/api/me")).toBe(401);
	for (let count = 0; count < 20; count++) await open(await link());
	for (let count = 0; count < 50; count++) await link();
	expect((await browser.get("/api/auth/guest")).body.device_links).toMatchObject([
		{ action: "used", host: "Ida" },
	]);

	const askFullAccess = (by: Caller) =>
		by.send("POST", `${room.path}/members/${guest.id}/device-link`, { full_access: true });
	expect((await askFullAccess(host)).body.error).toBe("device_link_denied");
	const admin = await Caller.user(rig.server);
	await (await Caller.operator(rig.server)).ok("PATCH", `/api/admin/resources/users/${admin.id}`, {
		role: "admin",
	});
	const { browser: own } = await open(await link());
	expect((await open((await askFullAccess(admin)).body.path.split("/").at(-1), own)).status).toBe(200);
	expect((await own.send("PATCH", `/api/sensors/${sensor}`, { visibility: "private" })).status).toBe(200);
});

it("rejects a link after its host has signed out", async () => {
	const { guest, room, socket } = await participant();
	const second = await Caller.user(rig.server);
	await second.ok("POST", "/api/rooms/join", { code: room.code });
	await host.ok("PUT", `${room.path}/members/${second.id}`, { role: "admin" });
	const { path } = await second.ok("POST", `${room.path}/members/${guest.id}/device-link`);
	await second.ok("POST", "/api/auth/leave");
	expect((await open(path.split("/").at(-1))).body.error).toBe("invalid_device_link");
	await socket.close();
});

it.for<[string, (person: Participant) => Promise<unknown>]>([
	["another host's room", ({ guest }) => stranger.room(guest)],
	["a former room", async ({ guest }) => guest.ok("POST", `${(await stranger.room(guest)).path}/leave`)],
	["a deleted room", async ({ guest }) => stranger.ok("DELETE", (await stranger.room(guest)).path)],
	["an unshared sensor", ({ guest, sensor }) => guest.feed(`${sensor}-own`)],
	[
		"a private sensor",
		({ guest, sensor }) => guest.ok("PATCH", `/api/sensors/${sensor}`, { visibility: "private" }),
	],
	[
		"history from before the sharing",
		async ({ guest, room, sensor }) => {
			await guest.feed(`${sensor}-early`);
			await guest.ok("POST", `${room.path}/sensors/${sensor}-early`);
		},
	],
	[
		"old samples that were uploaded later",
		async ({ guest, sensor }) => {
			await guest.feed(sensor, "time,heartrate\n2025-03-01T00:00:00Z,55\n");
			// An export waits until all samples are stored.
			await guest.ok("GET", `/api/export?sensors=${sensor}`);
		},
	],
	[
		"a private annotation",
		({ guest, room }) => guest.ok("POST", `${room.path}/annotations`, { at: 1, audience: "author" }),
	],
])("neither creates nor accepts a link for a guest with %s", async ([, hide]) => {
	const person = await participant();
	const earlier = await person.link();
	await hide(person);
	expect((await person.askLink()).body.error).toBe("device_link_denied");
	expect((await open(earlier)).body.error).toBe("invalid_device_link");
	expect(await person.guest.status("/api/me")).toBe(200);
	await person.socket.close();
});

it("creates links only for a host's session, and only for remembered guests", async () => {
	const { askLink, room, socket } = await participant();
	expect((await askLink(stranger)).status).toBe(404);
	const visitor = await Caller.guest(rig.server);
	for (const member of [stranger, visitor]) {
		await member.ok("POST", "/api/rooms/join", { code: room.code });
		expect((await askLink(member)).status).toBe(403);
		expect((await host.send("POST", `${room.path}/members/${member.id}/device-link`)).status).toBe(403);
	}
	const { token } = await host.ok("POST", "/api/me/tokens", { name: "script" });
	expect((await askLink(new Caller(rig.server, token))).status).toBe(403);
	await socket.close();
});

it("moves a guest's rooms, sensors and annotations to an account, whose deletion erases them", async () => {
	const { browser, guest, link, room, sensor } = await participant();
	const earlier = await link();
	for (const audience of ["room", "author"])
		await guest.ok("POST", `${room.path}/annotations`, { at: 1, audience });
	const user = await register(rig.server, "bo@example.org");
	expect((await user.post("/api/me/merge-guest")).body.error).toBe("invalid_session");
	for (const [name, value] of browser.cookies) user.cookies.set(name, value);
	expect((await user.post("/api/me/merge-guest")).status).toBe(200);

	const { id } = (await user.get("/api/me")).body.user;
	const { members } = await host.ok("GET", `${room.path}/members`);
	expect(members).toMatchObject([{ id: host.id }, { id, role: "member" }]);
	expect((await user.get("/api/me/data")).body.sensors).toMatchObject([
		{ sensor_id: sensor, rooms: [{ room_id: room.id }] },
	]);
	expect((await user.get(`${room.path}/annotations`)).body.annotations).toHaveLength(2);
	expect(await guest.status("/api/me")).toBe(401);
	expect((await open(earlier)).status).toBe(410);

	expect((await user.send("DELETE", "/api/me")).status).toBe(200);
	expect((await host.ok("GET", `${room.path}/annotations`)).annotations).toEqual([]);
});

it("lets an account edit and delete what it has written as a guest", async () => {
	const { browser, guest, room, sensor } = await participant();
	const add = async (sensor_id) =>
		(await guest.ok("POST", `${room.path}/annotations`, { at: 1, sensor_id })).annotation.id;
	const [note, mark] = [await add(sensor), await add(null)];
	const user = await register(rig.server, "author@example.org");
	for (const [name, value] of browser.cookies) user.cookies.set(name, value);
	await user.post("/api/me/merge-guest");
	expect((await user.send("PATCH", `${room.path}/annotations/${note}`, { text: "Mine" })).status).toBe(200);
	expect((await user.get("/api/me/export")).body.annotations).toMatchObject([{ data: { text: "Mine" } }]);
	expect((await user.send("DELETE", `${room.path}/annotations/${mark}`)).status).toBe(200);
});

it("deletes a guest's data on request", async () => {
	const { browser, guest, room, sensor } = await participant();
	await guest.ok("POST", `${room.path}/annotations`, { at: 1 });
	expect((await host.send("POST", "/api/me/forget")).status).toBe(403);
	expect((await browser.post("/api/me/forget")).status).toBe(200);
	expect(await guest.status("/api/me")).toBe(401);
	expect(await host.status(`/api/sensors/${sensor}`)).toBe(404);
	expect((await host.ok("GET", `${room.path}/annotations`)).annotations).toEqual([]);
});

it("remembers a guest's name, rooms and sensors after a crash", async () => {
	const { guest, room, sensor } = await participant();
	await rig.restart(true);
	guest.server = rig.server;
	expect((await guest.ok("GET", "/api/me")).user).toMatchObject({ display_name: "Bo", is_remembered: true });
	expect((await guest.ok("GET", room.path)).room.my_role).toBe("member");
	expect((await guest.ok("GET", "/api/me/data")).sensors).toMatchObject([{ sensor_id: sensor }]);
});

it("leaves the expiry of a sign-in to the server, and renews its cookie", async () => {
	const browser = new BrowserSession(rig.server);
	const lifetime = `Max-Age=${400 * 86_400}`;
	const cookieAfter = async (method: string, path: string, body?: object) =>
		(await browser.send(method, path, body)).headers.get("set-cookie");
	const expire = () => browser.cookies.set("sensocto.session_token", "expired");
	expire();
	expect(await cookieAfter("POST", "/api/auth/guest", { name: "Gil" })).toContain(lifetime);
	expect([...browser.cookies.keys()]).toEqual(["sensocto_guest"]);
	expire();
	expect(await cookieAfter("GET", "/api/me")).toContain(lifetime);
	expect([...browser.cookies.keys()]).toEqual(["sensocto_guest"]);

	const account = { email: "daily@example.org", password: "good password" };
	await register(rig.server, account.email);
	expect(await cookieAfter("POST", "/api/auth/sign-in/email", account)).toContain(lifetime);
	expect(await cookieAfter("GET", "/api/me")).toMatch(new RegExp(`session_token=.*${lifetime}`));
	await cookieAfter("POST", "/api/auth/sign-in/email", { ...account, rememberMe: false });
	expect(await cookieAfter("GET", "/api/me")).toBeNull();
});
