import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import type { Progress, Report } from "@sensocto/protocol/schemas";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { ClusterRig, LACKS_NATS } from "../harness/cluster-rig.ts";
import { packHistory } from "../harness/pack-history.ts";
import { PLAN, steadyPerson } from "../harness/past-session.ts";
import { embeddedConnection, queryDatabase } from "../harness/query-database.ts";
import { expectSameWithoutStoredResults, type Query } from "../harness/stored-results.ts";
import { TestServer } from "../launch-server.ts";

const START = Math.floor(Date.now() / HOUR_MS) * HOUR_MS - 2 * DAY_MS + 600_000;
/** A part of the paced phase. */
const PART = { from: START + 200_000, to: START + 300_000 };

/** Returns a new person with a finished session in a room of the host. Their samples end after 400 s. */
async function attended(host: Caller, query: Query, name: string, startMs = START) {
	const person = await Caller.user(host.server, name);
	const room = await host.room(person);
	const sensor = `${name.toLowerCase()}-strap`;
	await person.feed(sensor, steadyPerson(startMs, { rate: 6, untilS: 400 }, "rr"));
	// Without a current sample, the old ones would look like a device clock that is behind.
	await person.feed(sensor, `time,battery\n${Date.now()},90`);
	await person.ok("POST", `${room.path}/sensors/${sensor}`, { history: "all" });
	const { id } = (await host.ok("POST", `${room.path}/sessions`, { name: "Evening", plan: PLAN })).session;
	await query(`update recordings set from_at = to_timestamp(${startMs / 1_000}), to_at = to_timestamp(${startMs / 1_000 + 600}),
		sensors = '["${sensor}"]', clock_offsets = '{"${sensor}": 0}' where id = '${id}'`);
	const read = async (reader: Caller): Promise<{ people: Report["people"]; progress: Progress }> => ({
		people: (await reader.ok("GET", `/api/reports/${id}?only=people`)).report.people,
		progress: await reader.ok("GET", `/api/progress?person=${person.id}&trends=wait`),
	});
	const sendLate = (fromMs: number) =>
		person.feed(
			sensor,
			`time,rr\n${Array.from({ length: 20 }, (_, n) => `${startMs + fromMs + 900 * n},${880 + 2 * n}`).join("\n")}`,
		);
	return { id, person, read, room, sendLate, sensor, path: `/api/sensors/${sensor}` };
}

