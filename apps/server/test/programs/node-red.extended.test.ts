import { rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { freePort, launchMosquitto, launchProcess } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";
import { describeWith, installedPath } from "./installed-programs.ts";

const NODE_RED = installedPath("node_modules/node-red/red.js");
const WITHIN = { timeout: 60_000, interval: 250 };

interface Broker {
	readonly port: number;
	readonly credentials?: { readonly user: string; readonly password: string };
}

/** Returns the nodes of docs/integrations.md. The flow sends each received value back as a number and in an object. */
function flowFor(port: number, topic: string): object[] {
	const setPayload = (to: string) => ({
		type: "change",
		rules: [{ t: "set", p: "payload", to, tot: "jsonata" }],
	});
	const nodes = [
		{ id: "in", type: "mqtt in", broker: "broker", topic, datatype: "json", wires: [["number", "object"]] },
		{ id: "number", ...setPayload("payload.value"), wires: [["lamp"]] },
		{ id: "object", ...setPayload('{"speed": payload.value * 2}'), wires: [["fan"]] },
		{ id: "lamp", type: "mqtt out", broker: "broker", topic: "sensocto/lamp/brightness" },
		{ id: "fan", type: "mqtt out", broker: "broker", topic: "sensocto/fan" },
	];
	return [
		{ id: "tab", type: "tab" },
		{ id: "broker", type: "mqtt-broker", broker: "127.0.0.1", port, autoConnect: true },
		...nodes.map((node) => ({ z: "tab", x: 0, y: 0, wires: [], ...node })),
	];
}

/** Starts Node-RED without its editor and telemetry, and waits until it has connected. */
async function launchNodeRed({ credentials, port }: Broker, topic: string): Promise<void> {
	const directory = temporaryDirectory();
	const settings = {
		uiHost: "127.0.0.1",
		uiPort: await freePort(),
		httpAdminRoot: false,
		flowFile: "flows.json",
		credentialSecret: false,
	};
	const write = (name: string, text: string) => writeFileSync(path.join(directory, name), text);
	write("settings.js", `module.exports = ${JSON.stringify(settings)};`);
	write("flows.json", JSON.stringify(flowFor(port, topic)));
	write("flows_cred.json", JSON.stringify({ broker: credentials }));
	const options = [
		"--userDir",
		directory,
		"--settings",
		path.join(directory, "settings.js"),
		"--no-telemetry",
	];
	const nodeRed = await launchProcess(process.execPath, [NODE_RED, ...options]);
	onTestFinished(async () => {
		await nodeRed.stop();
		rmSync(directory, { recursive: true });
	});
	await nodeRed.waitForOutput(/Connected to broker/, 120_000);
}

async function launchServer(settings: Record<string, string>): Promise<TestServer> {
	const server = await TestServer.launch(settings);
	onTestFinished(async () => void (await server.stop()));
	return server;
}

/** Sends a heart rate until Node-RED has returned it. A sample from before its subscription may not reach it. */
async function expectRoundTrip(caller: Caller, heartrate: number): Promise<void> {
	const lastValue = async (id: string) =>
		(await caller.send("GET", `/api/sensors/${id}`)).body.sensor?.attributes[0]?.last_value?.payload;
	const feedAndRead = async () => {
		await caller.feed("belt", { heartrate });
		return [await lastValue("lamp"), await lastValue("fan")];
	};
	await expect.poll(feedAndRead, WITHIN).toEqual([heartrate, 2 * heartrate]);
}

describeWith(NODE_RED, "Node-RED", () => {
	it("receives and sends values with the server as its broker, and an access token as its password", async () => {
		const port = await freePort();
		const ann = await Caller.user(await launchServer({ ...AUTH_REQUIRED, MQTT_PORT: String(port) }));
		const { token } = await ann.ok("POST", "/api/me/tokens", { name: "Node-RED" });
		await launchNodeRed({ port, credentials: { user: "any", password: token } }, "sensocto/belt/heartrate");
		await expectRoundTrip(ann, 71);
		await expectRoundTrip(ann, 72);
	});

	it("receives and sends values through its own broker", async ({ skip }) => {
		const port = await freePort();
		const broker = await launchMosquitto(port);
		if (broker === undefined) return skip("Mosquitto is not installed");
		onTestFinished(() => broker.stop());
		const server = await launchServer({
			MQTT_BROKER_URL: broker.url,
			MQTT_BROKER_PUBLISH: "belt/heartrate",
		});
		await launchNodeRed({ port }, "sensocto-live/belt/heartrate");
		await expectRoundTrip(new Caller(server, ""), 73);
	});
});
