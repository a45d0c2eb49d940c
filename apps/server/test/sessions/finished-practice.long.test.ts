import { DAY_MS, HOUR_MS, MINUTE_MS, PRACTICE_LIMITS, packSignal, roomSensorId } from "@sensocto/protocol";
import type { FinishedPractice } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, expect, it } from "vitest";
import type { StoredPractice } from "../../../web/src/features/outbox/stored-practice.ts";
import { deviceResults } from "../../../web/src/features/practice/device-results.ts";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { denseSignal, finishedPractice, pacedBeats } from "../harness/finished-practice.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

const LENGTH_MS = 5 * MINUTE_MS;
const BEATS = pacedBeats(LENGTH_MS);

let server: TestServer;
let host: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Host");
});
afterAll(() => server?.stop());

const practiceOf = (person: Caller, hoursAgo = 1): FinishedPractice =>
	finishedPractice(person.id, Date.now() - hoursAgo * HOUR_MS, LENGTH_MS, [BEATS]);

async function send(person: Caller, body = practiceOf(person), id = uuidV7(Date.now())): Promise<string> {
	await person.ok("PUT", `/api/practice/${id}`, body);
	return id;
}

const resultsOf = async (reader: Caller, id: string) =>
	(await reader.ok("GET", `/api/reports/${id}`)).report.people[0];
const sessionOf = async (reader: Caller, id: string) =>
	(await reader.ok("GET", `/api/sessions/${id}`)).session;

async function sharingGuest() {
	const guest = await Caller.guest(server);
	const room = await host.room(guest);
	await guest.ok("PUT", `${room.path}/practice`);
	return { guest, room };
}

it("reports what the device has computed, without the pauses", async () => {
	const { guest } = await sharingGuest();
	const body = practiceOf(guest);
	body.plan[0]!.paused = [{ from: 100_000, to: 130_000 }];
	const id = await send(guest, body);
	const { paced, pacing } = await resultsOf(host, id);
	expect(pacing).toMatchObject({ duration_s: 270, pacer_rate: { min: 6, max: 6 } });
	expect(paced.coherence.value).toBeGreaterThan(60);

	let timeMs = 0;
	const chunk = {
		signal: BEATS,
		times: BEATS.steps_ms.map((step) => (timeMs += step)),
		values: [...BEATS.values],
	};
	const stored = {
		id,
		name: "Practice",
		lengthMs: LENGTH_MS,
		phases: body.plan,
	} as unknown as StoredPractice;
	expect(await deviceResults(stored, [chunk])).toEqual({ results: paced, isPulse: false });
	expect((await guest.ok("GET", "/api/progress")).sessions).toMatchObject([{ id, results: paced }]);
});

it("adds the feeling afterwards to stored results, and keeps it out of the next practice", async () => {
	const { guest, room } = await sharingGuest();
	const body = { ...practiceOf(guest), feeling: { before: 2 } };
	const id = await send(guest, body);
	expect((await resultsOf(host, id)).feeling).toEqual({ before: 2 });
	for (const after of [5, 4]) await send(guest, { ...body, signals: [], feeling: { before: 1, after } }, id);
	expect(await resultsOf(host, id)).toMatchObject({ feeling: { before: 2, after: 4 }, beat_source: "rr" });
	const next = await send(
		guest,
		finishedPractice(guest.id, Date.parse(body.from) + LENGTH_MS, LENGTH_MS, [BEATS]),
	);
	expect((await resultsOf(guest, next)).feeling).toBeUndefined();

	const exported = `/api/export?sensors=${(await sessionOf(guest, id)).participants[0].sensors[0]}&from=0`;
	expect(await host.ok("GET", exported)).toContain("feeling_after");
	await guest.ok("DELETE", `${room.path}/practice`);
	expect(await host.status(exported)).toBe(404);
});

