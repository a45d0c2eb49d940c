import { DurableStream, SensoctoSocket, SensorStream } from "@sensocto/client";
import { systemClock } from "@sensocto/supervision";
import { freePort, waitUntil } from "@sensocto/testkit";
import mqtt from "mqtt";
import { afterAll, beforeAll, expect, it } from "vitest";
import { withLaunchLock } from "../../src/infrastructure/database/embedded/launch-lock.ts";
import { AUTH_REQUIRED, Caller, mailsTo, push } from "../harness/access-fixture.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { Observer } from "../harness/observer.ts";

const mqttPort = await freePort();
let rig: CrashRig;
let ann: Caller;
beforeAll(async () => {
	rig = await CrashRig.create({ ...AUTH_REQUIRED, MQTT_PORT: String(mqttPort) });
	ann = await Caller.user(await rig.start());
});
afterAll(() => rig.dispose());

/** Runs `work` while the database is down and cannot be relaunched. */
const duringOutage = (work: () => Promise<void>): Promise<void> =>
	withLaunchLock(rig.cluster, systemClock, 30_000, async () => {
		await rig.killDatabase();
		await work();
	});

it("keeps the owner of a sensor that first appears during an outage, across a restart", async () => {
	const device = await ann.socket();
	await duringOutage(async () => {
		expect(await push(device, "sensor:patient", "phx_join")).toHaveProperty("ok");
		expect(await push(device, "sensor:patient", "data", { data: { heartrate: 83 } })).toHaveProperty("ok");
		await rig.server.process.stop(60_000);
	});
	const stranger = await Caller.guest(await rig.start());
	await stranger.feed("patient", { heartrate: 55 });
	expect((await stranger.send("GET", "/api/export?sensors=patient")).body).not.toMatch(/,83\b/);
	expect(await ann.ok("GET", "/api/sensors/patient/access")).toMatchObject({
		owner: "you",
		visibility: "room",
	});
	await waitUntil(
		async () => (await ann.send("PATCH", "/api/sensors/patient", { visibility: "private" })).status === 200,
	);
	expect(await ann.ok("GET", "/api/export?sensors=patient")).toMatch(/,83\b/);
	expect(await rig.query("select owner_id from sensors where external_id = 'patient'")).toEqual([
		{ owner_id: ann.id },
	]);
});

it("delivers an alarm by email during an outage", async () => {
	const device = await ann.socket();
	await push(device, "sensor:pulse", "phx_join");
	await push(device, "sensor:pulse", "data", { data: { heartrate: 70 } });
	await ann.ok("POST", "/api/me/thresholds", {
		sensor_id: "pulse",
		attribute_id: "heartrate",
		above: 150,
		mail: true,
	});
	await push(device, "viewer:v", "phx_join", { directory: true });
	// The mailbox needs a token, which the restarted server must have seen before the outage.
	await mailsTo(rig.server, ann.email);
	await duringOutage(async () => {
		await push(device, "sensor:pulse", "data", { data: { heartrate: 190 } });
		await device.received.find(({ event }) => event === "alarms", "the alarm");
		await waitUntil(async () =>
			(await mailsTo(rig.server, ann.email)).some((text) => text.includes("reached 190")),
		);
	});
});

it("keeps sessions through an outage, except those that end just before or during it", async () => {
	await rig.healthy();
	const revoked = await Caller.user(rig.server);
	const leaving = await Caller.user(rig.server);
	const statusOf = async (caller: Caller) => (await caller.send("GET", "/api/me")).status;
	const me = await ann.ok("GET", "/api/me");
	await statusOf(leaving);
	await statusOf(revoked);
	await revoked.ok("POST", "/api/auth/revoke-sessions", {});
	await duringOutage(async () => {
		expect(await ann.ok("GET", "/api/me")).toEqual(me);
		expect(await push(await ann.socket(), "viewer:v", "phx_join", { directory: true })).toHaveProperty("ok");
		await leaving.ok("POST", "/api/auth/leave", {});
		expect([await statusOf(revoked), await statusOf(leaving)]).toEqual([503, 401]);
	});
	await rig.healthy();
	await expect
		.poll(() => rig.query(`select id from sessions where token = '${leaving.token!.split(".")[0]}'`), {
			timeout: 20_000,
		})
		.toEqual([]);
	expect(await statusOf(leaving)).toBe(401);
});

