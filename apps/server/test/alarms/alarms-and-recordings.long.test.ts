import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { SensoctoSocket, SensorStream } from "@sensocto/client";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
beforeAll(async () => {
	server = await TestServer.launch({ AUTH_MODE: "open" });
});
afterAll(() => server.stop());

const call = async (method: string, path: string, body?: unknown) => {
	const headers = { "content-type": "application/json" };
	return server.request(path, {
		method,
		...(body === undefined ? {} : { headers, body: JSON.stringify(body) }),
		// biome-ignore lint/suspicious/noExplicitAny: tests access arbitrary response fields
	}) as Promise<{ status: number; body: any }>;
};
const signal = { sensor_id: "oven", attribute_id: "temperature" };
const attention = async () => (await server.sensor("belt"))?.attention_level;

it("raises one alarm soon after a value crosses a bound, and clears it inside the margin", async () => {
	const posted: { event: string }[] = [];
	const program = createServer(async (request, response) => {
		posted.push((await json(request)) as { event: string });
		response.end();
	});
	await once(program.listen(0, "127.0.0.1"), "listening");
	const socket = new SensoctoSocket(server.url);
	socket.connect();
	const stream = new SensorStream(socket, {
		sensorId: "oven",
		sensorName: "Oven",
		sensorType: "climate",
		connectorId: "kitchen",
		connectorName: "Kitchen",
		connectorType: "test",
		attributes: { temperature: { attribute_type: "temperature", sampling_rate: 1, unit: "°C" } },
		provenance: "real",
	});
	await stream.open();
	stream.record("temperature", 20, Date.now());
	await waitUntil(async () => (await server.sensor("oven"))?.attributes.length === 1, { what: "the signal" });

	const webhook = `http://127.0.0.1:${(program.address() as AddressInfo).port}/`;
	const { body } = await call("POST", "/api/me/thresholds", { ...signal, above: 100, margin: 5, webhook });
	const { id } = body.threshold;
	const alarm = async () => (await call("GET", "/api/me/thresholds")).body.thresholds[0].alarm;
	expect(await alarm()).toBeNull();

	stream.record("temperature", 101, Date.now());
	await waitUntil(async () => (await alarm()) !== null, { what: "an alarm" });
	for (const value of [99, 102]) stream.record("temperature", value, Date.now());
	expect(await alarm()).toMatchObject({ value: 101, ended_at: null, acknowledged: false, silent: false });
	stream.record("temperature", 80, Date.now());
	await waitUntil(async () => (await alarm()).ended_at !== null, { what: "its end" });
	expect(await alarm()).toMatchObject({ value: 101 });
	await waitUntil(() => posted.length === 2, { what: "both to be told" });
	expect(posted.map(({ event }) => event)).toEqual(["raised", "ended"]);

	await call("PATCH", `/api/me/thresholds/${id}`, { acknowledged: true, muted_for_min: 60 });
	expect(await alarm()).toBeNull();
	stream.record("temperature", 130, Date.now());
	await waitUntil(async () => (await alarm()) !== null, { what: "a muted alarm" });
	expect(await alarm()).toMatchObject({ value: 130, silent: true });
	await stream.close();
	await socket.close();
	program.close();
	expect(posted).toHaveLength(2);
});

it("rejects thresholds with an empty range or an unknown sensor", async () => {
	expect((await call("POST", "/api/me/thresholds", signal)).status).toBe(422);
	expect((await call("POST", "/api/me/thresholds", { ...signal, above: 1, below: 2 })).status).toBe(400);
	expect((await call("POST", "/api/me/thresholds", { ...signal, sensor_id: "moon", above: 1 })).status).toBe(
		404,
	);
	const unknown = "/api/me/thresholds/018f0000-0000-7000-8000-000000000000";
	expect((await call("DELETE", unknown)).body).toMatchObject({ error: "threshold_not_found" });
});