it("gives an announced session its true times, and keeps the sensors that it has recorded", async () => {
	const person = await Caller.user(server);
	const id = uuidV7(Date.now());
	const body = practiceOf(person);
	const announce = (each: string) =>
		person.send("POST", "/api/practice", { id: each, name: body.name, plan: body.plan });
	const { room_id } = (await announce(id)).body.session;
	await person.feed("strap", { rr: 900 });
	await person.ok("POST", `/api/rooms/${room_id}/sensors/strap`);
	await expect.poll(async () => (await sessionOf(person, id)).participants).toHaveLength(1);
	expect((await announce(uuidV7(Date.now() - MINUTE_MS))).status).toBe(409);
	expect((await announce(id)).body.session.to).toBeNull();

	await send(person, body, id);
	const { session } = (await announce(id)).body;
	expect(session).toMatchObject({
		from: body.from,
		to: new Date(Date.parse(body.from) + LENGTH_MS).toISOString(),
	});
	expect(session.participants[0].sensors).toEqual([expect.stringMatching(/^phone-practice/), "strap"]);
	await person.ok("POST", "/api/practice", { name: "Next", plan: body.plan });
});

it.each([
	["replaces", [BEATS], [/^phone-practice/]],
	["without samples keeps", [], [/^phone-[0-9a-f]{12}/, /^phone-practice/]],
])("%s the sensor as which the device has streamed", async (_, signals, listed) => {
	const person = await Caller.user(server);
	const id = uuidV7(Date.now());
	const body = finishedPractice(person.id, Date.now() - LENGTH_MS, LENGTH_MS, signals);
	const { session } = await person.ok("POST", "/api/practice", { id, name: body.name, plan: body.plan });
	const streamedId = roomSensorId(body.device.id, session.room_id);
	await person.feed(streamedId, { rr: 900 });
	await person.ok("POST", `/api/rooms/${session.room_id}/sensors/${streamedId}`);
	await expect.poll(async () => (await sessionOf(person, id)).participants).toHaveLength(1);

	await send(person, body, id);
	expect((await sessionOf(person, id)).participants[0].sensors).toEqual(
		listed.map((each) => expect.stringMatching(each)),
	);
});

/** Streams and then uploads a practice, with one heart rate on each side of `meanwhile`. */
async function connectedPractice(person: Caller, meanwhile?: () => Promise<unknown>) {
	const from = Date.now();
	const id = uuidV7(from);
	const { session } = await person.ok("POST", "/api/practice", {
		id,
		name: "Practice",
		plan: [{ name: "Rest" }],
	});
	const streamedId = roomSensorId("phone", session.room_id);
	await person.feed(streamedId, { battery: 90 });
	await person.ok("POST", `/api/rooms/${session.room_id}/sensors/${streamedId}`);
	await person.feed(streamedId, { heartrate: 61 });
	await meanwhile?.();
	await person.feed(streamedId, { heartrate: 62 });
	const signal = {
		attribute_id: "heartrate",
		attribute_type: "heartrate",
		sampling_rate: 1,
		steps_ms: [1, 1],
		values: [61, 62],
	};
	await send(person, finishedPractice(person.id, from, Date.now() - from + 1, [signal]), id);
	const sensors: string[] = [(await sessionOf(person, id)).participants[0].sensors[0], streamedId];
	const countIn = async (reader: Caller, sensorId: string) =>
		String((await reader.send("GET", `/api/export?sensors=${sensorId}&from=0`)).body).match(/,6[12]$/gm)
			?.length ?? 0;
	const countsFor = (reader: Caller) => Promise.all(sensors.map((each) => countIn(reader, each)));
	return { countsFor, from, sensors, path: `/api/rooms/${session.room_id}/sessions/${id}` };
}

it("deletes and restores a practice in both of its phone's sensors", async () => {
	const { guest } = await sharingGuest();
	const { countsFor, from, sensors } = await connectedPractice(guest);
	const [uploaded, streamed] = sensors.map((id) => `/api/sensors/${id}`);
	const { removal } = await guest.ok("DELETE", `${uploaded}/samples?from=${from}&to=${Date.now()}`);
	expect(await countsFor(guest)).toEqual([0, 0]);
	await guest.ok("POST", `${uploaded}/edits/${removal.id}/undo`);
	expect(await countsFor(host)).toEqual([2, 2]);
	await guest.ok("DELETE", uploaded!);
	expect(await countsFor(guest)).toEqual([0, 0]);
	await guest.ok("DELETE", streamed!);
	await guest.ok("POST", `${uploaded}/restore`);
	expect(await countsFor(host)).toEqual([2, 2]);
});

