import { type Annotation, seriesColor } from "@sensocto/protocol";
import type { HostedPerson, Progress } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { BrowserSession } from "../harness/browser-session.ts";
import {
	backdate,
	breathingPerson,
	PLAN,
	RESONANCE_RATES,
	resonatingPerson,
} from "../harness/past-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const DAY_MS = 86_400_000;
const START = Math.floor(Date.now() / 60_000) * 60_000 - 3_600_000;

let server: TestServer;
let [host, gil, bob] = [] as Caller[] as [Caller, Caller, Caller];
let room: { id: string; code: string; path: string };
let practice: { id: string; room_id: string };

const start = async (by: Caller, plan: object[] = PLAN) =>
	(await by.ok("POST", "/api/practice", { name: "Practice", plan })).session;
const progress = (reader: Caller, query = ""): Promise<Progress> =>
	reader.ok("GET", `/api/progress?person=${gil.id}${query}`);
const namesFor = async (reader: Caller) => (await progress(reader)).sessions.map(({ name }) => name);
const peopleOf = async (reader: Caller): Promise<HostedPerson[]> =>
	(await reader.ok("GET", "/api/me/people")).people;

/** Stores earlier samples of one of Gil's sensors, and shares all of them with a room. */
async function upload(sensorId: string, csv: string, roomId: string): Promise<void> {
	await gil.feed(sensorId, csv);
	// Without a current sample, the old ones would look like a device clock that is behind.
	await gil.feed(sensorId, `time,battery\n${Date.now()},90`);
	await gil.ok("POST", `/api/rooms/${roomId}/sensors/${sensorId}`, { history: "all" });
}

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
	gil = await Caller.guest(server, "Gil");
	bob = await Caller.user(server, "Bob");
	await gil.ok("POST", "/api/me/remember");
	room = await host.room(gil, bob);
	await upload("in-group", breathingPerson(START - DAY_MS, 17, ["rr"]), room.id);
	const { session } = await host.ok("POST", `${room.path}/sessions`, { name: "Evening", plan: PLAN });
	await backdate(server.dataDir, session.id, START - DAY_MS, ["in-group"]);
	practice = await start(gil);
	await upload("at-home", breathingPerson(START, 12, ["rr", "respiration"]), practice.room_id);
	await backdate(server.dataDir, practice.id, START, ["at-home"]);
});
afterAll(() => server?.stop());

it("lets a guest run, pause and end a paced session alone, and survives a restart", {
	timeout: 180_000,
}, async () => {
	const lea = await Caller.guest(server, "Lea");
	const rhythm = { rate: 5.5, ratio: { inhale: 4, hold: 0, exhale: 6 } };
	const first = await start(lea);
	const { id, room_id } = await start(lea, [{ name: "Breathing", duration_s: 600, paced: true, rhythm }]);
	expect(room_id).toBe(first.room_id);
	const read = async (sessionId: string) => (await lea.ok("GET", `/api/sessions/${sessionId}`)).session;
	expect((await read(first.id)).to).not.toBeNull();
	server = await server.restart();
	for (const caller of [host, gil, bob, lea]) caller.server = server;
	await lea.feed("strap", { rr: 900 });
	await lea.ok("POST", `/api/rooms/${room_id}/sensors/strap`);
	await expect
		.poll(() => read(id), { timeout: 20_000 })
		.toMatchObject({
			is_practice: true,
			participants: [{ user_id: lea.id, name: "Lea" }],
			phases: [{ pacer_rate: { min: 5.5, max: 5.5 } }],
		});
	const path = `/api/rooms/${room_id}/sessions/${id}`;
	expect((await lea.ok("PATCH", path, { paused: true })).session.paused_at).not.toBeNull();
	expect((await lea.ok("PATCH", path, { ended: true })).session.to).not.toBeNull();
	await lea.ok("DELETE", path);

	await lea.ok("POST", "/api/me/forget");
	expect(await queryDatabase(server.dataDir, `select id from rooms where id = '${room_id}'`)).toEqual([]);
});

it("lists a practice room nowhere, and lets nobody change or enter it", async () => {
	const path = `/api/rooms/${practice.room_id}`;
	expect((await gil.ok("GET", "/api/rooms")).rooms.map(({ id }: { id: string }) => id)).toEqual([room.id]);
	expect(JSON.stringify(await gil.ok("GET", "/api/search?q=practice"))).not.toContain(practice.room_id);
	expect((await gil.ok("GET", path)).room).toMatchObject({ is_practice: true, join_code: null });
	const operator = await Caller.operator(server);
	for (const by of [gil, operator]) {
		expect((await by.send("PATCH", path, { is_public: true })).status).toBe(403);
		expect((await by.send("POST", `${path}/code`)).status).toBe(403);
		expect((await by.send("POST", `${path}/files?name=a.mp3`, "sound")).status).toBe(403);
		expect((await by.send("DELETE", path)).status).toBe(403);
		expect((await by.send("GET", `${path}/ticket`)).status).toBeGreaterThanOrEqual(400);
	}
	expect((await gil.send("POST", `${path}/leave`)).status).toBe(403);
	expect((await bob.send("POST", `${path}/join`)).status).toBe(404);
});

