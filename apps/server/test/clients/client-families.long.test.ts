import type { BackpressureConfig } from "@sensocto/protocol";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Observer } from "../harness/observer.ts";
import { outcome, RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

const T0 = 1_700_000_000_000;

let server: TestServer;
const sockets: RawSocket[] = [];
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server?.stop());
afterEach(async () => {
	for (const socket of sockets.splice(0)) await socket.close();
});

async function open(query = ""): Promise<RawSocket> {
	const socket = await RawSocket.open(server.socketUrl(query));
	sockets.push(socket);
	return socket;
}

const connectorJoin = (id: string, type: string, ref: string) => ({
	topic: `sensocto:connector:${id}`,
	event: "phx_join",
	payload: {
		connector_id: id,
		connector_name: `${type} connector`,
		connector_type: type,
		features: [],
		bearer_token: "",
	},
	ref,
});

const sensorJoin = (id: string, ref: string, overrides: Record<string, unknown> = {}) => ({
	topic: `sensocto:sensor:${id}`,
	event: "phx_join",
	payload: {
		connector_id: "c",
		connector_name: "c",
		sensor_id: id,
		sensor_name: id,
		sensor_type: "generic",
		attributes: {},
		sampling_rate: 10,
		batch_size: 5,
		bearer_token: "",
		...overrides,
	},
	ref,
});

const measurement = (id: string, ref: string, payload: unknown, attribute_id = "heartrate") => ({
	topic: `sensocto:sensor:${id}`,
	event: "measurement",
	payload: { attribute_id, payload, timestamp: T0 },
	ref,
});

