import { once } from "node:events";
import { createConnection } from "node:net";
import type { MessageMapping, UnrecognisedMessage } from "@sensocto/protocol/schemas";
import { freePort, waitUntil } from "@sensocto/testkit";
import mqtt, { type IClientOptions, type MqttClient } from "mqtt";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { Observer } from "../harness/observer.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let port: number;
const clients: MqttClient[] = [];

async function launch(settings: Record<string, string> = {}): Promise<void> {
	port = await freePort();
	server = await TestServer.launch({ MQTT_PORT: String(port), ...settings });
}

/** The client of the npm package `mqtt`. */
function connect(options: IClientOptions = {}): Promise<MqttClient> {
	return mqtt
		.connectAsync(`mqtt://127.0.0.1:${port}`, { reconnectPeriod: 0, ...options }, false)
		.then((client) => {
			clients.push(client);
			client.on("error", () => {}); // The tests check how the connection ended instead.
			return client;
		});
}

/** Connects with the last will by which Mosquitto's bridge reports its state. */
const connectBridge = () =>
	connect({ will: { topic: "$SYS/broker/connection/shed/state", payload: Buffer.from("0"), retain: true } });

const closing = (client: MqttClient) => new Promise<void>((resolve) => client.once("close", resolve));

const statusOf = async (id: string) => (await server.sensor(id))?.status;

afterEach(async () => {
	for (const client of clients.splice(0)) await client.endAsync(true);
});