it("evaluates devices that send requests or reconnect with a recent token during an outage, unless it is revoked", async () => {
	await rig.healthy();
	const create = () => ann.ok("POST", "/api/me/tokens", { name: "device" });
	const [valid, revoked] = [await create(), await create()];
	const post = async ({ token }: { token: string }, watts: number) =>
		(await new Caller(rig.server, token).send("POST", "/api/sensors/oven/data", { watts })).status;
	const publish = async (watts: number) => {
		const client = await mqtt.connectAsync(
			`mqtt://127.0.0.1:${mqttPort}`,
			{ username: "ann", password: valid.token },
			false,
		);
		await client.publishAsync("sensocto/kettle/watts", String(watts), { qos: 1 });
		await client.endAsync();
	};
	await Promise.all([post(valid, 1), post(revoked, 1), publish(1)]);
	for (const sensor_id of ["oven", "kettle"])
		await ann.ok("POST", "/api/me/thresholds", { sensor_id, attribute_id: "watts", above: 100, mail: true });
	await ann.ok("DELETE", `/api/me/tokens/${revoked.id}`);
	await duringOutage(async () => {
		expect(await post(valid, 871)).toBe(200);
		// A backend can outlive the killed database's main process, and answer one more query.
		const statuses = new Set<number>();
		await waitUntil(async () => statuses.add(await post(revoked, 1)).has(503), { intervalMs: 500 });
		expect([...statuses].filter((status) => status !== 401)).toEqual([503]);
		await publish(872);
		await expect
			.poll(async () => String(await mailsTo(rig.server, ann.email)), { timeout: 20_000 })
			.toMatch(/reached 87[12].*reached 87[12]/s);
	});
	await rig.healthy();
});

it("lets a SensorStream reconnect during an outage, and stores each of its samples once", async () => {
	const params = { token: ann.token };
	const socket = new SensoctoSocket(rig.url, { params });
	const names = { sensorName: "Mat", sensorType: "mat", connectorId: "mat", connectorName: "Mat" };
	const stream = new SensorStream(socket, {
		...names,
		connectorType: "test",
		sensorId: "mat",
		attributes: {},
		provenance: "real",
	});
	const start = Date.now();
	const send = async (value: number): Promise<void> => {
		stream.record("steps", value, start + value);
		stream.flush();
		await waitUntil(async () =>
			JSON.stringify(await ann.ok("GET", "/api/sensors/mat")).includes(String(start + value)),
		);
	};
	socket.connect();
	await stream.open();
	await send(1);
	await stream.drained();
	await duringOutage(async () => {
		await send(2);
		await send(3);
		socket.reconnect();
		await send(4);
	});
	await stream.drained();
	const history = await ann.ok(
		"GET",
		`/api/sensors/mat/attributes/steps/history?from=${start}&to=${start + 9}`,
	);
	expect(history.v).toEqual([1, 2, 3, 4]);
	await socket.close();
});

it("evaluates MQTT with QoS 1, and a durable stream that outgrows its buffer, during an outage", async () => {
	const params = { token: ann.token };
	const socket = new SensoctoSocket(rig.url, { params });
	const names = {
		sensorName: "Belt",
		sensorType: "belt",
		connectorId: "belt",
		connectorName: "Belt",
		connectorType: "test",
	};
	const stream = new DurableStream(
		socket,
		{ ...names, sensorId: "belt", attributes: {}, provenance: "real" },
		{ bufferSamples: 40 },
	);
	const start = Date.now();
	let count = 0;
	const record = (value: number): void => {
		stream.record("steps", value, start + count++);
		stream.flush();
	};
	socket.connect();
	await stream.open();
	const observer = await Observer.open(rig.url, "watcher", ["belt"], 0, params);
	record(0);
	await stream.drained();
	await ann.ok("POST", "/api/me/thresholds", { sensor_id: "belt", attribute_id: "steps", above: 150 });
	const plug = await mqtt.connectAsync(`mqtt://127.0.0.1:${mqttPort}`, {
		username: "ann",
		password: ann.token,
	});
	await plug.publishAsync("sensocto/plug/power", "7", { qos: 1 });
	await ann.ok("POST", "/api/me/thresholds", { sensor_id: "plug", attribute_id: "power", above: 1_000 });
	const viewer = await ann.socket();
	await push(viewer, "viewer:v", "phx_join", { directory: true });
	await duringOutage(async () => {
		for (let round = 0; round < 4; round++) {
			for (let k = 0; k < 15; k++) record(count);
			await observer.until("belt", "steps", count);
		}
		record(171);
		for (const watts of ["8", "1800"]) await plug.publishAsync("sensocto/plug/power", watts, { qos: 1 });
		await viewer.received.find(
			({ event, payload }) => event === "alarms" && /"value":171.*"value":1800/.test(JSON.stringify(payload)),
			"the alarm",
		);
		expect(stream.storedSamples).toBe(1);
	});
	await stream.drained();
	expect([stream.storedSamples, stream.lostSamples]).toEqual([count, 0]);
	await Promise.all([socket.close(), observer.close(), plug.endAsync()]);
});
