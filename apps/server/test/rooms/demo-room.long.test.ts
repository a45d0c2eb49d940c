import { DEMO_ROOM_ID } from "@sensocto/protocol";
import type {
	GuidedSession,
	HostedPerson,
	Progress,
	ProgressSummary,
	Report,
} from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it, vi } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const ROOM = `/api/rooms/${DEMO_ROOM_ID}`;
const WITHIN = { timeout: 90_000, interval: 500 };

let server: TestServer;

const call = (method: string, path: string, body?: object) => new Caller(server, "").ok(method, path, body);
const sessions = async (): Promise<GuidedSession[]> => (await call("GET", `${ROOM}/sessions`)).sessions;
const reportOf = async (id: string): Promise<Report> =>
	(await call("GET", `/api/reports/${id}?only=people`)).report;
const isRunning = async (): Promise<boolean> =>
	(await call("GET", "/api/simulator")).scenarios.find(({ name }: { name: string }) => name === "demo-room")
		.running;

beforeAll(async () => {
	server = await TestServer.launch({ SIMULATOR_ENABLED: "true", DEMO_ROOM: "true" });
	await vi.waitFor(async () => expect(await sessions()).toHaveLength(6), WITHIN);
}, 180_000);
afterAll(() => server?.stop());

it("has earlier sessions whose reports are computed from simulated samples", async () => {
	const [last, , , test] = await sessions();
	const { people } = await reportOf(last!.id);
	expect(people.map(({ is_simulated }) => is_simulated)).toEqual(Array(5).fill(true));
	const [baseline, paced] = people[2]!.phases;
	expect(baseline!.breathing_rate.value).toBeGreaterThan(8);
	expect(paced!.breathing_rate.value).toBeCloseTo(6, 0);
	expect(paced!.coherence.value).toBeGreaterThan(75);
	// The values are rounded, so two people can have the same one.
	expect(new Set(people.map((each) => each.paced!.coherence.value)).size).toBeGreaterThan(2);
	expect((await reportOf(test!.id)).people.filter(({ resonance }) => resonance!.rate).length).toBeGreaterThan(
		1,
	);
	const progress: Progress = await call("GET", `/api/progress?limit=30&person=${people[2]!.id}`);
	const meetings = progress.sessions.filter(({ is_practice }) => !is_practice);
	const coherence = meetings.map(({ results }) => results.coherence.value!);
	expect(coherence).toHaveLength(6);
	expect(coherence[0]).toBeGreaterThan(coherence[5]!);
});

async function expectStory(): Promise<void> {
	const people: HostedPerson[] = (await call("GET", "/api/me/people")).people;
	const days = people.map(({ recent_sessions }) => recent_sessions.filter((each) => each.is_practice).length);
	expect(days).toEqual([4, 4, 4, 1, 4, 0]);
	const due = {
		is_simulated: true,
		plan: { days_per_week: 4 },
		follow_up: { is_absent: false, days_due: 4 },
	};
	expect(people).toMatchObject([...Array(5).fill(due), { follow_up: { is_absent: true } }]);
	const path = `/api/progress/summaries?trends=wait&people=${people.map(({ id }) => id)}`;
	const summaries: ProgressSummary[] = (await call("GET", path)).summaries;
	expect(summaries.map(({ trends }) => trends![0]?.measures.coherence.verdict)).toContain("higher");
	expect(summaries[1]).toMatchObject({ concerns: ["feeling_bad"] });
}

it("has a plan, and people who are improving, unwell, behind and absent", expectStory);

it("has people who follow the room's pacer", { timeout: 120_000 }, async () => {
	// Far faster than anyone's own rate, so that a short phase is enough.
	const rhythm = { rate: 24, ratio: { inhale: 1, hold: 0, exhale: 1 } };
	const plan = [{ name: "Fast", duration_s: 42, paced: true, rhythm }];
	const { session } = await call("POST", `${ROOM}/sessions`, { name: "Live", plan });
	await expect.poll(async () => (await sessions())[0]!.to, WITHIN).not.toBeNull();
	expect((await reportOf(session.id)).people[2]!.paced!.breathing_rate.value).toBeGreaterThan(21);
});

it("starts a new course if the last one was long ago", { timeout: 180_000 }, async () => {
	const ids = (await sessions()).map(({ id }) => id);
	await queryDatabase(
		server.dataDir,
		`update demo_course set started_at = started_at - interval '200 days', practised_until = practised_until - interval '200 days';
		delete from recordings where owner_id is null;
		update recordings set from_at = from_at - interval '200 days', to_at = to_at - interval '200 days';
		update rooms set created_at = created_at - interval '200 days'`,
	);
	server = await server.restart();
	await vi.waitFor(async () => expect(await sessions()).toHaveLength(ids.length + 6), WITHIN);
	await expectStory();
});

it("does not bring back a deleted session, or the room after it was purged", {
	timeout: 180_000,
}, async () => {
	const [deleted, ...others] = await sessions();
	await call("DELETE", `${ROOM}/sessions/${deleted!.id}`);
	server = await server.restart();
	await expect.poll(isRunning, WITHIN).toBe(true);
	expect(await sessions()).toHaveLength(others.length);

	await call("DELETE", ROOM);
	await expect.poll(isRunning, WITHIN).toBe(false);
	await queryDatabase(server.dataDir, `delete from rooms where id = '${DEMO_ROOM_ID}'`);
	server = await server.restart();
	await call("POST", "/api/rooms", { name: "Mine" });
	expect((await call("GET", "/api/rooms")).rooms).toMatchObject([{ name: "Mine" }]);
	expect(await isRunning()).toBe(false);
});