describe("MQTT devices", () => {
	beforeAll(() => launch());
	afterAll(() => server?.stop());

	it.each([4, 5] as const)("are ordinary live sensors with protocol version %i", async (protocolVersion) => {
		const id = `mq1-${protocolVersion}`;
		const observer = await Observer.open(server.url, id, [id]);
		const device = await connect({ protocolVersion });
		const sent = Array.from({ length: 300 }, (_, n) => n);
		await Promise.all(
			sent.map((n) => device.publishAsync(`sensocto/${id}/steps`, String(n), { qos: (n % 3) as 0 | 1 | 2 })),
		);
		expect((await observer.until(id, "steps", 300)).map(({ value }) => value)).toEqual(sent);
		expect(await statusOf(id)).toBe("online");
		await device.endAsync();
		await waitUntil(async () => (await statusOf(id)) === "disconnected", {
			what: "the sensor without its device",
		});
		await observer.close();
	});

	it("receive the requested interval and the reasons for rejections", async () => {
		const device = await connect({ protocolVersion: 5 });
		const notices = new Map<string, { reason?: string; recommended_batch_window?: number }>();
		device.on("message", (topic, payload) => notices.set(topic, JSON.parse(String(payload))));
		await device.subscribeAsync("sensocto/mq2/#");
		await device.publishAsync("sensocto/mq2/temp", "20", { qos: 1 });
		const observer = await Observer.open(server.url, "mq2", ["mq2"]);
		const config = () => notices.get("sensocto/mq2/backpressure_config")?.recommended_batch_window;
		await waitUntil(() => config() === 100, { what: "the window for a sensor that somebody looks at" });
		await expect(device.publishAsync("sensocto/mq2", "20", { qos: 1 })).rejects.toMatchObject({ code: 0x99 });
		await waitUntil(() => notices.has("sensocto/mq2/refused"), { what: "the refusal" });
		expect(notices.get("sensocto/mq2/refused")).toMatchObject({
			error: "unreadable_data",
			topic: "sensocto/mq2",
		});
		await expect(device.publishAsync("elsewhere", "20", { qos: 1 })).rejects.toMatchObject({ code: 0x90 });
		await observer.close();
	});

	it.each([4, 5] as const)(
		"may subscribe to command topics, which receive nothing (version %i)",
		async (protocolVersion) => {
			const [bridge, other] = [await connect({ protocolVersion }), await connect()];
			const received: string[] = [];
			bridge.on("message", (topic) => received.push(topic));
			const commands = ["zigbee2mqtt/#", "homeassistant/status", "board/+/set", "sensocto/a/b/c"];
			const marker = `sensocto/marker${protocolVersion}/steps`;
			expect((await bridge.subscribeAsync([...commands, marker])).map(({ qos }) => qos)).toEqual([
				0, 0, 0, 0, 0,
			]);
			await other.publishAsync("zigbee2mqtt/lamp/set", '{"state":"ON"}', { qos: 1 });
			await other.publishAsync("zigbee2mqtt/lamp", '{"power":3}', { qos: 1 });
			await other.publishAsync(marker, "1", { qos: 1 });
			await expect.poll(() => received).toEqual([marker]);
		},
	);

	it("get the last value for every subscription, also a repeated or overlapping one", async () => {
		await (await connect()).publishAsync("sensocto/again/temp", "20", { qos: 1 });
		const client = await connect({ resubscribe: false });
		const retained: boolean[] = [];
		client.on("message", (_topic, _payload, { retain }) => retained.push(retain));
		for (const filter of ["temp", "temp", "#"]) await client.subscribeAsync(`sensocto/again/${filter}`);
		await expect.poll(() => retained).toEqual([true, true, true]);
	});

	it("are refused a persistent session without a client id, and topic aliases", async () => {
		const replyTo = async (hex: string): Promise<string> => {
			const socket = createConnection(port, "127.0.0.1").setEncoding("hex");
			let reply = "";
			socket.on("data", (chunk) => (reply += chunk)).write(hex, "hex");
			await once(socket, "close");
			return reply;
		};
		expect(await replyTo("100c00044d5154540400003c0000")).toBe("20020002");
		expect(await replyTo("100d00044d5154540502003c000000" + "30080001610323000131")).toMatch(/e00.94/);
	});

	it("can declare the origin of their samples", async () => {
		const device = await connect();
		await device.publishAsync("sensocto/mq3/join", '{"provenance": "simulated", "sensor_name": "Third"}');
		await device.publishAsync("sensocto/mq3/temp", "20", { qos: 1 });
		expect(await server.sensor("mq3")).toMatchObject({ provenance: "simulated", sensor_name: "Third" });
	});

	it("stay offline after a last will that a bridge passes on, even if a retained value follows", async () => {
		const bridge = await connectBridge();
		await bridge.publishAsync("sensocto/coop/temp", "12.5", { qos: 1 });
		await bridge.publishAsync("sensocto/coop/status", "offline", { qos: 1 });
		expect(await statusOf("coop")).toBe("disconnected");
		await bridge.publishAsync("sensocto/coop/humidity", "40", { qos: 1, retain: true });
		expect(await statusOf("coop")).toBe("disconnected");
		await bridge.publishAsync("sensocto/coop/temp", "13", { qos: 1 });
		expect(await statusOf("coop")).toBe("online");
	});

	it("count as active when they wake up and repeat a retained value", async () => {
		const wake = async () => {
			await (await connect()).publishAsync("cellar/sensor/temp/state", "11.5", { qos: 1, retain: true });
			return (await server.sensor("cellar"))!.last_seen_at;
		};
		const first = await wake();
		await expect.poll(wake).toBeGreaterThan(first!);
	});

	it("have a retained message stored once, however often their bridge replays it", async () => {
		const time = Math.floor(Date.now() / 1_000 - 3 * 86_400) * 1_000;
		const old = JSON.stringify({ Time: new Date(time).toISOString(), ENERGY: { Power: 874 } });
		const observer = await Observer.open(server.url, "mq6", ["mq6"]);
		for (const values of [[1], [1], [1, 1], [2]]) {
			const device = await connectBridge();
			await device.publishAsync("tele/dead/SENSOR", old, { qos: 1, retain: true });
			for (const value of values)
				await device.publishAsync("sensocto/mq6/steps", String(value), { qos: 1, retain: true });
		}
		expect((await observer.until("mq6", "steps", 3)).map(({ value }) => value)).toEqual([1, 1, 2]);
		expect((await server.sensor("dead"))!.attributes[0]!.last_value).toEqual({
			payload: 874,
			timestamp: time,
		});
		await observer.close();
	});

	it("have their unrecognised messages listed without secrets, and stored once they are mapped", async () => {
		const device = await connect({ protocolVersion: 5 });
		const time = Date.now() - 5_000;
		const publish = () =>
			device.publishAsync("shed/mq7", JSON.stringify({ ts: time, a: [{ f: 212 }], password: "p" }), {
				qos: 1,
			});
		const fields = async () => {
			const { messages } = (await server.request("/api/unrecognised-messages")).body as {
				messages: UnrecognisedMessage[];
			};
			return messages.find(({ topic }) => topic === "shed/mq7")?.fields.map(({ path }) => path);
		};
		const map = (path: string) =>
			server.request("/api/message-mappings", {
				method: "POST",
				headers: { "content-type": "application/json" },
				body: JSON.stringify({ topic: "shed/mq7", path, sensor_id: "mq7", attribute_id: "temp", unit: "°F" }),
			});
		await expect(publish()).rejects.toMatchObject({ code: 0x90 });
		expect(await fields()).toEqual(["$.ts", "$.a[0].f"]);
		expect((await map("$..a")).status).toBe(400);
		const { mapping } = (await map("$['a'][0].f")).body as { mapping: MessageMapping };
		expect((await map("$.ts")).body).toMatchObject({ error: "signal_already_mapped" });
		await publish();
		expect((await server.sensor("mq7"))!.attributes[0]).toMatchObject({
			unit: "°F",
			last_value: { payload: 212, timestamp: time },
		});
		expect(await fields()).toEqual(["$.ts"]);
		await server.request(`/api/message-mappings/${mapping.id}`, { method: "DELETE" });
		await expect(publish()).rejects.toMatchObject({ code: 0x90 });
	});

	it("disconnect on their last will, or when another client takes their name", async () => {
		const gateway = await connect({ clientId: "gateway" });
		await gateway.publishAsync("tele/plug/SENSOR", '{"ENERGY": {"Power": 12}}', { qos: 1 });
		await gateway.publishAsync("desk/sensor/co2/state", "612", { qos: 1 });
		await gateway.publishAsync("tele/plug/LWT", "Offline", { qos: 1 });
		expect(await statusOf("plug")).toBe("disconnected");
		expect(await statusOf("desk")).toBe("online");
		const closed = closing(gateway);
		await connect({ clientId: "gateway" });
		await closed;
		await waitUntil(async () => (await statusOf("desk")) === "disconnected", {
			what: "the sensor of the first",
		});
	});

	it("keep their announced units, for an earlier value and after a restart", async () => {
		const publish = async (topic: string, payload: unknown) =>
			(await connect()).publishAsync(topic, JSON.stringify(payload), { qos: 1, retain: true });
		const last = async (id: string) =>
			(await server.sensor(id))?.attributes.map(({ last_value, unit }) => [last_value?.payload, unit]);
		await publish("loft/sensor/temperature/state", 68.5);
		await publish("homeassistant/sensor/loft/temperature/config", {
			stat_t: "loft/sensor/temperature/state",
			unit_of_meas: "°F",
		});
		await publish("well/raw", 87);
		await publish("homeassistant/sensor/well/level/config", { stat_t: "well/raw", unit_of_meas: "cm" });
		expect([await last("loft"), await last("well")]).toEqual([[[68.5, "°F"]], [[87, "cm"]]]);
		await server.process.stop();
		await launch({ DATA_DIR: server.dataDir });
		await publish("well/raw", 88);
		expect(await last("well")).toEqual([[88, "cm"]]);
	}, 120_000);
});

