import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, mailsTo, push } from "../harness/access-fixture.ts";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { ClusterRig, LACKS_NATS } from "../harness/cluster-rig.ts";
import { columnsWith, filesWith, type Query, responsesWith } from "../harness/find-marker.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

/** Every name, address and id of the erased person contains this marker. */
const MARKER = /zqzq/i;
const BELT = "zqzq-belt";
const DEVICE = "?connector_id=zqzq-phone&connector_name=Zqzq+iPhone&sensor_name=Zqzq+strap";
const PLAN = { name: "Week 1", plan: [{ name: "Rest" }] };

/** The purge and the erasures run every 30 s. */
const NEXT_JOB = { timeoutMs: 90_000, intervalMs: 500 };
const TIMEOUT_MS = 400_000;

/** Registers the person who will be erased. */
async function registerMarked(server: TestServer, email: string): Promise<Caller> {
	const browser = await register(server, email, undefined, "Zqzq Patient");
	const caller = new Caller(server, decodeURIComponent(browser.cookies.get("sensocto.session_token")!));
	return Object.assign(caller, { email, id: (await caller.ok("GET", "/api/me")).user.id });
}

/** Lets a person leave a marker in every feature. Returns the ids that routes need. */
async function useEverything(zoe: Caller, host: Caller, operator: Caller) {
	const room = await host.room(zoe);
	const [left, deleted] = [await host.room(zoe), await host.room(zoe)];
	const sensor = `/api/sensors/${BELT}`;
	await zoe.feed(BELT, { heartrate: 70 }, "?connector_id=zqzq-old&connector_name=Zqzq+old+phone");
	await zoe.feed("zqzq-ring", { zqzq_mood: "zqzq calm" }, DEVICE);
	const device = await zoe.socket();
	const topic = `sensor:${BELT}`;
	await push(device, topic, "phx_join", {
		connector_id: "zqzq-phone",
		connector_name: "Zqzq iPhone",
		sensor_name: "Zqzq strap",
	});
	await host.feed("desk");
	for (const { path } of [room, left, deleted]) await zoe.ok("POST", `${path}/sensors/${BELT}`);
	const { session } = await host.ok("POST", `${room.path}/sessions`, PLAN);
	await zoe.ok("PUT", `${room.path}/sessions/${session.id}/pause`);
	const viewer = await host.socket();
	await push(viewer, "viewer:host", "phx_join", { subscriptions: [{ sensor_id: BELT }] });
	// An implausible heart rate raises an alert.
	let sent = 0;
	const raiseAlert = async (): Promise<boolean> => {
		const payload = {
			attribute_id: "heartrate",
			payload: sent++ % 2 === 0 ? 70 : 900,
			timestamp: Date.now(),
		};
		device.send({ topic, joinRef: topic, event: "measurement", payload });
		return MARKER.test(JSON.stringify(await operator.ok("GET", "/api/alerts")));
	};
	await waitUntil(raiseAlert, { intervalMs: 750, what: "an alert" });

	await zoe.ok("PATCH", "/api/me", { is_public: true });
	await zoe.ok("PATCH", "/api/me/preferences", { ui_state: { note: "zqzq" } });
	await zoe.ok("POST", "/api/me/tokens", { name: "zqzq token" });
	await zoe.ok("PATCH", sensor, { sensor_name: "Zqzq's belt" });
	await zoe.ok("PATCH", `${sensor}/attributes/heartrate`, { display_name: "Zqzq's pulse" });
	await zoe.ok("PUT", `${sensor}/links/zqzq-ring`, { relation: "pair" });
	await zoe.ok("PUT", `${sensor}/offer`, { email: "heir@example.org" });
	const mapping = { topic: "zqzq/raw", path: "$.a", sensor_id: BELT, attribute_id: "zqzq_a" };
	await zoe.ok("POST", "/api/message-mappings", mapping);
	const csv = "time,zqzq_hr\n2026-01-01T00:00:00Z,60\n";
	const imported = (await zoe.ok("POST", "/api/imports?wait=60&name=zqzq.csv", csv)).import;
	for (const { id } of (await zoe.ok("GET", "/api/connectors")).connectors)
		await zoe.ok("PUT", `/api/connectors/${id}`, { name: "Zqzq's device" });
	const own = (await zoe.ok("POST", "/api/rooms", { name: "Zqzq's room" })).room;
	await operator.ok("PATCH", `/api/rooms/${own.id}`, { name: "Zqzq's group" });
	for (const { path } of [room, left, deleted]) {
		const note = (body: object) => zoe.ok("POST", `${path}/annotations`, { at: Date.now(), ...body });
		for (const more of [{}, { audience: "hosts" }]) await note({ data: { text: "zqzq note" }, ...more });
		await zoe.ok("POST", `${path}/files?name=zqzq.mp3`, `zqzq sings in ${path}`);
	}
	// Only the history of this room's document has her name.
	const brief = await host.room(zoe);
	const { annotation } = await zoe.ok("POST", `${brief.path}/annotations`, { at: 1 });
	await zoe.ok("DELETE", `${brief.path}/annotations/${annotation.id}`);
	for (const { path } of [left, brief]) await zoe.ok("POST", `${path}/leave`);
	await host.ok("DELETE", deleted.path);
	await new BrowserSession(zoe.server).post("/api/auth/sign-in/magic-link", { email: zoe.email });
	await new BrowserSession(zoe.server).post("/api/auth/request-password-reset", { email: zoe.email });

	for (const user of [zoe, host]) {
		await user.ok("PUT", `/api/me/favorites/${BELT}`);
		await user.ok("POST", "/api/me/thresholds", { sensor_id: BELT, attribute_id: "heartrate", above: 150 });
		await user.ok("POST", "/api/recordings", { name: "Walk", sensors: [BELT] });
	}
	await host.ok("POST", `${room.path}/annotations`, { at: Date.now(), sensor_id: BELT });
	await host.ok("PUT", "/api/sensors/desk/offer", { email: zoe.email.toUpperCase() });
	await host.ok("GET", `/api/export?sensors=${BELT}`);
	await host.ok("GET", `${sensor}/attributes/heartrate/history`);
	await operator.ok("PATCH", `/api/admin/resources/users/${zoe.id}`, { name: "Zqzq Renamed" });
	const viewerTopic: string = (await operator.ok("POST", "/api/viewer-tokens", { sensors: [BELT, "desk"] }))
		.topic;
	viewer.close();
	return {
		room,
		deleted,
		viewerTopic,
		ids: [room.id, left.id, session.id, imported.id, zoe.id, BELT, "desk"],
	};
}

