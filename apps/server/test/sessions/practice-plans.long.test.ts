import { rmSync } from "node:fs";
import path from "node:path";
import type { HostedPerson, Progress, StoredPlan } from "@sensocto/protocol/schemas";
import { CLI_PROGRAM, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { backdate, breathingPerson } from "../harness/past-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const DAY_MS = 86_400_000;
const BOX = { rate: 3.75, ratio: { inhale: 4, hold: 4, exhale: 4, hold_out: 4 } };
const OWN = "/api/me";

let server: TestServer;
let [host, other] = [] as Caller[] as [Caller, Caller];

/** The minutes identify a plan. */
const plan = (minutes: number) => ({ rhythm: BOX, minutes, days_per_week: 5 });
const set = (by: Caller, target: string, minutes: number) =>
	by.ok("PUT", `${target}/practice-plan`, plan(minutes));
const applying = async (caller: Caller) => (await caller.ok("GET", "/api/me/practice-plan")).plan?.minutes;
const listed = async (caller: Caller, room: { path: string }) =>
	(await caller.ok("GET", `${room.path}/practice-plans`)).plans.map(({ minutes }: StoredPlan) => minutes);
const rowOf = async (by: Caller, person: Caller): Promise<HostedPerson> =>
	(await by.ok("GET", "/api/me/people")).people.find(({ id }: HostedPerson) => id === person.id);
const storedFor = (id: string) =>
	queryDatabase(
		server.dataDir,
		`select from practice_plans where '${id}' in (user_id::text, guest_id, room_id::text)`,
	);

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
	other = await Caller.user(server, "Other host");
});
afterAll(() => server?.stop());

it("applies the plan that was set last, and a personal plan before the room's", async () => {
	const gil = await Caller.guest(server);
	const [first, second] = [await host.room(gil), await other.room(gil)];
	expect(await gil.ok("GET", "/api/me/practice-plan")).toEqual({ plan: null, host_plans: [] });
	await set(host, first.path, 10);
	expect((await gil.ok("GET", "/api/me/practice-plan")).plan).toEqual({
		...plan(10),
		room_id: first.id,
		person_id: null,
		set_at: expect.any(String),
	});
	expect(await applying(host)).toBeUndefined();
	await set(gil, OWN, 11);
	await set(host, first.path, 10);
	expect(await applying(gil), "an unchanged plan is not new").toBe(11);
	await set(other, second.path, 12);
	expect(await applying(gil)).toBe(12);
	await set(host, `${first.path}/members/${gil.id}`, 13);
	await set(host, first.path, 14);
	expect(await applying(gil)).toBe(13);
	await set(gil, OWN, 11);
	expect(await applying(gil)).toBe(11);
	const { host_plans, plan: applies } = await gil.ok("DELETE", "/api/me/practice-plan");
	expect([applies, ...host_plans].map(({ minutes }) => minutes)).toEqual([13, 13, 12]);
	await host.ok("DELETE", `${first.path}/members/${gil.id}/practice-plan`);
	expect(await applying(gil)).toBe(14);
	await host.ok("DELETE", `${first.path}/practice-plan`);
	expect(await applying(gil)).toBe(12);
});

it("dates a change that arrives late, so that it replaces no newer plan", async () => {
	const gil = await Caller.guest(server);
	const room = await host.room(gil);
	const late = (ageMs: number, minutes?: number) =>
		gil.send(
			minutes ? "PUT" : "DELETE",
			`${OWN}/practice-plan?age_ms=${ageMs}`,
			minutes ? plan(minutes) : undefined,
		);
	await late(2 * DAY_MS, 3);
	expect(await applying(gil)).toBe(3);
	await set(host, room.path, 10);
	await late(DAY_MS, 4);
	expect(await applying(gil), "the host's plan is newer").toBe(10);
	await set(gil, OWN, 5);
	for (const minutes of [6, undefined]) await late(DAY_MS / 2, minutes);
	expect(await applying(gil), "another device's change is newer").toBe(5);
	await late(0);
	await late(DAY_MS / 2, 7);
	await host.ok("DELETE", `${room.path}/practice-plan`);
	expect(await applying(gil), "the deletion is newer").toBeUndefined();
	for (const ageMs of [-1, 1e30]) expect((await late(ageMs, 8)).status).toBe(422);
});