it("gives a person one result per paced session, alone and in groups, in pages", async () => {
	const { sessions } = await progress(gil);
	expect(sessions).toMatchObject([{ id: practice.id, is_practice: true }, { name: "Evening" }]);
	const { report } = await gil.ok("GET", `/api/reports/${practice.id}`);
	expect(sessions[0]!.results).toEqual(report.people[0].paced);
	expect(sessions[0]!.pacing).toEqual(report.people[0].pacing);
	expect(sessions[0]!.results.coherence).toEqual(report.people[0].phases[1].coherence);
	expect(sessions[0]!.results.coherence.value).toBeGreaterThan(75);
	expect(await progress(gil, "&limit=1")).toEqual({ sessions: [sessions[0]], has_more: true });
	expect(await progress(gil, `&before=${sessions[0]!.from}`)).toEqual({
		sessions: [sessions[1]],
		has_more: false,
	});
});

it("lists a host's people with the sessions that the host may read", async () => {
	const evening = { name: "Evening", from: new Date(START - DAY_MS).toISOString() };
	expect(await peopleOf(host)).toMatchObject([
		{ id: bob.id, name: "Bob", room_ids: [room.id], last_session: null, recent_sessions: [] },
		{ id: gil.id, name: "Gil", shares_practice: false, last_session: evening, recent_sessions: [evening] },
	]);
	expect(await peopleOf(bob)).toEqual([]);

	await gil.ok("PUT", `${room.path}/practice`);
	const alone = { id: practice.id, is_practice: true };
	expect((await peopleOf(host))[1]).toMatchObject({
		shares_practice: true,
		last_session: alone,
		recent_sessions: [alone, evening],
	});
	await gil.ok("DELETE", `${room.path}/practice`);
	expect(JSON.stringify(await peopleOf(host))).not.toContain(practice.id);
});

it("finds a person's last session behind many newer ones, until the person withdraws", async () => {
	const [una, lea] = [await Caller.user(server, "Una"), await Caller.guest(server, "Lea")];
	const group = await una.room(lea);
	await lea.feed("belt");
	await lea.ok("POST", `${group.path}/sensors/belt`, { history: "all" });
	const { sensor } = await lea.ok("GET", "/api/sensors/belt");
	const { session } = await una.ok("POST", `${group.path}/sessions`, { name: "Spring", plan: PLAN });
	const running = async (by: Caller) => (await by.ok("GET", "/api/me/running-sessions")).sessions;
	expect(await running(lea)).toMatchObject([{ id: session.id, room_id: group.id }]);
	expect(await running(bob)).toEqual([]);
	await backdate(server.dataDir, session.id, START - 100 * DAY_MS, [sensor.sensor_id]);
	expect(await running(lea)).toEqual([]);
	await queryDatabase(
		server.dataDir,
		`insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases)
		select gen_random_uuid(), owner_id, room_id, 'Later', from_at + make_interval(days => n),
			to_at + make_interval(days => n), '[]', phases
		from recordings, generate_series(1, 40) n where id = '${session.id}'`,
	);
	expect(await peopleOf(una)).toMatchObject([{ last_session: { name: "Spring" }, recent_sessions: [] }]);
	await lea.ok("DELETE", `/api/me/rooms/${group.id}/sensors`);
	expect(await peopleOf(una)).toMatchObject([{ name: "Lea", last_session: null }]);
});

it("shows a guest's corrected name to the room and in the list of people", async () => {
	const [una, lea] = [await Caller.user(server, "Una"), await Caller.guest(server, "Lae")];
	const group = await una.room(lea);
	const socket = await lea.socket();
	await push(socket, `room:${group.id}`, "phx_join", { live: true });
	for (const name of [" ", "x".repeat(51), "a\0b"])
		expect((await lea.send("PUT", "/api/me/name", { name })).status).toBeOneOf([400, 422]);
	expect((await una.send("PUT", "/api/me/name", { name: "Lea" })).status).toBe(403);
	await lea.ok("PUT", "/api/me/name", { name: " Lea " });
	const isRenamed = ({ event, payload }: { event: string; payload: unknown }): boolean =>
		event === "people" && JSON.stringify(payload).includes('"name":"Lea"');
	await socket.received.find(isRenamed, "the new name");
	await socket.close();
	expect((await lea.ok("GET", "/api/me")).user.display_name).toBe("Lea");
	expect(await peopleOf(una)).toMatchObject([{ name: "Lea" }]);
	expect(await queryDatabase(server.dataDir, `select name from guests where id = '${lea.id}'`)).toEqual([
		{ name: "Lea" },
	]);
});