describe("one server", () => {
	let server: TestServer;
	let host: Caller;
	let unread: Awaited<ReturnType<typeof attended>>;
	const query = (text: string) => queryDatabase(server.dataDir, text);
	const storedRows = (id: string) =>
		query(`select results::text from session_results where session_id = '${id}'`);
	const merge = () => packHistory(embeddedConnection(server.dataDir));

	beforeAll(async () => {
		server = await TestServer.launch(AUTH_REQUIRED);
		host = await Caller.user(server, "Host");
		// The server's own merging would discard results at any time.
		unread = await attended(host, query, "Ada");
		await unread.person.ok("GET", `/api/export?sensors=${unread.sensor}`);
		await merge();
	});
	afterAll(() => server?.stop());

	it("removes stored results with an edit, a late sample and an expiry, and stores no names", async () => {
		const { id, path, person, read, sendLate, sensor } = await attended(host, query, "Bea");
		const changes = [
			() => person.ok("DELETE", `${path}/samples?from=${PART.from}&to=${PART.to}`),
			() => sendLate(420_000).then(() => person.ok("GET", `/api/export?sensors=${sensor}`)),
			() =>
				query(`update history_hours set expired_at = now(), dirty = true where series_id in (
				select series_id from sensor_attributes a join sensors s on s.id = a.sensor_id where external_id = '${sensor}')`),
		];
		for (const change of changes) {
			await person.ok("GET", `/api/export?sensors=${sensor}`);
			await merge();
			expect((await read(host)).people[0]).toMatchObject({ name: "Bea", sources: [sensor] });
			const rows = await storedRows(id);
			expect(rows).toHaveLength(2);
			expect(JSON.stringify(rows)).not.toContain("Bea");
			await change();
			expect(await storedRows(id)).toEqual([]);
		}
	});

	it("gives a reader of a part neither the results of the whole, nor replaces them", async () => {
		const startMs = Date.now() - 420_000;
		const { id, path, person, read, room, sendLate } = await attended(host, query, "Cem", startMs);
		const before = await read(host);
		await person.ok("PATCH", `${path}/rooms/${room.id}`, { paused: true });
		await sendLate(Date.now() - startMs + 1_000);
		const own = await read(person);
		expect(own.people).not.toEqual(before.people);
		expect(await read(host)).toEqual(before);
		expect(await storedRows(id)).toHaveLength(4);
		expect(await read(person)).toEqual(own);
	});

	it("leaves out the trends only on request, while many sessions need an analysis", async () => {
		const { id, person } = await attended(host, query, "Dan", Date.now() - 420_000);
		await query(`insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
			select gen_random_uuid(), owner_id, room_id, name, from_at - n * interval '1 s', to_at - n * interval '1 s', sensors, phases, clock_offsets
			from recordings, generate_series(1, 14) n where id = '${id}'`);
		const read = (trends: string): Promise<Progress> =>
			person.ok("GET", `/api/progress?limit=1&trends=${trends}`);
		const early = await read("if_ready");
		expect(early).toEqual({ sessions: [expect.objectContaining({ id })], has_more: true });
		const complete = await read("wait");
		expect(complete).toMatchObject({
			...early,
			trends: [{ session_id: id, measures: { coherence: { verdict: "too_few_weeks", weeks: 1 } } }],
		});
		expect(await read("if_ready")).toEqual(complete);
	});

	it("stores results in the background, which counts as no one's read, and serves them", async () => {
		const { id, read, sensor } = unread;
		await expect.poll(() => storedRows(id), { timeout: 120_000, interval: 2_000 }).toHaveLength(1);
		const reads = () =>
			query(`select from audit_log where action = 'read history' and entity_id = '${sensor}'`);
		expect(await reads()).toEqual([]);
		await query(
			`update session_results set results = replace(results::text, '"duration_s":360', '"duration_s":1')::json`,
		);
		expect((await read(host)).progress.sessions[0]!.pacing.duration_s).toBe(1);
		await expect.poll(reads).toHaveLength(1);
	}, 150_000);
});

describe.skipIf(LACKS_NATS)("two nodes", () => {
	let rig: ClusterRig;
	const query = (text: string) => rig.query(text);

	beforeAll(async () => {
		rig = await ClusterRig.create(2, AUTH_REQUIRED);
		// The fingerprint alone must find each change.
		await query("drop trigger changed on history_hours");
	}, 120_000);
	afterAll(() => rig?.dispose());

	it("one gives the same results with and without stored ones after each change on the other", async () => {
		const host = await Caller.user(rig.servers[0]!, "Host");
		const reader = new Caller(rig.servers[1]!, host.token);
		const { id, path, person, read, sendLate } = await attended(host, query, "Eva");
		const undoLastEdit = async () =>
			person.ok("POST", `${path}/edits/${(await person.ok("GET", `${path}/edits`)).edits[0].id}/undo`);
		const changes: Record<string, () => Promise<unknown>> = {
			"a late sample": () => sendLate(410_000),
			"another late sample": () => sendLate(440_000),
			"a deletion": () => person.ok("DELETE", `${path}/samples?from=${PART.from}&to=${PART.to}`),
			"a restore": () => person.ok("POST", `${path}/restore`),
			"a rescaling": () =>
				person.ok("POST", `${path}/samples/rescale`, { attribute: "rr", factor: 0.99, offset: 0 }),
			"an undo": undoLastEdit,
			"a correction": () =>
				person.ok("POST", `${path}/attributes/rr/corrections`, { kind: "exclude", ...PART }),
			"a shorter phase": () =>
				query(`update recordings set phases = jsonb_set(phases, '{0,duration_s}', '90') where id = '${id}'`),
			"another clock offset": () =>
				query(`update recordings set clock_offsets = '{"eva-strap": 30000}' where id = '${id}'`),
		};
		await expect
			.poll(async () => (await reader.send("GET", `/api/reports/${id}?only=people`)).body.report?.people, {
				timeout: 20_000,
			})
			.toHaveLength(1);
		let last = await read(reader);
		for (const [name, change] of Object.entries(changes)) {
			await change();
			const next = await expectSameWithoutStoredResults(query, [id], () => read(reader));
			expect(next.people, name).not.toEqual(last.people);
			expect(next.progress, name).not.toEqual(last.progress);
			last = next;
		}
	}, 120_000);
});
