import { setTimeout as delay } from "node:timers/promises";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { AUTH_REQUIRED, Caller, mailsTo, push } from "../harness/access-fixture.ts";
import { BrowserSession, register } from "../harness/browser-session.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";
import { finishedPractice, pacedBeats } from "../harness/finished-practice.ts";
import type { RawSocket } from "../harness/raw-socket.ts";
import { enableTotp, totpCode } from "../harness/totp-code.ts";
import { spawnServer, type TestServer, temporaryDirectory } from "../launch-server.ts";

const WITHIN = { timeout: 20_000, interval: 50 };
const span = (from: number, to: number) => Array.from({ length: to - from }, (_, n) => from + n);

describe.skipIf(LACKS_NATS)("two nodes", () => {
	let rig: ClusterRig;
	let a: TestServer;
	let b: TestServer;
	let ann: Caller;
	let bob: Caller;
	const sockets: RawSocket[] = [];

	beforeAll(async () => {
		rig = await ClusterRig.create(2, {
			...AUTH_REQUIRED,
			MEASUREMENT_REPLIES: "all",
			SIMULATOR_ENABLED: "true",
			SENSOR_GRACE_MS: "1000",
		});
		[a, b] = rig.servers as [TestServer, TestServer];
		[ann, bob] = await Promise.all([Caller.user(a, "Ann"), Caller.user(b, "Bob")]);
	}, 120_000);
	afterEach(() => Promise.all(sockets.splice(0).map((socket) => socket.close())));
	afterAll(() => rig?.dispose());

	const at = (server: TestServer, { email, id, token }: Caller) =>
		Object.assign(new Caller(server, token), { email, id });

	async function channel(caller: Caller, topic: string, params: object = {}) {
		const socket = await caller.socket();
		sockets.push(socket);
		const joined = await push(socket, topic, "phx_join", params);
		// biome-ignore lint/suspicious/noExplicitAny: tests read into payloads
		const events = (name: string): any[] =>
			socket.received.all.filter(({ event }) => event === name).map(({ payload }) => payload);
		return {
			socket,
			joined,
			events,
			push: (event: string, payload: object) => push(socket, topic, event, payload),
		};
	}

	async function device(caller: Caller, id: string, params: object = {}) {
		const joined = await channel(caller, `sensocto:sensor:${id}`, {
			sensor_id: id,
			sensor_name: id,
			connector_id: id,
			...params,
		});
		const send = (values: number[], attribute_id = "level", start = Date.now() - values.length) =>
			joined.push(
				"measurements_batch",
				values.map((payload, n) => ({ attribute_id, payload, timestamp: start + n })),
			);
		return { ...joined, send, level: () => joined.events("backpressure_config").at(-1)?.attention_level };
	}

	async function viewer(caller: Caller, sensor_id: string, seed_ms = 0, attribute_id?: string) {
		const joined = await channel(caller, `viewer:${sockets.length}`, { encoding: "columns" });
		await joined.push("subscribe", { subscriptions: [{ sensor_id, attribute_id }], seed_ms });
		const values = (id = "level") =>
			joined.events("sensor_batch").flatMap(({ columns }) => columns[sensor_id]?.[id]?.v ?? []);
		return { ...joined, values };
	}

	const stored = async (caller: Caller, id: string) =>
		((await caller.ok("GET", `/api/export?sensors=${id}&attributes=level`)) as string)
			.split(/\r?\n/)
			.filter((line) => line.startsWith("20"))
			.map((line) => Number(line.split(",").at(-1)));

	it("send no samples that nobody watches, and only the watched attributes", async () => {
		const source = await device(ann, "quiet");
		const sent = () => metric(a, "sensocto_cluster_sample_bytes_total");
		const before = await sent();
		await source.send(span(0, 500));
		await source.send([1], "other");
		await expect
			.poll(async () => (await at(b, ann).ok("GET", "/api/sensors")).sensors[0]?.attributes.length, WITHIN)
			.toBe(2);
		expect(await sent()).toBe(before);
		const watching = await viewer(at(b, ann), "quiet", 0, "other");
		await expect.poll(() => watching.values("other"), WITHIN).toEqual([1]);
		const seeded = await sent();
		await source.send(span(500, 1_000), "level", Date.now() + 1_000);
		await source.send([2], "other", Date.now() + 1_000);
		await expect.poll(() => watching.values("other"), WITHIN).toEqual([1, 2]);
		expect((await sent()) - seeded).toBeLessThan(100);
	});

	it("give a waiting viewer every sample of a device that connects later and then moves back and forth", async () => {
		await (await device(ann, "moving")).socket.close();
		const watching = await viewer(at(b, ann), "moving");
		const start = Date.now() - 10_000;
		for (const [round, server] of [a, b, a, b].entries()) {
			const source = await device(at(server, ann), "moving");
			// Each round repeats the last samples of the round before, as a client does after a reconnect.
			const from = Math.max(0, round * 50 - 10);
			await source.send(span(from, round * 50 + 50), "level", start + from);
			await source.socket.close();
		}
		await expect.poll(() => watching.values(), WITHIN).toEqual(span(0, 200));
		expect(await stored(ann, "moving")).toEqual(span(0, 200));
	});

	it("store resent samples that the previous node has mirrored but not stored", async () => {
		const start = Date.now() - 100;
		const watching = await viewer(at(b, ann), "unstored", 60_000);
		await (await device(ann, "unstored")).send(span(0, 10), "level", start);
		await expect.poll(() => watching.values(), WITHIN).toEqual(span(0, 10));
		expect(await stored(ann, "unstored")).toEqual(span(0, 10));
		// As if the first node had died before writing them.
		await rig.query(`delete from sensor_attribute_chunks where series_id in (
			select series_id from sensor_attributes a join sensors s on s.id = a.sensor_id where external_id = 'unstored')`);
		await (await device(at(b, ann), "unstored")).send(span(0, 12), "level", start);
		expect(await stored(at(b, ann), "unstored")).toEqual(span(0, 12));
		await expect.poll(() => watching.values(), WITHIN).toEqual(span(0, 12));
	});

	it("give a viewer the first samples of an attribute that appears on another node", async () => {
		const source = await device(ann, "growing");
		await source.send([1]);
		const watching = await viewer(at(b, ann), "growing");
		await expect.poll(() => watching.values(), WITHIN).toEqual([1]);
		await source.send(span(0, 20), "depth");
		await expect.poll(() => watching.values("depth"), WITHIN).toEqual(span(0, 20));
	});

	it("include a sample in the history as soon as another node has accepted it", async () => {
		const source = await device(ann, "prompt");
		const read = async () =>
			(await at(b, ann).send("GET", "/api/sensors/prompt/attributes/level/history")).body.v;
		await source.send([0]);
		await expect.poll(read, WITHIN).toEqual([0]);
		for (let level = 1; level < 4; level++) {
			await source.send([level]);
			expect(await read()).toEqual(span(0, level + 1));
		}
	});

	it("stop two devices with one id from disconnecting each other forever", async () => {
		const joins = [];
		for (const [n, server] of [a, b, a, b].entries()) {
			const name = `twin ${n}`;
			const { joined } = await device(at(server, ann), "twins", { sensor_name: name });
			joins.push(joined);
			// A real device waits before it reconnects, which gives the other node time to learn of this join.
			const listed = async () => (await at(server === a ? b : a, ann).ok("GET", "/api/sensors")).sensors;
			const expected = expect.objectContaining({ sensor_name: name, status: "online" });
			if ("ok" in joined) await expect.poll(listed, WITHIN).toContainEqual(expected);
		}
		expect(joins.map((reply) => "ok" in reply)).toEqual([true, true, true, false]);
		expect(JSON.stringify(joins[3])).toContain("sensor_id_in_use");
	});

	it("give an id that two people claim at the same time to one of them", async () => {
		const [hers, his] = await Promise.all([device(ann, "contested"), device(bob, "contested")]);
		await Promise.all([hers.send([1]), his.send([2])]);
		expect([await stored(at(b, ann), "contested"), await stored(at(a, bob), "contested")]).toEqual([
			[1],
			[2],
		]);
	});

	it("carry attention and an open lobby to the device", async () => {
		const source = await device(ann, "attended");
		await source.send([1]);
		const lobby = await channel(at(b, ann), "viewer:lobby", { directory: true });
		await expect.poll(source.level, WITHIN).toBe("low");
		await lobby.push("attention", { epoch: 1, add: [{ sensor_id: "attended", kind: "pin" }], remove: [] });
		await expect.poll(source.level, WITHIN).toBe("high");
	});

	it("remove deleted samples from the mirror", async () => {
		const source = await device(ann, "erased");
		await source.send(span(0, 10));
		const first = await viewer(at(b, ann), "erased", 60_000);
		await expect.poll(() => first.values(), WITHIN).toEqual(span(0, 10));
		await at(b, ann).ok("DELETE", "/api/sensors/erased/samples?attribute=level");
		await source.send([10], "level", Date.now() + 100);
		const second = await viewer(at(b, ann), "erased", 60_000);
		await expect.poll(() => second.values(), WITHIN).toEqual([10]);
	});

	it("send each alarm once, also after the device has moved, and report the device offline", async () => {
		const first = await device(ann, "alarm");
		await first.send([1]);
		await at(b, ann).ok("POST", "/api/me/thresholds", {
			sensor_id: "alarm",
			attribute_id: "level",
			above: 100,
			mail: true,
			pause_s: 1,
		});
		const alarm = async () => (await at(b, ann).ok("GET", "/api/me/thresholds")).thresholds[0].alarm;
		const mails = async () => (await mailsTo(a, ann.email)).filter((mail) => mail.startsWith("alarm"));
		await first.send([150], "level", Date.now() + 10);
		await expect.poll(alarm, WITHIN).toMatchObject({ value: 150, ended_at: null, silent: false });
		const second = await device(at(b, ann), "alarm");
		await second.send([2], "level", Date.now() + 20);
		await expect.poll(async () => (await alarm()).ended_at, WITHIN).not.toBeNull();
		await second.send([160], "level", Date.now() + 30);
		await expect.poll(alarm, WITHIN).toMatchObject({ value: 160 });
		await expect.poll(mails, WITHIN).toHaveLength(2);
		await second.socket.close();
		await expect.poll(alarm, WITHIN).toMatchObject({ cause: "offline" });
		await expect.poll(mails, WITHIN).toHaveLength(3);
		await delay(1_000);
		expect(await mails()).toHaveLength(3);
	});

	it("keep the values and the alarm of a signal with a corrected unit when its device moves or returns", async () => {
		const owner = await Caller.user(a);
		const path = "/api/sensors/relabelled";
		const values: number[] = [];
		const connect = async (server: TestServer) => {
			const attributes = [{ attribute_id: "level", unit: "cm" }];
			const source = await device(at(server, owner), "relabelled", { attributes });
			values.push(values.length + 1);
			await source.send(values.slice(-1));
			return source;
		};
		const sensor = async () => (await at(b, owner).ok("GET", path)).sensor;
		await connect(a);
		await owner.ok("PATCH", `${path}/attributes/level`, { unit: "mm" });
		await expect.poll(async () => (await sensor()).attributes[0]?.unit, WITHIN).toBe("mm");
		const limit = { sensor_id: "relabelled", attribute_id: "level", above: 100, offline: false };
		await at(b, owner).ok("POST", "/api/me/thresholds", limit);
		await (await connect(b)).socket.close();
		await expect.poll(async () => (await sensor()).status, WITHIN).toBe("offline");
		await connect(b);
		await connect(a);

		expect(await stored(owner, "relabelled")).toEqual(values);
		const status = async () => (await owner.ok("GET", "/api/me/thresholds")).thresholds[0].status;
		await expect.poll(status, WITHIN).toMatchObject({ state: "ok" });
		const cleared = await owner.ok("PATCH", `${path}/attributes/level`, { unit: null });
		expect(cleared.sensor.attributes[0].unit).toBe("cm");
	});

	it("show a replay on every node only to those who may see its original", async () => {
		const source = await device(ann, "original");
		await source.send(span(0, 100), "level", Date.now() - 200_000);
		await source.send([100]);
		const { replay } = await ann.ok("POST", "/api/replays", { sensors: ["original"], loop: true });
		const path = `/api/sensors/${replay.sensors[0].sensor_id}`;
		expect([await at(b, ann).status(path), await bob.status(path)]).toEqual([200, 404]);
		expect((await at(b, ann).ok("GET", "/api/replays")).replays).toMatchObject([{ id: replay.id }]);
		await ann.ok("PATCH", "/api/sensors/original", { visibility: "public" });
		expect(await bob.status(path)).toBe(200);
		await at(b, ann).ok("DELETE", `/api/replays/${replay.id}`);
		await expect.poll(() => at(b, ann).status(path), WITHIN).toBe(404);
	});

	it("continue a long poll, an import and the simulator on either node", async () => {
		const poll = `/socket/longpoll?vsn=2.0.0&token=${encodeURIComponent(ann.token)}`;
		const session = `${poll}&token=${(await ann.ok("GET", poll)).token}`;
		const body = JSON.stringify(["1", "1", "viewer:poll", "phx_join", {}]);
		await b.request(session, { method: "POST", body, headers: { "content-type": "application/x-ndjson" } });
		expect((await at(b, ann).ok("GET", session)).messages[0]).toContain("phx_reply");

		const { id } = (
			await ann.ok("POST", "/api/imports?name=a.csv&wait=0", "time,level\n1700000000000,1\n1700000001000,2\n")
		).import;
		await expect
			.poll(async () => (await at(b, ann).ok("GET", `/api/imports/${id}`)).import.state, WITHIN)
			.toBe("done");
		const [{ sensor_id }] = (await ann.ok("GET", `/api/imports/${id}`)).import.sensors;
		await expect
			.poll(async () => JSON.stringify(await at(b, ann).ok("GET", "/api/sensors")), WITHIN)
			.toContain(sensor_id);

		const operator = await Caller.operator(a);
		const scenario = "/api/simulator/scenarios/one-person";
		await operator.ok("POST", `${scenario}/start`);
		expect((await at(b, operator).ok("POST", `${scenario}/pause`)).scenario).toMatchObject({
			running: true,
			paused: true,
		});
		await at(b, operator).ok("POST", `${scenario}/stop`);
		await operator.ok("PUT", "/api/admin/modules/NoveltyDetector", { mode: "off" });
		const { nodes } = await operator.ok("GET", "/api/admin/nodes");
		expect(
			nodes.flatMap(({ status }: { status: { singletons: string[] } }) => status.singletons).sort(),
		).toEqual(["history files", "leader", "simulator", "token expiry"]);
		for (const node of nodes)
			await expect
				.poll(async () => (await operator.ok("GET", `/api/admin/overview?node=${node.id}`)).modules, WITHIN)
				.toContainEqual(expect.objectContaining({ module: "NoveltyDetector", mode: "off" }));
	});

	it("let only the owner's import replace a deleted sensor, and keep none of its signals or grants", async () => {
		const path = "/api/sensors/redone";
		const send = (caller: Caller, signal: string) =>
			caller.send("POST", "/api/imports?name=r.csv&sensor=redone", `time,${signal}\n1700000000000,1\n`);
		const room = await ann.room(bob);
		await send(ann, "first");
		await ann.ok("POST", `${room.path}/sensors/redone`);
		await bob.ok("GET", path);
		await ann.ok("DELETE", path);
		await send(await Caller.user(b, "Cem"), "foreign");
		await ann.ok("POST", `${path}/restore`);
		await ann.ok("DELETE", path);
		await send(ann, "second");
		for (const server of [a, b]) {
			await expect
				.poll(async () => (await at(server, ann).send("GET", path)).body.sensor?.attributes, WITHIN)
				.toMatchObject([{ attribute_id: "second" }]);
			expect(await at(server, bob).status(path)).toBe(404);
		}
	});

	it("announce a shift, a rescaling and their undo to each other", async () => {
		const path = "/api/sensors/edited";
		await ann.ok("POST", "/api/imports?name=e.csv&sensor=edited", "time,level\n1700000000000,1\n");
		const last = async () => (await at(b, ann).send("GET", path)).body.sensor?.attributes[0].last_value;
		await expect.poll(last, WITHIN).toEqual({ timestamp: 1_700_000_000_000, payload: 1 });
		const { edit } = await ann.ok("POST", `${path}/samples/shift`, { by_ms: 5 });
		await ann.ok("POST", `${path}/samples/rescale`, { attribute: "level", factor: 3 });
		await expect.poll(last, WITHIN).toEqual({ timestamp: 1_700_000_000_005, payload: 3 });
		await ann.ok("POST", `${path}/edits/${edit.id}/undo`);
		await expect.poll(last, WITHIN).toEqual({ timestamp: 1_700_000_000_000, payload: 3 });
	});

	it.each([
		["announced on one and sent to the other", true],
		["sent to both at the same time", false],
	])("store a practice once that is %s", async (_, isAnnounced) => {
		const onA = await Caller.guest(a);
		const onB = at(b, onA);
		const room = await ann.room(onA);
		await onA.ok("PUT", `${room.path}/practice`);
		const [id, beats, from] = [uuidV7(Date.now()), pacedBeats(90_000), Date.now() - 100_000];
		const body = { ...finishedPractice(onA.id, from, 90_000, [beats]), feeling: { after: 4 } };
		if (isAnnounced) await onA.ok("POST", "/api/practice", { id, name: body.name, plan: body.plan });
		const senders = isAnnounced ? [onB] : [onA, onB];
		await Promise.all(senders.map((sender) => sender.ok("PUT", `/api/practice/${id}`, body)));

		for (const host of [ann, at(b, ann)]) {
			const { sessions } = await host.ok("GET", `/api/progress?person=${onA.id}`);
			expect(sessions).toMatchObject([{ id, from: body.from, results: { coherence: { problem: null } } }]);
			const [sensorId] = (await host.ok("GET", `/api/sessions/${id}`)).session.participants[0].sensors;
			const samplesOf = async (signal: string) =>
				(await host.ok("GET", `/api/sensors/${sensorId}/attributes/${signal}/history?from=0`)).samples;
			expect([await samplesOf("rr"), await samplesOf("feeling_after")]).toEqual([beats.values.length, 1]);
		}
	});

	it("give two people different tickets for one room at the same time", async () => {
		const { path } = await ann.room(bob);
		for (const _ of span(0, 5)) {
			const [hers, his] = await Promise.all([ann, bob].map((each) => each.ok("GET", `${path}/ticket`)));
			expect(hers.encoded).not.toBe(his.encoded);
		}
	});

	it("share guests, their sign-out, and the limit on wrong room codes", async () => {
		const guest = await Caller.guest(a);
		const room = await ann.room(at(b, guest));
		expect(await guest.status(room.path)).toBe(200);
		await at(b, guest).ok("POST", "/api/auth/leave");
		expect(await guest.status(room.path)).toBe(401);
		const guess = async (server: TestServer) =>
			(await at(server, bob).send("POST", "/api/rooms/join", { code: "AAAAAAAA" })).status;
		for (const _ of span(0, 10)) expect(await guess(a)).toBe(404);
		// The mailbox queries the other node, whose reply follows its counts on the link.
		await mailsTo(b, bob.email);
		expect(await guess(b)).toBe(429);
	});

	it("accept a TOTP code once", async () => {
		const [email, password] = ["totp@example.org", "good password"];
		const { key } = await enableTotp(await register(a, email, password), password);
		const browsers = [a, b].map((server) => new BrowserSession(server));
		for (const browser of browsers) await browser.post("/api/auth/sign-in/email", { email, password });
		const code = totpCode(key, 1);
		const replies = await Promise.all(
			browsers.map((each) => each.post("/api/auth/two-factor/verify-totp", { code })),
		);
		expect(replies.map(({ status }) => status).sort()).toEqual([200, 401]);
	});

	it("keep a deleted account's sensor from being fed on another node", async () => {
		const zoe = await Caller.user(a, "Zoe");
		const source = await device(at(b, zoe), "of-zoe");
		await source.send([1]);
		await zoe.ok("DELETE", "/api/me");
		await source.socket.closed;
		const operator = await Caller.operator(a);
		for (const server of [a, b]) expect(await at(server, operator).status("/api/sensors/of-zoe")).toBe(404);
	});

	it("keep a single server and a node with another secret out", async () => {
		const start = async (change: object) => {
			const server = await spawnServer({
				...rig.settings,
				DATA_DIR: temporaryDirectory(),
				DATABASE_WAIT_S: "0",
				...change,
			});
			await server.exited;
			return server.output;
		};
		const [single, stranger] = await Promise.all([
			start({ NATS_URL: "" }),
			start({ SECRET_KEY_BASE: "x".repeat(40) }),
		]);
		expect(single).toContain("run both as a cluster (NATS_URL)");
		expect(stranger).toContain("SECRET_KEY_BASE differs");
	});

	it("hand a playing room with its controller, document and visiting sensor to the other node on SIGTERM", async () => {
		const room = await ann.room();
		const host = await channel(ann, `room:${room.id}`, { live: true });
		await host.push("media", { do: "add", url: "https://media.invalid/a.mp3", title: "a" });
		await host.push("media", { do: "play" });
		await host.push("pacer", { do: "start" });
		await ann.ok("POST", `${room.path}/annotations`, { at: 1, data: { text: "kept" } });
		await (await device(ann, "visitor", { room_id: room.id })).send([1]);
		const watching = await channel(at(b, ann), `room:${room.id}`, { live: true });
		await waitUntil(() => watching.events("media").length > 0);
		const { player } = watching.events("media")[0];

		expect((await a.process.stop()).code).toBe(0);
		const again = await channel(at(b, ann), `room:${room.id}`, { live: true });
		await expect
			.poll(() => again.events("media").at(-1), WITHIN)
			.toMatchObject({
				items: [{ title: "a" }],
				player: { state: "playing", server_time_ms: player.server_time_ms },
				control: { holder: { id: ann.id }, free_at: null },
			});
		await expect
			.poll(() => again.events("pacer").at(-1), WITHIN)
			.toMatchObject({ run: { at_ms: watching.events("pacer")[0].run.at_ms } });
		expect(again.events("room_state")[0].sensors).toMatchObject([{ sensor_id: "visitor" }]);
		await at(b, ann).ok("POST", `${room.path}/annotations`, { at: 2, data: { text: "new" } });
		expect((await at(b, ann).ok("GET", `${room.path}/annotations`)).annotations).toHaveLength(2);
		await expect
			.poll(async () => (await at(b, ann).ok("GET", "/api/sensors/visitor")).sensor.status, WITHIN)
			.toBe("offline");
	});
});