it("corrects a guest's name in their annotations, except in a room that they have left", async () => {
	const lea = await Caller.guest(server, "Lae");
	const [stayed, left] = [await bob.room(lea), await bob.room(lea)];
	const annotate = (by: Caller, path: string, more = {}) =>
		by.ok("POST", `${path}/annotations`, { at: Date.now(), data: { text: "Calm" }, ...more });
	const authorsIn = async (reader: Caller, path: string): Promise<string[]> =>
		(await reader.ok("GET", `${path}/annotations`)).annotations.map(({ author }: Annotation) => author.name);
	await annotate(lea, stayed.path);
	await annotate(lea, stayed.path, { audience: "author" });
	await annotate(bob, stayed.path);
	await annotate(lea, left.path);
	await lea.ok("POST", `${left.path}/leave`);
	await lea.ok("PUT", "/api/me/name", { name: "Lea" });
	expect((await authorsIn(lea, stayed.path)).sort()).toEqual(["Bob", "Lea", "Lea"]);
	expect(await authorsIn(bob, left.path)).toEqual(["Lae"]);
});

it("gives the guests who join with a room's code different colours", async () => {
	const { code } = await bob.room();
	const create = (body: object) => new BrowserSession(server).post("/api/auth/guest", body);
	const ids = [bob.id];
	while (ids.length < 10) {
		const { token, user } = (await create({ code })).body;
		await new Caller(server, token).ok("POST", "/api/rooms/join", { code });
		ids.push(user.id);
	}
	expect(new Set(ids.map(seriesColor)).size).toBe(10);
	expect((await create({ code: "no such code" })).status).toBe(200);
});

it("shows practice only to the hosts of a room with which it is shared, and never live", async () => {
	const link = () => host.send("POST", `${room.path}/members/${gil.id}/device-link`);
	expect(await namesFor(host)).toEqual(["Evening"]);
	expect(await host.status(`/api/reports/${practice.id}`)).toBe(404);
	// The host could use the link, and would then own the practice.
	expect((await link()).status).toBe(403);

	await gil.ok("PUT", `${room.path}/practice`);
	expect((await host.ok("GET", `${room.path}/practice`)).people).toEqual([{ id: gil.id, name: "Gil" }]);
	expect(await progress(host)).toEqual(await progress(gil));
	expect(await namesFor(bob)).toEqual([]);
	expect(await host.status("/api/sensors/at-home")).toBe(404);
	expect(await push(await host.socket(), `room:${practice.room_id}`, "phx_join")).toHaveProperty("error");
	expect((await host.send("DELETE", `/api/rooms/${practice.room_id}/sessions/${practice.id}`)).status).toBe(
		404,
	);
});

it.each([
	["stopping", "DELETE", () => `${room.path}/practice`],
	["leaving", "POST", () => `${room.path}/leave`],
	["withdrawing", "DELETE", () => `/api/me/rooms/${room.id}/sensors`],
])("ends the sharing for good after %s", async (_, method, path) => {
	await gil.ok("PUT", `${room.path}/practice`);
	expect(await namesFor(host)).toContain("Practice");
	await gil.ok(method, path());
	await gil.ok("POST", "/api/rooms/join", { code: room.code });
	expect(await namesFor(host)).not.toContain("Practice");
	expect(
		await queryDatabase(server.dataDir, "select role from room_guests where practice_grants <> '[]'"),
	).toEqual([]);
});

it("ends the sharing when one sensor is withdrawn, also from a deleted room", async () => {
	const other = await host.room(gil);
	await gil.ok("PUT", `${other.path}/practice`);
	await host.ok("DELETE", other.path);
	await gil.ok("DELETE", `/api/sensors/in-group/rooms/${other.id}`);
	await host.ok("POST", `${other.path}/restore`);
	expect(await namesFor(host)).not.toContain("Practice");
});