it("takes a removed practice from the hosts, and leaves its samples to the person", async () => {
	const { guest } = await sharingGuest();
	const { countsFor, path } = await connectedPractice(guest);
	await guest.ok("DELETE", path);
	expect(await countsFor(host)).toEqual([0, 0]);
	expect(await countsFor(guest)).toEqual([2, 2]);
});

it("keeps a practice removed if its upload arrives afterwards", async () => {
	const { guest } = await sharingGuest();
	const id = uuidV7(Date.now());
	const body = practiceOf(guest);
	const { session } = await guest.ok("POST", "/api/practice", { id, name: body.name, plan: body.plan });
	await guest.ok("DELETE", `/api/rooms/${session.room_id}/sessions/${id}`);
	await send(guest, body, id);
	expect(await guest.status(`/api/sessions/${id}`)).toBe(404);
});

it("gives a host no part of a practice during which sharing was paused", async () => {
	const { guest, room } = await sharingGuest();
	const pause = () => guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused: true });
	expect(await (await connectedPractice(guest, pause)).countsFor(host)).toEqual([0, 0]);
});

it.each([
	["its uploads", 0, undefined, 2],
	["its stream with a history", 1, { history: "since_added" }, 2],
	["its stream, as a browser does", 1, undefined, 0],
])("resumes a paused phone only on a deliberate request: adding %s", async (_, index, body, count) => {
	const { guest } = await sharingGuest();
	const { path, sensors } = await connectedPractice(guest);
	await guest.ok("POST", `/api/sensors/${sensors[index]}/pause`);
	await connectedPractice(guest);
	await guest.ok("POST", path.replace(/sessions.*/, `sensors/${sensors[index]}`), body);
	expect(await (await connectedPractice(guest)).countsFor(host)).toEqual([2 + count, 2 + count]);
});

it("limits the consent for a phone to the audience that was shown", async () => {
	const { guest } = await sharingGuest();
	const { path, sensors } = await connectedPractice(guest);
	const audience = {
		is_public: false,
		live_audience: "hosts",
		history_audience: "hosts",
		guest_retention: "recordings",
	};
	const needsConsentAfter = async (body: object) => {
		await guest.ok("PATCH", `/api/sensors/${sensors[1]}/rooms/${path.split("/")[3]}`, body);
		const own = (await guest.ok("GET", "/api/me/data")).sensors;
		return own.find(({ sensor_id }) => sensor_id === sensors[1]).rooms[0].needs_consent;
	};
	expect(await needsConsentAfter({ paused: false, audience })).toBe(true);
	expect(await needsConsentAfter({ agree: true })).toBe(false);
});

it("keeps a withdrawal of version 1.4 in force until the person resumes", async () => {
	const { guest, room } = await sharingGuest();
	const { participants, room_id } = await sessionOf(guest, await send(guest, practiceOf(guest, 3)));
	await guest.ok("DELETE", `/api/sensors/${participants[0].sensors[0]}/rooms/${room_id}`);
	await queryDatabase(server.dataDir, `update sensor_grants set stops = null where room_id = '${room_id}'`);
	server = await server.restart();
	for (const caller of [host, guest]) caller.server = server;
	const { countsFor } = await connectedPractice(guest);
	await guest.ok("PATCH", `${room.path}/practice`, { paused: false });
	expect(await countsFor(host)).toEqual([0, 0]);
	expect(await host.status(`/api/sessions/${await send(guest)}`)).toBe(404);
	expect(await (await connectedPractice(guest)).countsFor(host)).toEqual([2, 2]);
});

it("counts a practice without a sensor that the server has run", async () => {
	const { guest } = await sharingGuest();
	const { session } = await guest.ok("POST", "/api/practice", {
		name: "Practice",
		plan: practiceOf(guest).plan,
	});
	await guest.ok("PATCH", `/api/rooms/${session.room_id}/sessions/${session.id}`, { ended: true });
	expect((await guest.ok("GET", "/api/progress")).sessions).toMatchObject([{ id: session.id }]);
	expect((await resultsOf(guest, session.id)).paced.coherence.value).toBeNull();
});

