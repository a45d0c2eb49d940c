import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { HostedPerson, ProgressSummary } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { finishedPractice, pacedBeats } from "../harness/finished-practice.ts";
import { backdate, steadyPerson } from "../harness/past-session.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const NOW = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
const PHASES = [
	{ name: "Baseline", duration_s: 120 },
	{ name: "Paced", duration_s: 360, paced: true, pacer_rate: { min: 6, max: 6 } },
	{ name: "Rest", duration_s: 120 },
];
/** The days since each meeting, and the breathing rate of each person who was measured in it. */
const MEETINGS: [daysAgo: number, rates: Record<string, number>][] = [
	[16, { Absent: 6, Cohost: 6, Fast: 12, Paused: 6, Steady: 6 }],
	[2, { Fast: 12, Steady: 6 }],
];

let server: TestServer;
let host: Caller;
let room: { id: string; code: string; path: string };
const people: Record<string, Caller> = {};

const summaries = async (reader: Caller, query = ""): Promise<ProgressSummary[]> =>
	(
		await reader.ok(
			"GET",
			`/api/progress/summaries?people=${Object.values(people).map(({ id }) => id)}${query}`,
		)
	).summaries;
const readersOf = async (name: string): Promise<string[]> =>
	(await people[name]!.ok("GET", "/api/me/data")).reads.map(({ reader }: { reader: string }) => reader);

async function followUps() {
	const list: HostedPerson[] = (await host.ok("GET", "/api/me/people")).people;
	return Object.fromEntries(list.map(({ follow_up, name }) => [name, follow_up]));
}

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
	people.Cohost = await Caller.user(server, "Cohost");
	for (const name of ["Absent", "Fast", "Paused", "Steady"]) people[name] = await Caller.guest(server, name);
	room = await host.room(...Object.values(people));
	await host.ok("PUT", `${room.path}/members/${people.Cohost.id}`, { role: "admin" });
	await host.ok("PUT", `${room.path}/practice-plan`, { rhythm: null, minutes: 10, days_per_week: 5 });
	for (const [daysAgo, rates] of MEETINGS) {
		const start = NOW - daysAgo * DAY_MS;
		for (const [name, rate] of Object.entries(rates))
			await people[name]!.feed(name, steadyPerson(start, { rate }, "rr"));
		const { session } = await host.ok("POST", `${room.path}/sessions`, {
			name: "Evening",
			plan: [{ name: "Rest" }],
		});
		await backdate(server.dataDir, session.id, start, Object.keys(rates), PHASES);
	}
	for (const [name, person] of Object.entries(people)) {
		// Without a current sample, the old ones would look like a device clock that is behind.
		await person.feed(name, `time,battery\n${Date.now()},90`);
		await person.ok("POST", `${room.path}/sensors/${name}`, { history: "all" });
	}
	for (const name of ["Cohost", "Paused", "Steady"]) await people[name]!.ok("PUT", `${room.path}/practice`);
	// This person has practised, but has no sensor in the room.
	const alone = await Caller.guest(server, "Alone");
	await alone.ok("POST", "/api/rooms/join", { code: room.code });
	await alone.ok("PUT", `${room.path}/practice`);
	const practice = finishedPractice(alone.id, NOW - 16 * DAY_MS, 10_000, [pacedBeats(10_000)]);
	await alone.ok("PUT", `/api/practice/${uuidV7(Date.now())}`, practice);
	for (const person of [alone, people.Paused!])
		await person.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: true });
	await queryDatabase(
		server.dataDir,
		`update room_guests set joined_at = now() - interval '20 days';
		update room_memberships set joined_at = now() - interval '20 days';
		update practice_plans set set_at = now() - interval '10 days'`,
	);
	server = await server.restart();
	for (const caller of [host, ...Object.values(people)]) caller.server = server;
	people.New = await Caller.guest(server, "New");
	await people.New.ok("POST", "/api/rooms/join", { code: room.code });
	await people.New.ok("PUT", `${room.path}/practice`);
}, 180_000);
afterAll(() => server?.stop());

it("expects attendance and practice only of clients, and only as far as the host can see them", async () => {
	const nothing = { is_absent: false, days_due: null };
	expect(await followUps()).toEqual({
		Absent: { is_absent: true, days_due: null },
		Alone: nothing,
		Cohost: null,
		Fast: nothing,
		New: nothing,
		Paused: nothing,
		Steady: { is_absent: false, days_due: 5 },
	});
	await host.ok("PUT", `${room.path}/practice-plan`, { rhythm: null, minutes: 10, days_per_week: 6 });
	expect((await followUps()).Steady).toEqual(nothing);
	expect(await readersOf("Fast")).toEqual([]);
});

it("logs a read of only those people whose results it returns", async () => {
	expect(await summaries(host, "&only=concerns")).toMatchObject([
		{ id: people.Fast!.id, concerns: ["not_following"] },
	]);
	await expect.poll(() => readersOf("Fast")).toEqual(["Host"]);
	expect(await readersOf("Steady")).toEqual([]);
	await summaries(host);
	await expect.poll(() => readersOf("Steady")).toEqual(["Host"]);
});

it("gives each reader what the progress of each person gives them", async () => {
	for (const reader of [host, people.Steady!, await Caller.user(server, "Stranger")])
		for (const { id, sessions, trends } of await summaries(reader)) {
			const progress = await reader.ok("GET", `/api/progress?person=${id}&trends=wait`);
			expect({ sessions, trends }).toEqual({
				sessions: progress.sessions,
				trends: progress.trends.slice(0, 1),
			});
		}
	const visible = (await summaries(people.Steady!)).filter(({ sessions }) => sessions.length > 0);
	expect(visible.map(({ id }) => id)).toEqual([people.Steady!.id]);
	expect(await summaries(people.Steady!, "&only=concerns")).toEqual([]);
	expect(await host.status(`/api/progress/summaries?people=${[...Array(51).keys()]}`)).toBe(422);
});

it("names the people whose trends are pending, and reads on behind the sessions of a busy person", async () => {
	const busy = people.New!;
	const upload = (index: number) =>
		busy.ok("PUT", `/api/practice/${uuidV7(Date.now())}`, {
			...finishedPractice(busy.id, NOW - index * HOUR_MS, 10_000),
			feeling: { after: 2 },
		});
	for (let index = 1; index <= 13; index++) await upload(index);
	const path = `/api/progress/summaries?only=concerns&people=${busy.id},${people.Fast!.id}`;
	// More sessions than the shared query reads, of which many start at the same time.
	await queryDatabase(
		server.dataDir,
		`insert into recordings (id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
		select gen_random_uuid(), room_id, name, from_at, to_at, sensors, phases, clock_offsets
		from recordings, generate_series(1, 12) where owner_id is null and from_at > now() - interval '1 day'`,
	);
	expect((await host.ok("GET", path)).pending).toEqual([busy.id]);
	expect(await host.ok("GET", `${path}&trends=wait`)).toMatchObject({
		pending: [],
		summaries: [{ bad_feelings: 169, concerns: ["feeling_bad"] }, { concerns: ["not_following"] }],
	});
});