it("shows a personal plan only to its person and the hosts, and an own plan to no one else", async () => {
	const [ann, bob, admin] = [
		await Caller.user(server),
		await Caller.guest(server),
		await Caller.user(server),
	];
	const operator = await Caller.operator(server);
	await operator.ok("PATCH", `/api/admin/resources/users/${admin.id}`, { role: "admin" });
	const [room, elsewhere] = [await host.room(ann, bob), await other.room(ann)];
	await set(host, room.path, 10);
	await set(host, `${room.path}/members/${ann.id}`, 37);
	expect(await Promise.all([host, ann, bob, admin].map((each) => listed(each, room)))).toEqual([
		[37, 10],
		[37, 10],
		[10],
		[],
	]);
	const before = await rowOf(host, ann);
	expect(before.plan).toMatchObject({ minutes: 37, person_id: ann.id });
	await set(other, elsewhere.path, 20);
	await set(ann, OWN, 21);
	expect(await rowOf(host, ann)).toEqual(before);
	for (const caller of [bob, admin])
		expect((await caller.send("PUT", `${room.path}/practice-plan`, plan(5))).status).toBe(403);
	const logged = () =>
		queryDatabase(server.dataDir, "select changes from audit_log where action like '%plan'");
	await expect.poll(logged).toContainEqual({ changes: {} });
	expect(JSON.stringify(await logged())).not.toContain("minutes");
});

it("refuses a plan beyond the limits, for a stranger, or for a room without members", async () => {
	const room = await host.room();
	const put = async (target: string, body: object) => {
		const { body: answer, status } = await host.send("PUT", `${target}/practice-plan`, body);
		return `${status} ${JSON.stringify(answer)}`;
	};
	expect(await put(OWN, plan(61))).toMatch(/^422 .*minutes/);
	expect(await put(OWN, { ...plan(5), days_per_week: 8 })).toMatch(/^422 .*days_per_week/);
	expect(await put(room.path, { ...plan(5), rhythm: { ...BOX, rate: 31 } })).toMatch(/^422 .*rate/);
	const slow = (rate: number) => ({
		...plan(5),
		rhythm: { rate, ratio: { inhale: 3, hold: 0, exhale: 20 } },
	});
	expect(await put(OWN, slow(2))).toMatch(/^422 .*at most 20 s/);
	expect(await put(OWN, slow(60 / 23))).toMatch(/^200/);
	for (const person of [other.id, "guest_unknown", "sensor:unknown", "no-uuid"])
		expect(await put(`${room.path}/members/${person}`, plan(5))).toMatch(/^404 .*not_in_room/);
	const { session } = await host.ok("POST", "/api/practice", { name: "Practice", plan: [{ name: "Rest" }] });
	expect(await put(`/api/rooms/${session.room_id}`, plan(5))).toMatch(/^403/);
});

it.each(["user", "guest"] as const)("ends a personal plan when a %s leaves or is removed", async (kind) => {
	const person = await Caller[kind](server);
	const room = await host.room(person);
	const member = `${room.path}/members/${person.id}`;
	await set(person, OWN, 5);
	await set(host, member, 6);
	await host.ok("PUT", member, { role: "viewer" });
	expect(await applying(person)).toBe(6);
	await person.ok("POST", `${room.path}/leave`);
	await person.ok("POST", "/api/rooms/join", { code: room.code });
	expect(await applying(person)).toBe(5);
	await set(host, member, 7);
	await host.ok("DELETE", member);
	expect(await storedFor(room.id)).toEqual([]);
	expect(await applying(person)).toBe(5);
});

it("gives a simulated person a personal plan, but no real sensor", async () => {
	const room = await host.room();
	for (const provenance of ["simulated", "real"]) {
		await host.feed(provenance, { heartrate: 70 }, `?provenance=${provenance}`);
		await host.ok("POST", `${room.path}/sensors/${provenance}`);
	}
	await set(host, `${room.path}/members/sensor:simulated`, 9);
	expect((await host.ok("GET", `${room.path}/practice-plans`)).plans).toMatchObject([
		{ person_id: "sensor:simulated", minutes: 9 },
	]);
	expect((await host.send("PUT", `${room.path}/members/sensor:real/practice-plan`, plan(9))).status).toBe(
		404,
	);
	await host.ok("DELETE", `${room.path}/sensors/simulated`);
	expect(await listed(host, room)).toEqual([]);
});

it("suspends the plans of a deleted room until it is restored", async () => {
	const gil = await Caller.guest(server);
	const room = await host.room(gil);
	await set(host, `${room.path}/members/${gil.id}`, 8);
	await host.ok("DELETE", room.path);
	expect(await applying(gil)).toBeUndefined();
	await host.ok("POST", `${room.path}/restore`);
	expect(await applying(gil)).toBe(8);
});

