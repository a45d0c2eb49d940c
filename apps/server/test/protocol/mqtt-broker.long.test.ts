import { once } from "node:events";
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import type { DashboardOverview } from "@sensocto/protocol";
import { findProgram, freePort, type LaunchedService, launchMosquitto, waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { metric } from "../harness/cluster-rig.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";
import { TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 60_000, interval: 25 };

describe.skipIf(findProgram("mosquitto") === undefined)("a server with an existing broker", () => {
	let port: number;
	let broker: LaunchedService;
	let server: TestServer;
	let other: MqttSubscriber;

	/** Starts the broker with a retained message, which shows when the server has subscribed. */
	async function startBroker(marker: string): Promise<void> {
		broker = (await launchMosquitto(port))!;
		other = await MqttSubscriber.open(broker.url, ["#"]);
		await other.client.publishAsync(`sensocto/${marker}/level`, "1", { qos: 1, retain: true });
		await waitUntil(async () => (await server.sensor(marker)) !== undefined, { timeoutMs: WITHIN.timeout });
	}

	const post = (id: string, body: string) =>
		server.request(`/api/sensors/${id}/data`, { method: "POST", body });
	const discoveries = () => other.messages.filter(({ topic }) => topic.endsWith("/config"));
	const valuesOf = async (id: string, attribute: string) => (await server.history(id, attribute))?.v;

	beforeAll(async () => {
		port = await freePort();
		// The server must start while the broker is down.
		server = await TestServer.launch({
			MQTT_BROKER_URL: `mqtt://127.0.0.1:${port}`,
			MQTT_BROKER_PUBLISH: "belt/heartrate,+/co2",
		});
		await startBroker("first");
	});
	afterAll(() => Promise.all([other?.close(), server?.stop(), broker?.stop()]));

	it("stores the broker's messages in order, whatever is between them", async () => {
		const sent = Array.from({ length: 15 }, (_, n) => n);
		for (const n of sent) {
			other.client.publish("tele/plug/SENSOR", JSON.stringify({ ENERGY: { Power: n } }), { qos: 1 });
			other.client.publish(n % 2 === 0 ? "elsewhere" : "sensocto/plug", Buffer.from([0xff, n]));
		}
		await expect.poll(() => valuesOf("plug", "ENERGY_Power"), WITHIN).toEqual(sent);
	});

	it("publishes and announces the selected values, and does not read them back", async () => {
		await other.client.publishAsync("sensocto/desk/co2", "600", { qos: 1 });
		await expect.poll(() => valuesOf("desk", "co2"), WITHIN).toEqual([600]);
		await post("belt", "heartrate=83.25&steps=5");
		await expect.poll(discoveries, WITHIN).toHaveLength(1);
		await expect.poll(() => other.values("sensocto-live/belt/heartrate"), WITHIN).toEqual([83.25]);
		expect(other.messages.filter(({ topic }) => topic.startsWith("sensocto-live/"))).toHaveLength(1);
		expect(discoveries().map(({ text }) => JSON.parse(text))).toMatchObject([
			{ unit_of_measurement: "bpm", device: { name: "belt" } },
		]);
		expect((await server.sensor("belt"))?.attention_level).toBe("medium");

		await other.client.publishAsync("homeassistant/status", "online", { qos: 1 });
		await expect.poll(discoveries, WITHIN).toHaveLength(2);
		await other.client.publishAsync("sensocto/desk/co2", "601", { qos: 1 });
		await expect.poll(() => valuesOf("desk", "co2"), WITHIN).toEqual([600, 601]);
		await post("belt", "heartrate=84");
		await expect.poll(() => valuesOf("belt", "heartrate"), WITHIN).toEqual([83.25, 84]);
		const { sensors } = (await server.request("/api/sensors")).body as { sensors: { sensor_id: string }[] };
		expect(sensors.map(({ sensor_id }) => sensor_id).sort()).toEqual(["belt", "desk", "first", "plug"]);
	});

	it("reports the broker's sensors as disconnected during an outage, and reconnects", async () => {
		await Promise.all([other.close(), broker.stop()]);
		await expect.poll(async () => (await server.sensor("plug"))?.status, WITHIN).not.toBe("online");
		expect(await metric(server, "sensocto_mqtt_broker_connected")).toBe(0);
		const { features } = (await server.request("/api/admin/overview")).body as DashboardOverview;
		expect(features.find(({ title }) => title === "MQTT broker")?.figures).toEqual([
			{ name: "Connections", value: 0, warning: expect.any(String) },
		]);
		await post("belt", "heartrate=85");
		await startBroker("second");
		await post("belt", "heartrate=86");
		await expect.poll(() => other.values("sensocto-live/belt/heartrate")[0], WITHIN).toBe(86);
	});
});

it.skipIf(findProgram("mosquitto") === undefined)(
	"retains only what the token may see, while it is valid",
	async () => {
		const broker = (await launchMosquitto())!;
		let server = await TestServer.launch(AUTH_REQUIRED);
		onTestFinished(async () => void (await Promise.all([server.stop(), broker.stop()])));
		const [ann, ben] = [await Caller.user(server), await Caller.user(server, "Ben")];
		const room = await ann.room(ben);
		await ann.feed("private", { open: true });
		await ann.feed("shared", { open: false });
		await ann.ok("POST", `${room.path}/sensors/shared`);
		await ann.feed("shared", { open: true });
		await ben.feed("own", { open: true });
		const created = await ben.ok("POST", "/api/me/tokens", { name: "broker" });
		await server.process.stop(WITHIN.timeout);
		const publishing = {
			MQTT_BROKER_URL: broker.url,
			MQTT_BROKER_TOKEN: created.token,
			MQTT_BROKER_PUBLISH: "+,private",
		};
		server = await TestServer.launch({ ...AUTH_REQUIRED, ...publishing, DATA_DIR: server.dataDir });
		for (const caller of [ann, ben]) caller.server = server;

		/** Returns the sensor of each retained message. */
		async function retained() {
			const reader = await MqttSubscriber.open(broker.url, ["homeassistant/#"]);
			// The broker responds after it has sent the retained messages.
			await reader.client.subscribeAsync("end");
			await reader.close();
			return reader.messages.map(({ topic }) => /own|shared|private/.exec(topic)?.[0]).sort();
		}
		await expect.poll(retained, WITHIN).toEqual(["own", "own", "shared", "shared"]);
		await ann.ok("DELETE", `${room.path}/sensors/shared`);
		await expect.poll(retained, WITHIN).toEqual(["own", "own"]);
		await ben.ok("DELETE", `/api/me/tokens/${created.id}`);
		await expect.poll(retained, WITHIN).toEqual([]);
	},
	240_000,
);

/** Sends a value to a server whose account at the broker may write only its announcements and one topic filter. */
async function publishWithAccount(filter: string): Promise<{ reader: MqttSubscriber; server: TestServer }> {
	const folder = mkdtempSync(`${tmpdir()}/acl-`);
	onTestFinished(() => rmSync(folder, { recursive: true }));
	// Mosquitto reads the file after it has dropped its privileges.
	chmodSync(folder, 0o755);
	const account = `user sensocto\ntopic write ${filter}\ntopic write homeassistant/+/sensocto/+/config\n`;
	writeFileSync(`${folder}/acl`, `topic readwrite #\n${account}`, { mode: 0o644 });
	const broker = (await launchMosquitto(undefined, `acl_file ${folder}/acl`))!;
	const reader = await MqttSubscriber.open(broker.url, ["#"]);
	const url = broker.url.replace("//", "//sensocto:secret@");
	const server = await TestServer.launch({ MQTT_BROKER_URL: url, MQTT_BROKER_PUBLISH: "tank" });
	onTestFinished(async () => void (await Promise.all([reader.close(), server.stop(), broker.stop()])));
	await server.request("/api/sensors/tank/data", { method: "POST", body: "level=7" });
	return { reader, server };
}

describe.skipIf(findProgram("mosquitto") === undefined)("a restricted account", () => {
	it("gives Home Assistant its states if it may write them", async () => {
		const { reader } = await publishWithAccount("homeassistant/sensocto/#");
		const config = () => reader.messages.find(({ topic }) => topic.endsWith("/config"));
		await expect.poll(config, WITHIN).toBeDefined();
		await expect.poll(() => reader.values(JSON.parse(config()!.text).state_topic), WITHIN).toContain(7);
	});

	it("still publishes live values if it may not write the states, and logs their topics", async () => {
		const { reader, server } = await publishWithAccount("sensocto-live/+/+");
		await expectOnlyLiveValues(server, reader);
	});
});

async function expectOnlyLiveValues(server: TestServer, reader: MqttSubscriber): Promise<void> {
	await waitUntil(
		async () => {
			await server.request("/api/sensors/tank/data", { method: "POST", body: "level=8" });
			return reader.values("sensocto-live/tank/level").includes(8);
		},
		{ timeoutMs: WITHIN.timeout },
	);
	await expect.poll(() => reader.messages.some(({ topic }) => topic.endsWith("/config")), WITHIN).toBe(true);
	expect(reader.messages.filter(({ topic }) => topic.endsWith("/json"))).toEqual([]);
	expect(server.process.output).toMatch(/homeassistant\/sensocto\/\w+\/#/);
}

describe.skipIf(findProgram("mosquitto") === undefined)(
	"a broker that disconnects after a forbidden request",
	() => {
		it("is read without the permission to subscribe to Home Assistant's topics", async () => {
			const broker = (await launchMosquitto())!;
			// Mosquitto itself would only refuse the subscription.
			const guard = createServer((outer) => {
				const inner = connect(Number(new URL(broker.url).port), "127.0.0.1");
				outer.on("data", (bytes) =>
					bytes.includes("homeassistant/") ? outer.destroy() : inner.write(bytes),
				);
				outer.on("error", () => {}).on("close", () => inner.destroy());
				inner.on("error", () => {}).pipe(outer);
			});
			await once(guard.listen(0, "127.0.0.1"), "listening");
			const device = await MqttSubscriber.open(broker.url, ["#"]);
			await device.client.publishAsync("sensocto/tank/level", "7", { qos: 1, retain: true });
			const server = await TestServer.launch({ MQTT_BROKER_URL: `mqtt://127.0.0.1:${guard.address().port}` });
			onTestFinished(
				async () => void (await Promise.all([device.close(), server.stop(), broker.stop(), guard.close()])),
			);
			await expect.poll(async () => (await server.history("tank", "level"))?.v, WITHIN).toEqual([7]);
		});

		it("gets live values if it speaks only MQTT 3.1.1 and forbids the states", async () => {
			const broker = (await launchMosquitto())!;
			const guard = createServer((outer) => {
				const inner = connect(Number(new URL(broker.url).port), "127.0.0.1");
				outer.on("data", (bytes) =>
					// An announcement only quotes the forbidden topic in its payload.
					bytes.includes("MQTT\x05") || /(?<!")homeassistant\/sensocto\//.test(bytes.toString("latin1"))
						? outer.destroy()
						: inner.write(bytes),
				);
				outer.on("error", () => {}).on("close", () => inner.destroy());
				inner.on("error", () => {}).pipe(outer);
			});
			await once(guard.listen(0, "127.0.0.1"), "listening");
			const reader = await MqttSubscriber.open(broker.url, ["#"]);
			const url = `mqtt://127.0.0.1:${guard.address().port}`;
			const server = await TestServer.launch({ MQTT_BROKER_URL: url, MQTT_BROKER_PUBLISH: "tank" });
			onTestFinished(
				async () => void (await Promise.all([reader.close(), server.stop(), broker.stop(), guard.close()])),
			);
			await expectOnlyLiveValues(server, reader);
		});

		it("gets states and values without the permission to retain them", async () => {
			const broker = (await launchMosquitto(undefined, "retain_available false"))!;
			const reader = await MqttSubscriber.open(broker.url, ["#"]);
			const server = await TestServer.launch({ MQTT_BROKER_URL: broker.url, MQTT_BROKER_PUBLISH: "tank" });
			onTestFinished(async () => void (await Promise.all([reader.close(), server.stop(), broker.stop()])));
			await server.request("/api/sensors/tank/data", { method: "POST", body: "level=7" });
			await expect
				.poll(() => reader.messages.map(({ topic }) => topic.split("/").at(-1)), WITHIN)
				.toEqual(expect.arrayContaining(["config", "json"]));
			await server.request("/api/sensors/tank/data", { method: "POST", body: "level=8" });
			await expect.poll(() => reader.values("sensocto-live/tank/level"), WITHIN).toContain(8);
		});
	},
);