it("does not bring back a deleted session, and continues a deleted sensor without its samples", async () => {
	const person = await Caller.user(server);
	const body = { ...practiceOf(person, 3), feeling: { after: 3 } };
	const id = await send(person, body);
	const { participants, room_id } = await sessionOf(person, id);
	await person.ok("DELETE", `/api/rooms/${room_id}/sessions/${id}`);
	await person.ok("DELETE", `/api/sensors/${participants[0].sensors[0]}`);
	await send(person, body, id);
	expect(await person.status(`/api/sessions/${id}`)).toBe(404);
	expect((await person.ok("GET", "/api/sensors")).sensors).toEqual([]);

	expect((await resultsOf(person, await send(person))).paced.coherence.value).toBeGreaterThan(60);
	const history = `/api/sensors/${participants[0].sensors[0]}/attributes/rr/history?from=0`;
	expect((await person.ok("GET", history)).samples).toBe(BEATS.values.length);
});

it("keeps a waiting practice from hosts after a withdrawal, and from admins and rooms that have its sensor", async () => {
	const { guest, room } = await sharingGuest();
	const admin = await Caller.user(server);
	const operator = await Caller.operator(server);
	await operator.ok("PATCH", `/api/admin/resources/users/${admin.id}`, { role: "admin" });
	const [sensorId] = (await sessionOf(guest, await send(guest, practiceOf(guest, 2)))).participants[0]
		.sensors;
	await guest.ok("DELETE", `${room.path}/practice`);
	await guest.ok("POST", `${room.path}/sensors/${sensorId}`, { history: "all" });
	const id = await send(guest);
	const history = `/api/sensors/${sensorId}/attributes/rr/history?from=0`;
	expect((await host.ok("GET", history)).samples).toBe(BEATS.values.length);
	expect(await admin.status(history)).toBe(404);
	for (const reader of [host, admin]) expect(await reader.status(`/api/reports/${id}`)).toBe(404);
});

/** A guest who has paused and resumed the sharing. Each practice lasts 2 ms, and is identified by its feeling. */
async function guestWithPause() {
	const { guest, room } = await sharingGuest();
	const setPaused = async (paused: boolean): Promise<number> => {
		await guest.ok("PATCH", `/api/me/rooms/${room.id}/sensors`, { paused });
		const since = Date.now();
		await expect.poll(Date.now).toBeGreaterThan(since + 50);
		return since;
	};
	const practise = (from: number, before: number) =>
		send(guest, { ...finishedPractice(guest.id, from, 2), feeling: { before } });
	const [pausedAt, resumedAt] = [await setPaused(true), await setPaused(false)];
	const { participants } = await sessionOf(guest, await practise(pausedAt + 10, 1));
	const path = `/api/sensors/${participants[0].sensors[0]}`;
	await practise(resumedAt + 10, 2);
	const shift = (body: object) => guest.ok("POST", `${path}/samples/shift`, body);
	const feelingsFor = async (reader: Caller) =>
		(await reader.ok("GET", `${path}/attributes/feeling_before/history?from=0`)).v;
	return { feelingsFor, guest, pausedAt, practise, resumedAt, shift };
}

it("keeps a practice of a pause from hosts after a shift to a time between two shared ones", async () => {
	const { feelingsFor, guest, pausedAt, practise, resumedAt, shift } = await guestWithPause();
	await shift({ to: pausedAt + 20, by_ms: resumedAt - pausedAt + 10 });
	await practise(resumedAt + 30, 3);
	expect(await feelingsFor(guest)).toEqual([2, 1, 3]);
	expect(await feelingsFor(host)).toEqual([2, 3]);
});

it("keeps a waiting practice of a pause from hosts after a shift of shared ones around its time", async () => {
	const { feelingsFor, guest, pausedAt, practise, resumedAt, shift } = await guestWithPause();
	await practise(resumedAt + 30, 3);
	await shift({ from: resumedAt + 10, to: resumedAt + 32, by_ms: pausedAt - resumedAt + 10 });
	await practise(pausedAt + 30, 4);
	expect(await feelingsFor(guest)).toEqual([1, 2, 4, 3]);
	expect(await feelingsFor(host)).toEqual([2, 3]);
});

