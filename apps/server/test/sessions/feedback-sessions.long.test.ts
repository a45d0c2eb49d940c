import { DAY_MS, FEEDBACK_PRESETS, type Feedback, MINUTE_MS } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { finishedPractice, steadyFeedback } from "../harness/finished-practice.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 20_000, interval: 100 };
const { alpha, muscle } = FEEDBACK_PRESETS;
const PLAN = { rhythm: null, minutes: 10, days_per_week: 5 };

let server: TestServer;
let host: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
});
afterAll(() => server?.stop());

/** Joins a room's channel, and returns a function that returns the session as the caller last received it. */
async function watch(caller: Caller, roomId: string): Promise<() => RunningSession | null | undefined> {
	const socket = await caller.socket();
	await push(socket, `room:${roomId}`, "phx_join", { live: true });
	return () =>
		(
			socket.received.all.findLast(({ event }) => event === "session")?.payload as
				| { session: RunningSession | null }
				| undefined
		)?.session;
}

async function practise(person: Caller, daysAgo: number, feedback: Feedback, values = {}): Promise<string> {
	const id = uuidV7(Date.now());
	const lengthMs = 2 * MINUTE_MS;
	const body = finishedPractice(
		person.id,
		Date.now() - daysAgo * DAY_MS,
		lengthMs,
		steadyFeedback(lengthMs, values),
	);
	await person.ok("PUT", `/api/practice/${id}`, {
		...body,
		plan: [{ name: "Train", duration_s: 120, feedback }],
	});
	return id;
}

it("sends a moved target to its person alone, and forgets it at the end", async () => {
	const [ann, gil, stranger] = [
		await Caller.guest(server),
		await Caller.guest(server),
		await Caller.guest(server),
	];
	const room = await host.room(ann, gil);
	const [ofAnn, ofGil] = [await watch(ann, room.id), await watch(gil, room.id)];
	const plan = [{ name: "Rest" }, { name: "Train", feedback: alpha }];
	const { session } = await host.ok("POST", `${room.path}/sessions`, { name: "Alpha", plan });
	const path = `${room.path}/sessions/${session.id}`;
	const move = async (by: Caller, person: Caller, body: object) =>
		(await by.send("PUT", `${path}/targets/${person.id}`, body)).status;

	expect(await move(host, ann, { current: 0, target: 8 })).toBe(422);
	await host.ok("POST", `${path}/next`, { current: 0 });
	expect(await move(host, ann, { current: 0, target: 8 })).toBe(409);
	expect(await move(host, ann, { current: 1, target: "8" })).toBe(422);
	expect(await move(host, stranger, { current: 1, target: 8 })).toBe(404);
	expect(await move(gil, ann, { current: 1, target: 8 })).toBe(403);
	for (const target of [8, 9.125]) expect(await move(host, ann, { current: 1, target })).toBe(200);
	await expect.poll(() => ofAnn()?.target, WITHIN).toEqual({ phase: 1, value: 9.125, number: 2 });
	expect(ofAnn()!.phases[1]!.feedback).toEqual(alpha);

	await host.ok("PATCH", path, { name: "Renamed" });
	await expect.poll(() => ofGil()?.name, WITHIN).toBe("Renamed");
	expect(JSON.stringify([ofGil(), await gil.ok("GET", `/api/sessions/${session.id}`)])).not.toContain(
		"9.125",
	);

	await host.ok("PATCH", path, { ended: true });
	expect(await move(host, ann, { current: 1, target: 8 })).toBe(409);
	expect(await queryDatabase(server.dataDir, "select id from recordings where targets <> '{}'")).toEqual([]);
});