/** Moves the deadlines of the purge and of the queued erasures into the past, and waits until both have run. */
async function purge(query: Query): Promise<void> {
	await waitUntil(async () => {
		await query(
			"update sensors set removed_at = removed_at - interval '1 h' where removed_at > now() - interval '30 min'",
		);
		await query("update removals set purge_at = 'epoch'");
		await query("update erasures set repeat_at = 'epoch' where repeat_at is not null");
		const pending = await query(
			"select from erasures union all select from removals union all select from sensors where removed_at is not null",
		);
		return pending.length === 0;
	}, NEXT_JOB);
}

/** A stranger uses the erased person's sensor and connector ids. */
async function expectNothingInherited(server: TestServer, host: Caller, viewerTopic: string): Promise<void> {
	const stranger = await Caller.user(server, "Sam");
	await stranger.feed(BELT, { temp: 20 }, "?connector_id=zqzq-phone");
	const sensor = `/api/sensors/${BELT}`;
	expect((await stranger.ok("GET", sensor)).sensor).toMatchObject({
		sensor_id: BELT,
		sensor_name: BELT,
		connector_name: "HTTP",
		attributes: [{ attribute_id: "temp" }],
	});
	expect(await stranger.ok("GET", "/api/me/data")).toMatchObject({ reads: [], sensors: [{ rooms: [] }] });
	const lists = {
		"/api/alerts": "alerts",
		[`${sensor}/links`]: "links",
		[`${sensor}/annotations`]: "annotations",
	};
	for (const [url, list] of Object.entries(lists))
		expect((await stranger.ok("GET", url))[list], url).toEqual([]);
	expect((await stranger.send("POST", `${sensor}/restore`)).status).toBe(410);

	await stranger.ok("PATCH", sensor, { visibility: "public" });
	for (const url of ["/api/me/thresholds", "/api/me/favorites", "/api/recordings", "/api/sessions"])
		expect(JSON.stringify(await host.ok("GET", url)), url).not.toMatch(MARKER);
	await host.ok("GET", `${sensor}/attributes/temp/history`);
	await expect.poll(async () => (await stranger.ok("GET", "/api/me/data")).reads).toHaveLength(1);

	const viewer = await host.socket();
	await push(viewer, viewerTopic, "phx_join");
	await waitUntil(async () => {
		await stranger.feed(BELT, { temp: 21 });
		await host.feed("desk");
		return viewer.received.all.filter((each) => JSON.stringify(each).includes('"desk"')).length > 3;
	});
	expect(JSON.stringify(viewer.received.all.map(({ payload }) => payload))).not.toMatch(MARKER);
	viewer.close();
}