it("keeps thresholds and recordings across a restart, and a recording holds attention until it ends", async () => {
	await call("POST", "/api/sensors/belt/data", { heartrate: 70 });
	const { body } = await call("POST", "/api/recordings", { name: "Evening", sensors: ["belt"] });
	const { id, from, to } = body.recording;
	expect(to).toBeNull();
	expect(await attention()).toBe("medium");
	await server.process.stop(60_000);
	server = await TestServer.launch({ AUTH_MODE: "open", DATA_DIR: server.dataDir });
	const { thresholds } = (await call("GET", "/api/me/thresholds")).body;
	expect(thresholds).toMatchObject([{ above: 100, margin: 5, alarm: { value: 130 } }]);

	await call("POST", "/api/sensors/belt/data", { heartrate: 71 });
	expect(await attention()).toBe("medium");
	const ended = (await call("PATCH", `/api/recordings/${id}`, { ended: true })).body.recording;
	expect(Date.parse(ended.to)).toBeGreaterThan(Date.parse(from));
	expect(await attention()).toBe("none");
	// The recording ended only once.
	const renamed = await call("PATCH", `/api/recordings/${id}`, { ended: true, name: "Dusk" });
	expect(renamed.body.recording).toEqual({ ...ended, name: "Dusk" });
});

it("saves a past time range as a recording, and rejects an invalid range", async () => {
	const past = { name: "Then", sensors: ["belt"], from: "2026-01-01T10:00:00Z" };
	const made = await call("POST", "/api/recordings", { ...past, to: "2026-01-01T11:00:00Z" });
	expect(made.body.recording.to).toBe("2026-01-01T11:00:00.000Z");
	expect((await call("POST", "/api/recordings", { ...past, to: "2026-01-01T09:00:00Z" })).status).toBe(422);
	expect((await call("POST", "/api/recordings", { name: "x", sensors: ["moon"] })).status).toBe(404);
	const { recordings } = (await call("GET", "/api/recordings")).body;
	expect(recordings.map(({ name }: { name: string }) => name)).toEqual(["Dusk", "Then"]);
	await call("DELETE", `/api/recordings/${made.body.recording.id}`);
	expect((await call("GET", "/api/recordings")).body.recordings).toHaveLength(1);

	const { room } = (await call("POST", "/api/rooms", { name: "Kitchen" })).body;
	const known = (await call("GET", "/api/me/export")).body;
	expect(known.rooms).toMatchObject([{ id: room.id, name: "Kitchen", role: "owner" }]);
	expect(known.recordings).toMatchObject([{ name: "Dusk", sensors: ["belt"] }]);
	expect(known.thresholds).toMatchObject([{ ...signal, above: 100 }]);
});

it("requires a threshold to keep a bound, and releases what an operator deletes", async () => {
	const { threshold } = (await call("POST", "/api/me/thresholds", { ...signal, above: 300 })).body;
	expect(
		(await call("PATCH", `/api/me/thresholds/${threshold.id}`, { above: null, offline: false })).status,
	).toBe(400);
	await call("DELETE", `/api/admin/resources/thresholds/${threshold.id}`);
	expect((await call("GET", "/api/me/thresholds")).body.thresholds).toHaveLength(1);

	const { recording } = (await call("POST", "/api/recordings", { name: "Left on", sensors: ["belt"] })).body;
	expect(await attention()).toBe("medium");
	await call("DELETE", `/api/admin/resources/recordings/${recording.id}`);
	expect(await attention()).toBe("none");
});

it("names the exceeded limit when an account has too many thresholds or recordings", async () => {
	for (;;) {
		const { body, status } = await call("POST", "/api/me/thresholds", { ...signal, above: 500 });
		if (status === 200) continue;
		expect([status, body.error, body.details]).toEqual([409, "too_many_thresholds", { limit: 100 }]);
		expect(body.message).toContain("The limit is 100.");
		break;
	}

	const past = { sensors: ["belt"], from: "2026-01-01T10:00:00Z", to: "2026-01-01T11:00:00Z" };
	await call("POST", "/api/recordings", { ...past, name: "First" });
	await queryDatabase(
		server.dataDir,
		`insert into recordings (id, owner_id, name, sensors, from_at, to_at)
		 select gen_random_uuid(), owner_id, name, sensors, from_at, to_at
		 from (select * from recordings limit 1) one, generate_series(1, 9999)`,
	);
	const refused = await call("POST", "/api/recordings", { ...past, name: "Last" });
	expect([refused.status, refused.body.error, refused.body.details]).toEqual([
		409,
		"too_many_recordings",
		{ limit: 10_000 },
	]);
});