it("leaves the hosts their practice when all of a phone's history is shared", async () => {
	const { feelingsFor, guest } = await guestWithPause();
	const [{ participants, room_id }] = (await guest.ok("GET", "/api/sessions")).sessions;
	await guest.ok("PATCH", `/api/sensors/${participants[0].sensors[0]}/rooms/${room_id}`, { history: "all" });
	expect(await feelingsFor(host)).toEqual([2]);
});

it("follows a guest to their account, and ends with a deleted guest", async () => {
	const [{ guest }, user] = [await sharingGuest(), await Caller.user(server)];
	const first = await send(guest, practiceOf(guest, 2));
	const cookie = `sensocto_guest=${guest.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: server.url };
	expect((await fetch(`${server.url}/api/me/merge-guest`, { method: "POST", headers })).status).toBe(200);
	await send(user, practiceOf(user, 2), first);
	const second = await send(user);
	const { sessions } = await host.ok("GET", `/api/progress?person=${user.id}`);
	expect(sessions).toMatchObject(
		[second, first].map((id) => ({ id, results: { coherence: { problem: null } } })),
	);

	const gone = await Caller.guest(server);
	const id = await send(gone);
	await gone.ok("POST", "/api/me/forget");
	expect((await gone.send("PUT", `/api/practice/${id}`, practiceOf(gone))).status).toBe(401);
});

it("accepts the largest practice", { timeout: 60_000 }, async () => {
	const person = await Caller.user(server);
	const signal = denseSignal(PRACTICE_LIMITS.samples);
	const id = await send(person, finishedPractice(person.id, Date.now() - HOUR_MS, 10 * MINUTE_MS, [signal]));
	const [sensorId] = (await sessionOf(person, id)).participants[0].sensors;
	const { samples } = await person.ok("GET", `/api/sensors/${sensorId}/attributes/wave/history?from=0`);
	expect(samples).toBe(PRACTICE_LIMITS.samples);
});

it("refuses a practice with the reason, and stores nothing of it", async () => {
	const [person, other] = [await Caller.user(server), await Caller.user(server)];
	const body = practiceOf(person);
	const [phase, signal] = [body.plan[0]!, body.signals[0]!];
	const startedAt = (ms: number) => ({ from: new Date(ms).toISOString() });
	const cases: [Partial<FinishedPractice>, string][] = [
		[startedAt(Date.now() - MINUTE_MS), "ends in the future"],
		[startedAt(Date.now() - 400 * DAY_MS), "more than 366 days old"],
		[{ person_id: other.id }, "another person"],
		[{ duration_ms: LENGTH_MS + 1 }, "longer than its plan"],
		[{ duration_ms: 5 * HOUR_MS }, "duration_ms"],
		[{ duration_ms: 1_000 }, "after the end"],
		[{ plan: [{ ...phase, paused: [{ from: 20, to: 10 }] }] }, "out of order"],
		[{ plan: [phase, { ...phase, paused: [{ from: 10, to: 20 }] }] }, "outside their phase"],
		[{ signals: [signal, signal] }, "repeated or reserved"],
		[{ signals: [{ ...signal, values: "?" }] }, "do not match"],
		[{ signals: [{ ...signal, attribute_type: "accelerometer" }] }, "do not match"],
		[{ signals: [packSignal({ ...BEATS, steps_ms: [5, 5], values: [1, Number.NaN] })] }, "do not match"],
		[{ signals: [packSignal({ ...BEATS, steps_ms: [5, 0], values: [1, 2] })] }, "times of rr are repeated"],
		[{ signals: [packSignal(denseSignal(PRACTICE_LIMITS.samples + 1))] }, "more than 550000 samples"],
		[{ feeling: { after: 6 } }, "feeling/after"],
	];
	for (const [change, reason] of cases) {
		const answer = await person.send("PUT", `/api/practice/${uuidV7(Date.now())}`, { ...body, ...change });
		expect([answer.status, answer.body.message]).toEqual([422, expect.stringContaining(reason)]);
	}
	const taken = await person.send("PUT", `/api/practice/${await send(other)}`, body);
	expect(taken.body.message).toContain("its ID is in use");
	expect((await person.ok("GET", "/api/sessions")).sessions).toEqual([]);
	expect((await person.ok("GET", "/api/sensors")).sensors).toEqual([]);
});