describe("on one server", () => {
	let server: TestServer;
	let [host, operator]: Caller[] = [];
	const query: Query = (text) => queryDatabase(server.dataDir, text);

	beforeAll(async () => {
		server = await TestServer.launch(AUTH_REQUIRED);
		[host, operator] = [await Caller.user(server), await Caller.operator(server)];
	});
	afterAll(() => server?.stop());

	async function restart(whileDown: () => Promise<unknown> = async () => {}): Promise<void> {
		// The database keeps running.
		server.process.kill("SIGKILL");
		await server.process.exited;
		await whileDown();
		server = await TestServer.launch({ ...AUTH_REQUIRED, DATA_DIR: server.dataDir });
		for (const caller of [host!, operator!]) caller.server = server;
	}

	it(
		"leaves nothing of a deleted account, and passes nothing on with its ids",
		async () => {
			await operator!.ok("POST", "/api/admin/invitations", { email: "zqzq@example.org" });
			const zoe = await registerMarked(server, "zqzq@example.org");
			const { deleted, ids, viewerTopic } = await useEverything(zoe, host!, operator!);
			const responses = () =>
				responsesWith(operator!, [host!], { id: ids, attribute: ["heartrate"] }, MARKER);
			expect(await columnsWith(query, MARKER)).toEqual(
				expect.arrayContaining(["connectors.name", "recordings.pauses", "room_doc_changes.change"]),
			);
			expect(await filesWith(server.dataDir, MARKER)).not.toEqual([]);
			expect(await responses()).toEqual(expect.arrayContaining(["/api/admin/overview", "/api/alerts"]));

			await zoe.ok("DELETE", "/api/me");
			expect(await columnsWith(query, /Zqzq (Patient|Renamed|iPhone|old)|zqzq@/i)).toEqual([]);
			expect(await mailsTo(server, zoe.email)).toEqual([]);
			await purge(query);
			await host!.ok("POST", `${deleted.path}/restore`);
			expect.soft(await columnsWith(query, MARKER)).toEqual([]);
			expect.soft(await filesWith(server.dataDir, MARKER)).toEqual([]);
			expect.soft(await responses()).toEqual([]);

			// A shutdown stores the learned state.
			await server.process.stop(60_000);
			await restart();
			expect(await columnsWith(query, MARKER)).toEqual([]);
			await expectNothingInherited(server, host!, viewerTopic);
		},
		TIMEOUT_MS,
	);

	it(
		"completes an erasure after a crash",
		async () => {
			const marker = /yqyq/i;
			const eve = await Caller.user(server, "Yqyq");
			const { path } = await host!.room(eve);
			await eve.feed("yqyq-belt", { heartrate: 70 }, "?connector_name=Yqyq+phone");
			await eve.ok("POST", `${path}/sensors/yqyq-belt`);
			await eve.ok("POST", `${path}/annotations`, { at: 1 });
			await eve.ok("POST", `${path}/files?name=yqyq.mp3`, "yqyq sings");
			await host!.ok("POST", `${path}/annotations`, { at: Date.now(), sensor_id: "yqyq-belt" });
			// The worst case: the account is gone, and no other step has run.
			await restart(() => query(`delete from users where id = '${eve.id}'`));
			await purge(query);
			expect([await columnsWith(query, marker), await filesWith(server.dataDir, marker)]).toEqual([[], []]);
		},
		TIMEOUT_MS,
	);

	// The first case must find no marker of the others.
	it.each(["deletes their data", "signs out", "expires"])(
		"erases a guest only on request: the guest %s",
		async (how) => {
			const marker = /xqxq/i;
			const guest = await Caller.guest(server, "Xqxq");
			const { id, path } = await host!.room(guest);
			const sensorId = `strap-${how.length}`;
			await guest.feed(sensorId, { heartrate: 70 }, "?connector_name=Xqxq+phone&sensor_name=Xqxq+strap");
			await guest.ok("PATCH", `/api/sensors/${sensorId}`, { sensor_name: "Xqxq's strap" });
			await guest.ok("POST", `${path}/sensors/${sensorId}`);
			for (const audience of ["room", "hosts"])
				await guest.ok("POST", `${path}/annotations`, { at: 1, audience });
			const { session } = await host!.ok("POST", `${path}/sessions`, PLAN);
			await guest.ok("PUT", `${path}/sessions/${session.id}/pause`);
			const exported = () => operator!.status(`/api/export?sensors=${sensorId}`);
			await expect.poll(exported).toBe(200);

			if (how === "expires") await restart(() => query("update guests set seen_at = 'epoch'"));
			else await guest.ok("POST", how === "signs out" ? "/api/auth/leave" : "/api/me/forget");
			const remains = how !== "deletes their data";
			if (!remains)
				await expect.poll(() => columnsWith(query, marker), { timeout: 60_000, interval: 500 }).toEqual([]);
			await waitUntil(async () => (await query("select from erasures where repeat_at is null")).length === 0);
			const named = await responsesWith(operator!, [host!], { id: [id, session.id, sensorId] }, marker);
			expect(named.length > 0, String(named)).toBe(remains);

			const { annotations } = await host!.ok("GET", `${path}/annotations?from=0&to=2`);
			const author = { id: guest.id, name: "Xqxq" };
			expect(annotations).toMatchObject(remains ? [{ author }, { author }] : []);
			expect(await exported()).toBe(remains ? 200 : 404);
		},
		TIMEOUT_MS,
	);

	it(
		"leaves nothing of a deleted sensor whose owner remains",
		async () => {
			const marker = /wqwq/i;
			const sensor_id = "wqwq-scale";
			const ann = await Caller.user(server);
			await ann.feed(sensor_id, { weight: 70 }, "?connector_id=wqwq-hub&connector_name=Wqwq+hub");
			await ann.feed("kept", { temp: 20 }, "?connector_id=hall");
			await expect.poll(async () => (await ann.ok("GET", "/api/connectors")).connectors).toHaveLength(2);
			for (const { connector_id, id } of (await ann.ok("GET", "/api/connectors")).connectors)
				await ann.ok("PUT", `/api/connectors/${id}`, { name: `My ${connector_id}` });
			for (const id of [sensor_id, "kept"])
				await ann.ok("POST", "/api/message-mappings", {
					topic: id,
					path: "$.a",
					sensor_id: id,
					attribute_id: "a",
				});
			await ann.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id: "weight", above: 99 });
			await ann.ok("POST", "/api/recordings", { name: "Week", sensors: [sensor_id, "kept"] });
			await ann.ok("DELETE", `/api/sensors/${sensor_id}`);
			await purge(query);

			expect(await columnsWith(query, marker)).toEqual([]);
			expect(await responsesWith(operator!, [ann], {}, marker)).toEqual([]);
			expect((await ann.ok("GET", "/api/connectors")).connectors).toMatchObject([{ name: "My hall" }]);
			expect((await ann.ok("GET", "/api/message-mappings")).mappings).toMatchObject([{ sensor_id: "kept" }]);
			expect((await ann.ok("GET", "/api/recordings")).recordings).toMatchObject([{ sensors: ["kept"] }]);
		},
		TIMEOUT_MS,
	);

	it("hides earlier readers, deleted samples and an erased owner's device from the next owner", async () => {
		const [ann, ben] = [await Caller.user(server), await Caller.user(server, "Ben")];
		const history = "/api/sensors/gift/attributes/heartrate/history";
		const reads = async (owner: Caller) => (await owner.ok("GET", "/api/me/data")).reads;
		await ann.feed("gift", { heartrate: 70, temp: 36 }, "?connector_name=Vqvq+phone");
		await operator!.ok("GET", "/api/export?sensors=gift");
		await operator!.ok("GET", history);
		await expect.poll(() => reads(ann)).toHaveLength(2);
		await ann.ok("DELETE", "/api/sensors/gift/samples?attribute=temp");
		await ann.ok("PUT", "/api/sensors/gift/offer", { email: ben.email });
		await ben.ok("POST", "/api/me/offers/gift", { take: true });

		expect(await reads(ben)).toEqual([]);
		expect((await ben.send("POST", "/api/sensors/gift/restore")).status).toBe(410);
		await operator!.ok("GET", history);
		await expect.poll(() => reads(ben)).toMatchObject([{ action: "read history" }]);

		await ann.ok("DELETE", "/api/me");
		expect(await columnsWith(query, /vqvq/i)).toEqual([]);
		expect(await responsesWith(operator!, [ben], { id: ["gift"] }, /vqvq/i)).toEqual([]);
		expect((await ben.ok("GET", history)).samples).toBe(1);
	});
});