it.each([
	["one sensor", "PATCH", (roomId: string) => `/api/sensors/strap/rooms/${roomId}`],
	["all sensors", "PATCH", (roomId: string) => `/api/me/rooms/${roomId}/sensors`],
	["all rooms", "POST", () => "/api/sensors/strap/pause"],
])(
	"keeps the practice of a pause of %s from the hosts, but not that before or after it",
	async (_, method, path) => {
		const lea = await Caller.guest(server, "Lea");
		const group = await host.room(lea);
		await lea.feed("strap");
		await lea.feed("phone");
		await lea.ok("POST", `${group.path}/sensors/strap`);
		const sessionIds: string[] = [];
		async function practise(heartrate: number): Promise<void> {
			const { id, room_id } = await start(lea);
			await lea.ok("POST", `/api/rooms/${room_id}/sensors/phone`);
			await lea.feed("phone", { heartrate });
			sessionIds.push(id);
		}
		await practise(101);
		await lea.ok("PUT", `${group.path}/practice`);
		await lea.ok(method, path(group.id), method === "PATCH" ? { paused: true } : undefined);
		expect((await lea.ok("GET", group.path)).room).toMatchObject({
			shares_practice: true,
			practice_paused: true,
		});
		await practise(102);
		await lea.ok("POST", `${group.path}/sensors/strap`);
		await practise(103);

		const { sensor } = await lea.ok("GET", "/api/sensors/phone");
		const file: string = await host.ok("GET", `/api/export?sensors=${sensor.sensor_id}`);
		expect(file.match(/(?<=,)10\d$/gm)).toEqual(["101", "103"]);
		const statuses = await Promise.all(sessionIds.map((id) => host.status(`/api/sessions/${id}`)));
		expect(statuses).toEqual([200, 404, 200]);
	},
);

it.each([false, true])(
	"keeps the practice of the time in which a room was deleted from that room only (paused meanwhile: %s)",
	async (isPaused) => {
		const lea = await Caller.guest(server, "Lea");
		const [deleted, other] = [await host.room(lea), await bob.room(lea)];
		for (const { path } of [deleted, other]) await lea.ok("PUT", `${path}/practice`);
		const sensorId = `belt-${isPaused}`;
		await lea.feed(sensorId);
		const sessionIds: string[] = [];
		async function practise(heartrate: number): Promise<void> {
			const { id, room_id } = await start(lea);
			await lea.ok("POST", `/api/rooms/${room_id}/sensors/${sensorId}`);
			await lea.feed(sensorId, { heartrate });
			await lea.ok("PATCH", `/api/rooms/${room_id}/sessions/${id}`, { ended: true });
			sessionIds.push(id);
		}
		const pause = (paused: boolean) => lea.ok("PATCH", `/api/me/rooms/${deleted.id}/sensors`, { paused });
		await practise(101);
		await host.ok("DELETE", deleted.path);
		await practise(102);
		if (isPaused) await pause(true);
		await host.ok("POST", `${deleted.path}/restore`);
		if (isPaused) await pause(false);
		await practise(103);

		const readBy = async (reader: Caller) =>
			(await reader.ok("GET", `/api/export?sensors=${sensorId}`)).match(/(?<=,)10\d$/gm);
		expect(await readBy(host)).toEqual(["101", "103"]);
		expect(await readBy(bob)).toEqual(["101", "102", "103"]);
		const statuses = await Promise.all(sessionIds.map((id) => host.status(`/api/sessions/${id}`)));
		expect(statuses).toEqual([200, 404, 200]);
	},
);

it("remembers the last resonance rate that a report has named", async () => {
	expect(await gil.ok("GET", "/api/me/resonance")).toEqual({ rate: null });
	const ratio = { inhale: 5, hold: 0, exhale: 5 };
	const phases = RESONANCE_RATES.map((rate) => ({
		name: String(rate),
		duration_s: 120,
		paced: true,
		rhythm: { rate, ratio },
		pacer_rate: { min: rate, max: rate },
	}));
	// The later test has no peak.
	for (const [days, amplitudes] of [
		[4, [50, 70, 110, 70, 50]],
		[3, [60, 60, 60, 60, 60]],
	] as const) {
		const { id, room_id } = await start(gil);
		await upload("at-home", resonatingPerson(START - days * DAY_MS, amplitudes), room_id);
		await backdate(server.dataDir, id, START - days * DAY_MS, ["at-home"], phases);
	}
	expect(await gil.ok("GET", "/api/me/resonance")).toEqual({ rate: 5.5, ratio });
});

it("moves a guest's practice to an account, together with the choice to share it", async () => {
	await gil.ok("PUT", `${room.path}/practice`);
	const before = (await progress(gil)).sessions.map(({ id }) => id);
	const user = await Caller.user(server, "Gil");
	const cookie = `sensocto_guest=${gil.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: server.url };
	expect((await fetch(`${server.url}/api/me/merge-guest`, { method: "POST", headers })).status).toBe(200);
	gil = user;
	expect((await progress(user)).sessions.map(({ id }) => id)).toEqual(before);
	expect(await namesFor(host)).toContain("Practice");
	expect(JSON.stringify(await user.ok("GET", "/api/me/export"))).toContain(practice.id);
});