it("refuses an invalid expression wherever a feedback is stored", async () => {
	const room = await host.room();
	const feedback = { ...alpha, expression: "mean(x, 2)" };
	const plan = [{ name: "Train", duration_s: 1, feedback }];
	const { session } = await host.ok("POST", `${room.path}/sessions`, {
		name: "Free",
		plan: [{ name: "Rest" }],
	});
	const requests: [string, string, object][] = [
		["POST", `${room.path}/sessions`, { name: "Alpha", plan }],
		["POST", `${room.path}/sessions/${session.id}/next`, { current: 0, phase: plan[0] }],
		["POST", "/api/practice", { name: "Alpha", plan }],
		[
			"PUT",
			`/api/practice/${uuidV7(Date.now())}`,
			{ ...finishedPractice(host.id, Date.now() - 5_000, 1_000), plan },
		],
		["PUT", `${room.path}/practice-plan`, { ...PLAN, feedback }],
		["PUT", "/api/me/practice-plan", { ...PLAN, feedback }],
	];
	for (const [method, path, body] of requests)
		expect(JSON.stringify((await host.send(method, path, body)).body), path).toContain("invalid_expression");
});

it("offers the phone's measurements only if the room uses them", async () => {
	const room = await host.room();
	const usesPhones = async () => (await host.ok("GET", `/api/rooms/by-code/${room.code}`)).room.uses_phones;
	expect(await usesPhones()).toBe(true);
	await host.feed("amplifier", { eeg: 12 });
	await host.ok("POST", `${room.path}/sensors/amplifier`);
	await expect.poll(usesPhones, WITHIN).toBe(false);
	const plan = [{ name: "Train", feedback: FEEDBACK_PRESETS.pulse }];
	await host.ok("POST", `${room.path}/sessions`, { name: "Pulse", plan });
	await expect.poll(usesPhones, WITHIN).toBe(true);
});

it("reports practice by a plan, and compares only the same feedback on the same channel", async () => {
	const ann = await Caller.guest(server);
	const room = await host.room(ann);
	await host.ok("PUT", `${room.path}/practice-plan`, { ...PLAN, feedback: alpha });
	const { feedback } = (await ann.ok("GET", "/api/me/practice-plan")).plan;
	expect(feedback).toEqual(alpha);

	const first = await practise(ann, 30, feedback);
	// A later target leaves the first result as it was.
	for (const daysAgo of [23, 16, 9])
		await practise(ann, daysAgo, { ...feedback, target: 9 }, { target: 9, onTarget: 10 });
	await practise(ann, 3, feedback, { channel: "Cz µV" });
	await practise(ann, 2, muscle);

	const [person] = (await ann.ok("GET", `/api/reports/${first}`)).report.people;
	const results = {
		feedback_mean: { value: 8 },
		feedback_baseline: { value: 5 },
		feedback_on_target: { value: 70 },
	};
	expect(person.phases).toMatchObject([{ ...results, feedback_target: { value: 6 } }]);
	expect(person.feedback.pacing).toMatchObject({
		feedback: { channel: "O1", unit: "µV" },
		measured_percent: 100,
	});
	expect(person.resting).toBeUndefined();
	expect((await ann.send("GET", `/api/reports/${first}/csv`)).body).toMatch(
		/feedback_on_target,70,%.*,O1,µV/,
	);

	const { sessions, trends } = await ann.ok("GET", "/api/progress?kind=feedback&trends=wait");
	expect(sessions).toHaveLength(6);
	expect(sessions.at(-1)).toMatchObject({ id: first, results });
	expect(trends).toHaveLength(3);
	expect(trends[0].measures.feedback_mean).toMatchObject({ verdict: "no_clear_change", weeks: 4, recent: 8 });
	for (const kind of ["paced", "resting"])
		expect((await ann.ok("GET", `/api/progress?kind=${kind}`)).sessions).toEqual([]);

	const summary = async () => (await host.ok("GET", `/api/progress/summaries?people=${ann.id}`)).summaries[0];
	expect((await summary()).sessions).toEqual([]);
	await ann.ok("PUT", `${room.path}/practice`);
	expect((await summary()).trends[0].conditions.feedback).toMatchObject({ expression: alpha.expression });
});