it("moves a guest's plans to an account, exports them, and erases them with the person", async () => {
	const [gil, user] = [await Caller.guest(server), await Caller.user(server)];
	const room = await host.room(gil);
	await set(user, OWN, 1);
	await set(host, room.path, 2);
	await set(host, `${room.path}/members/${gil.id}`, 3);
	await set(gil, OWN, 4);
	const cookie = `sensocto_guest=${gil.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: server.url };
	expect((await fetch(`${server.url}/api/me/merge-guest`, { method: "POST", headers })).status).toBe(200);
	expect(await applying(user)).toBe(4);
	expect(await storedFor(gil.id)).toEqual([]);
	expect((await user.ok("GET", "/api/me/export")).practice_plans).toMatchObject([
		{ ...plan(4), room_id: null, person_id: user.id },
		{ ...plan(3), room_id: room.id, person_id: user.id },
		{ ...plan(2), room_id: room.id, person_id: null },
	]);
	await user.ok("DELETE", "/api/me");
	expect(await storedFor(user.id)).toEqual([]);
	expect(await listed(host, room)).toEqual([2]);
});

it("lists resting readings apart from paced sessions, and counts a person's week as People does", async () => {
	const lea = await Caller.guest(server, "Lea");
	const room = await host.room(lea);
	await lea.ok("PUT", `${room.path}/practice`);
	const ids: string[] = [];
	for (const [daysAgo, paced] of [
		[8, false],
		[2, true],
		[1, false],
	] as const) {
		const start = Math.floor(Date.now() / 1_000) * 1_000 - daysAgo * DAY_MS;
		const phases = [{ name: "Phase", duration_s: 110, paced }];
		const { session } = await lea.ok("POST", "/api/practice", { name: "Practice", plan: phases });
		await lea.feed("strap", breathingPerson(start, 12, ["rr"]));
		await lea.feed("strap", `time,battery\n${Date.now()},90`);
		await lea.ok("POST", `/api/rooms/${session.room_id}/sensors/strap`, { history: "all" });
		await backdate(server.dataDir, session.id, start, ["strap"]);
		ids.unshift(session.id);
	}
	const progress = (query: string, by = lea): Promise<Progress> =>
		by.ok("GET", `/api/progress?person=${lea.id}${query}`);
	expect((await progress("")).sessions.map(({ id }) => id)).toEqual([ids[1]]);
	const { sessions, trends } = await progress("&kind=resting&trends=wait");
	expect(sessions.map(({ id }) => id)).toEqual([ids[0], ids[2]]);
	const { pacing, results } = sessions[0]!;
	expect(pacing).toMatchObject({ is_resting: true, pacer_rate: null, duration_s: 110, source: "heart" });
	expect(pacing.measured_percent).toBeGreaterThan(95);
	expect(results.heart_rate.value).toBeCloseTo(70, 0);
	expect(trends).toMatchObject([{ conditions: { is_resting: true }, measures: { rmssd: { weeks: 2 } } }]);
	const [person] = (await lea.ok("GET", `/api/reports/${ids[0]}`)).report.people;
	expect(person.resting).toEqual({ pacing, results });
	expect(results.rmssd.value).toBeCloseTo(person.phases[0].rmssd.value, 1);
	expect(person).not.toHaveProperty("paced");

	const { recent_sessions } = await lea.ok("GET", "/api/me/recent-sessions");
	expect(recent_sessions).toHaveLength(2);
	expect((await rowOf(host, lea)).recent_sessions).toEqual(recent_sessions);
	expect((await progress("&kind=resting", host)).sessions).toEqual(sessions);
	await lea.ok("DELETE", `${room.path}/practice`);
	expect((await progress("&kind=resting", host)).sessions).toEqual([]);
});

it("restores all plans from a backup", { timeout: 180_000 }, async () => {
	const folder = temporaryDirectory();
	const [file, DATA_DIR] = [path.join(folder, "backup"), path.join(folder, "restored")];
	await server.cli("backup", file);
	const restore = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", file], {
		env: { DATA_DIR },
	});
	expect((await restore.exited).code, restore.output).toBe(0);
	const restored = await TestServer.launch({ ...AUTH_REQUIRED, DATA_DIR });
	try {
		const rowsOf = ({ dataDir }: TestServer) =>
			queryDatabase(dataDir, "select * from practice_plans order by id");
		expect((await rowsOf(server)).length).toBeGreaterThan(5);
		expect(await rowsOf(restored)).toEqual(await rowsOf(server));
	} finally {
		await restored.stop();
		rmSync(folder, { recursive: true });
	}
});

it("keeps the goal of each time, and shows a host none of the person's own", async () => {
	const gil = await Caller.guest(server);
	const room = await host.room(gil);
	const personal = `${room.path}/members/${gil.id}`;
	const setDays = (by: Caller, target: string, days_per_week: number) =>
		by.ok("PUT", `${target}/practice-plan`, { ...plan(10), days_per_week });
	const daysOf = ({ goals }: HostedPerson) => goals?.map(({ days_per_week }) => days_per_week);
	await setDays(host, room.path, 3);
	await setDays(host, room.path, 5);
	await setDays(gil, "/api/me", 1);
	await setDays(host, personal, 7);
	await gil.ok("DELETE", "/api/me/practice-plan");
	await host.ok("DELETE", `${personal}/practice-plan`);
	await host.ok("DELETE", `${room.path}/practice-plan`);
	expect(daysOf(await rowOf(host, gil))).toEqual([3, 5, 7, 5, null]);
	expect(daysOf(await gil.ok("GET", "/api/me/practice-plan"))).toEqual([3, 5, 1, 7, 5, null]);
});