describe("existing clients", () => {
	it("Rust: an unescaped token in the URL, an immediate heartbeat with ref 0, and a configuration that it can parse", async () => {
		const socket = await open("vsn=1.0.0&token=abc.d+e/f==");
		expect((await socket.ask({ topic: "phoenix", event: "heartbeat", ref: "0" })).frame).toEqual({
			topic: "phoenix",
			event: "phx_reply",
			payload: { status: "ok", response: {} },
			ref: "0",
		});
		expect(outcome(await socket.ask(connectorJoin("rusty", "rust", "1")))).toEqual({ ok: {} });
		expect(outcome(await socket.ask(sensorJoin("rust-1", "2")))).toEqual({ ok: {} });
		const { payload } = await socket.received.next(({ event }) => event === "backpressure_config");
		const config = payload as BackpressureConfig;
		expect(["none", "low", "medium", "high"]).toContain(config.attention_level);
		expect(["normal", "elevated", "high", "critical"]).toContain(config.system_load);
		for (const field of ["recommended_batch_window", "recommended_batch_size", "timestamp"] as const) {
			expect(Number.isSafeInteger(config[field]) && config[field] >= 0).toBe(true);
		}
	});

	it("Unity: an empty connector id, awaited replies, and a subscription with five keys", async () => {
		const socket = await open();
		await socket.ask(connectorJoin("unity-c", "unity", "1"));
		expect(
			outcome(await socket.ask(sensorJoin("unity-1", "2", { connector_id: "", attributes: ["heartrate"] }))),
		).toEqual({ ok: {} });
		expect(outcome(await socket.ask(measurement("unity-1", "3", 71)))).toEqual({ ok: {} });
		const subscriber = await open();
		const five = {
			connector_id: "",
			connector_name: "U",
			sensor_id: "unity-1",
			sensor_type: "receiver",
			bearer_token: "",
		};
		const joined = await subscriber.ask({
			topic: "sensocto:sensor:unity-1",
			event: "phx_join",
			payload: five,
			ref: "1",
		});
		expect(outcome(joined)).toEqual({ ok: {} });
		const forwarded = await subscriber.received.next(({ event }) => event === "measurement");
		expect(forwarded.payload).toEqual({ attribute_id: "heartrate", payload: 71, timestamp: T0 });
	});

	it("Python and Unity: the plain configuration, regardless of their connector type", async () => {
		for (const type of ["iot", "mobile", "web"]) {
			const socket = await open();
			await socket.ask(connectorJoin(`${type}-q7`, type, "1"));
			await socket.ask(sensorJoin(`${type}-q7`, "2"));
			const { payload } = await socket.received.next(({ event }) => event === "backpressure_config");
			expect(payload).not.toHaveProperty("system_load");
			for (const value of Object.values(payload as object)) expect(typeof value).not.toBe("object");
		}
	});

	it("Unity with type mobile and no connector id: connects, and gets an immediate reply to every message", async () => {
		const socket = await open();
		expect(outcome(await socket.ask(connectorJoin("", "mobile", "1")))).toEqual({ ok: {} });
		expect(outcome(await socket.ask(sensorJoin("unity-8", "2", { connector_id: "" })))).toEqual({ ok: {} });
		expect(outcome(await socket.ask(measurement("unity-8", "3", 71)))).toEqual({ ok: {} });
		const batch = [{ attribute_id: "heartrate", payload: 72, timestamp: T0 + 1 }];
		const topic = "sensocto:sensor:unity-8";
		expect(
			outcome(await socket.ask({ topic, event: "measurements_batch", payload: batch, ref: "4" })),
		).toEqual({ ok: {} });
		expect((await server.sensor("unity-8"))!.connector_id).toMatch(/\S/);
	});

	it("the official client: gets a reply to its `data` push", async () => {
		const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2);
		sockets.push(socket);
		const topic = "sensor:q9";
		await socket.ask({ topic, event: "phx_join", ref: "1", joinRef: "1" });
		const payload = { data: { temp: 23.5 } };
		const answer = await socket.ask({ topic, event: "data", payload, ref: "2", joinRef: "1" });
		expect(outcome(answer)).toEqual({ ok: {} });
		for (const ref of ["3", "4"]) {
			const named = await socket.ask({
				topic,
				event: "data",
				ref,
				joinRef: "1",
				payload: { data: { "Wind speed": 3 } },
			});
			expect(outcome(named)).toHaveProperty("ok");
		}
	});

	it("a gateway that identifies itself once: its sensors are attributed to it", async () => {
		const socket = await open();
		await socket.ask(connectorJoin("gateway", "greenhouse", "1"));
		const nameless = { connector_id: "gateway", connector_name: undefined };
		expect(outcome(await socket.ask(sensorJoin("bed-9", "2", nameless)))).toEqual({ ok: {} });
		expect((await server.sensor("bed-9"))!.connector_name).toBe("greenhouse connector");
	});

	it("simulator.py: no connector channel, unix times as refs, no heartbeat, attributes as an array", async () => {
		const socket = await open();
		const id = "Alice:heartrate";
		const observer = await Observer.open(server.url, "q3", [id]);
		const ref = () => String(Date.now() / 1000);
		const joinRef = ref();
		const answer = await socket.ask(
			sensorJoin(id, joinRef, { attributes: ["heartrate"], bearer_token: "fake" }),
		);
		expect(answer.ref).toBe(joinRef);
		for (let i = 0; i < 10; i++) socket.send(measurement(id, ref(), 60 + i));
		expect((await observer.until(id, "heartrate", 10)).map(({ value }) => value)).toEqual(
			Array.from({ length: 10 }, (_, i) => 60 + i),
		);
		await observer.close();
	});

	it("buttplug: colons in the id, attributes as an array of objects, disconnect before the leave", async () => {
		const socket = await open();
		const id = "buttplug:0:Dev_Name";
		const attributes = [{ attribute_id: "vibrate", attribute_type: "buttplug", sampling_rate: 10 }];
		expect(outcome(await socket.ask(sensorJoin(id, "1", { sensor_type: "buttplug", attributes })))).toEqual({
			ok: {},
		});
		socket.send(measurement(id, "2", { speed: 0.5 }, "vibrate"));
		socket.send({ topic: `sensocto:sensor:${id}`, event: "disconnect", ref: "3" });
		await socket.ask({ topic: `sensocto:sensor:${id}`, event: "phx_leave", ref: "4" });
		expect(socket.received.all.some(({ ref }) => ref === "2" || ref === "3")).toBe(false);
		expect((await server.sensor(id))!.attributes[0]).toMatchObject({
			attribute_id: "vibrate",
			attribute_type: "buttplug",
		});
	});

	it("web connector: an offline queue of 10 000 measurements arrives as one batch", async () => {
		const socket = await open();
		await socket.ask(sensorJoin("web-1", "1", { sensor_type: "html5", batch_size: 1 }));
		const queue = Array.from({ length: 10_000 }, (_, i) => ({
			attribute_id: "geolocation",
			payload: { latitude: 47 + i / 1e6, longitude: 8.31, accuracy: 6.5, status: "high_accuracy" },
			timestamp: T0 + i,
		}));
		socket.send({ topic: "sensocto:sensor:web-1", event: "measurements_batch", payload: queue, ref: "2" });
		await socket.ask({ topic: "sensocto:sensor:web-1", event: "ping", ref: "3" });
		expect(socket.received.all.some(({ ref }) => ref === "2")).toBe(false);
		expect((await server.sensor("web-1"))!.attributes[0]!.last_value).toEqual({
			timestamp: T0 + 9_999,
			payload: { latitude: 47.009999, longitude: 8.31, accuracy: 6.5, status: "high_accuracy" },
		});
	});

	it("Three.js and Rust after a reconnect: messages to a sensor that was not rejoined get an error", async () => {
		const socket = await open();
		await socket.ask(connectorJoin("three", "typescript", "1"));
		const answer = await socket.ask(measurement("three-1", "2", 70));
		expect(outcome(answer)).toMatchObject({ error: { reason: "unmatched topic" } });
		expect((answer.payload as { response: { message: string } }).response.message).toContain(
			"Join the topic first",
		);
	});
});