describe("AUTH_MODE=required", () => {
	beforeAll(() => launch({ AUTH_MODE: "required" }));
	afterAll(() => server?.stop());

	it.each([false, true])(
		"publishes a will only while its token is valid (revoked: %s)",
		async (isRevoked) => {
			const [, password = "", id = ""] =
				/^(\S+)\n\nid (\S+),/.exec(await server.cli("token", "create", "will")) ?? [];
			const operator = await Caller.operator(server);
			const sensors = [`will-${isRevoked}`, `after-${isRevoked}`];
			const withWill = (token: string, sensor: string) =>
				connect({
					username: "x",
					password: token,
					will: { topic: `sensocto/${sensor}/temp`, payload: Buffer.from("21") },
				});
			const [device, witness] = [
				await withWill(password, sensors[0]!),
				await withWill(operator.token, sensors[1]!),
			];
			if (isRevoked) await operator.ok("DELETE", `/api/admin/resources/tokens/${id}`);
			for (const client of [device, witness]) client.stream.destroy();
			await waitUntil(
				async () => (await operator.status(`/api/sensors/${sensors[isRevoked ? 1 : 0]}`)) === 200,
			);
			expect(await operator.status(`/api/sensors/${sensors[0]}`)).toBe(isRevoked ? 404 : 200);
		},
	);

	it("accepts a token as the password, and disconnects when it is revoked", async () => {
		const [, secret = "", id = ""] =
			/^(\S+)\n\nid (\S+),/.exec(await server.cli("token", "create", "plug")) ?? [];
		await expect(connect({ username: "x", password: "bad" })).rejects.toMatchObject({ code: 4 });
		await expect(connect()).rejects.toMatchObject({ code: 5 });
		const device = await connect({ username: "x", password: secret, protocolVersion: 5 });
		await device.publishAsync("sensocto/mq5/temp", "20", { qos: 1 });
		const closed = closing(device);
		await server.cli("token", "revoke", id);
		await closed;
	});
});