describe.skipIf(LACKS_NATS)("in a cluster", () => {
	let rig: ClusterRig;
	beforeAll(async () => {
		rig = await ClusterRig.create(2, AUTH_REQUIRED);
	}, 120_000);
	afterAll(() => rig?.dispose());

	it(
		"erases an account whose devices are connected to another node",
		async () => {
			const [first, second] = rig.servers as [TestServer, TestServer];
			const query: Query = (text) => rig.query(text);
			const [host, operator] = [await Caller.user(first), await Caller.operator(first)];
			const zoe = await registerMarked(first, "zqzq@example.org");
			const { ids, viewerTopic } = await useEverything(zoe, host, operator);
			zoe.server = second;
			await zoe.ok("DELETE", "/api/me");
			await purge(query);
			// Nodes reload a purged sensor by its id. These rows are deleted after a day.
			expect.soft(await columnsWith(query, MARKER)).toEqual(["row_changes.key"]);
			for (const server of [first, second]) {
				for (const caller of [host, operator]) caller.server = server;
				expect.soft(await filesWith(server.dataDir, MARKER)).toEqual([]);
				expect.soft(await responsesWith(operator, [host], { id: ids }, MARKER)).toEqual([]);
			}
			await expectNothingInherited(second, host, viewerTopic);
		},
		TIMEOUT_MS,
	);
});
