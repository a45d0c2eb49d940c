import { execFile, execFileSync } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { findProgram, findPython, freePort, launchProcess } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { MqttSubscriber, SampleStream } from "../harness/live-clients.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const ROOT = path.join(import.meta.dirname, "../../../..");
const WITHIN = { timeout: 30_000, interval: 25 };
const [OPENSSL, MOSQUITTO_SUB, PYTHON] = ["openssl", "mosquitto_sub", "python3"].map(findProgram);
const PANDAS = findPython("pandas");

const directory = temporaryDirectory();
const certificate = path.join(directory, "certificate.pem");
let server: TestServer;
let ports: { plain: number; tls: number };
let ann: Caller;
let bob: Caller;

beforeAll(async () => {
	ports = { plain: await freePort(), tls: await freePort() };
	const key = path.join(directory, "key.pem");
	const request =
		"req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1";
	if (OPENSSL)
		execFileSync(OPENSSL, [...request.split(" "), "-keyout", key, "-out", certificate], { stdio: "ignore" });
	server = await TestServer.launch({
		...AUTH_REQUIRED,
		MQTT_PORT: String(ports.plain),
		...(OPENSSL && {
			MQTT_TLS_PORT: String(ports.tls),
			MQTT_TLS_CERTIFICATE: certificate,
			MQTT_TLS_KEY: key,
		}),
	});
	[ann, bob] = [await Caller.user(server, "Ann"), await Caller.user(server, "Bob")];
});
afterAll(async () => {
	await server?.stop();
	rmSync(directory, { recursive: true });
});

async function subscribe(
	token: string,
	filters: string[],
	options = {},
	url = `mqtt://127.0.0.1:${ports.plain}`,
) {
	const subscriber = await MqttSubscriber.open(url, filters, token, options);
	onTestFinished(() => subscriber.close());
	return subscriber;
}

async function stream(token: string, query: string, accept?: string): Promise<SampleStream> {
	const opened = await SampleStream.open(server, query, token, accept);
	onTestFinished(() => opened.close());
	return opened;
}

const attentionOf = async (id: string) => (await ann.ok("GET", `/api/sensors/${id}`)).sensor.attention_level;
const accessToken = (caller: Caller) => caller.ok("POST", "/api/me/tokens", { name: "script" });

describe("GET /api/stream", () => {
	it("sends the last value and then every sample, and counts as attention until it closes", async () => {
		const start = Date.now() - 5_000;
		await ann.feed(
			"s1",
			[60, 61].map((heartrate, n) => ({ heartrate, time: start + n })),
		);
		const lines = await stream(ann.token, "sensors=s1");
		await expect.poll(() => attentionOf("s1"), WITHIN).toBe("medium");
		await ann.feed(
			"s1",
			[62, 63].map((heartrate, n) => ({ heartrate, time: start + 1_000 + n })),
		);
		await expect.poll(() => lines.values, WITHIN).toEqual([61, 62, 63]);
		expect(lines.records[1]).toEqual({
			sensor_id: "s1",
			attribute_id: "heartrate",
			timestamp: start + 1_000,
			value: 62,
			unit: "bpm",
		});
		await ann.feed("s1", { accelerometer: { x: 0.1, y: 2, z: 9.8 } });
		await expect.poll(() => lines.values.at(-1), WITHIN).toEqual({ x: 0.1, y: 2, z: 9.8 });
		lines.close();
		await expect.poll(() => attentionOf("s1"), WITHIN).not.toBe("medium");
	});

	it("sends server-sent events of the selected attributes, and ends after the duration", async () => {
		await ann.feed("s2", { note: "two\nlines", steps: 7 });
		const events = await stream(ann.token, "sensors=s2&attributes=note&duration_s=0.05", "text/event-stream");
		await events.ended;
		expect(events.text).toMatch(/^data: [^\n]+\n\n$/);
		expect(JSON.parse(events.text.slice(6))).toMatchObject({ attribute_id: "note", value: "two\nlines" });
	});

	it("names the cause of a rejection", async () => {
		const errorOf = async (query: string) => (await ann.send("GET", `/api/stream?${query}`)).body.error;
		const many = (count: number) => Array.from({ length: count }, (_, n) => `a${n}`).join();
		expect(await errorOf("sensors=nowhere")).toBe("sensor_not_found");
		expect(await errorOf("sensors=")).toBe("validation_failed");
		expect(await errorOf(`sensors=${many(100)}&attributes=${many(100)}`)).toBe("too_many_subscriptions");
	});
});

describe("an MQTT subscriber", () => {
	it("is replaced by a connection with the same client id only if that is the same user's", async () => {
		const first = await subscribe(ann.token, [], { clientId: "plug" });
		await subscribe(bob.token, [], { clientId: "plug" });
		await first.client.subscribeAsync("sensocto/plug/power");
		await subscribe(ann.token, [], { clientId: "plug" });
		await first.closed;
		expect(first.client.connected).toBe(false);
	});

	it("receives the last value as retained, later sensors, and nothing after it unsubscribes", async () => {
		await ann.feed("m1", { co2: 400, other: 1 });
		await ann.feed("m2", { other: 1 });
		const lamp = await subscribe(ann.token, ["sensocto/+/co2"]);
		await expect.poll(() => attentionOf("m1"), WITHIN).toBe("medium");
		expect(await attentionOf("m2")).not.toBe("medium");
		await ann.feed("m1", { co2: 401, other: 2 });
		await expect.poll(() => lamp.messages.length, WITHIN).toBe(2);
		await ann.feed("m%2F3", { co2: 402 });
		await expect
			.poll(
				() => lamp.messages.map(({ retain, text, topic }) => [topic, JSON.parse(text).value, retain]),
				WITHIN,
			)
			.toEqual([
				["sensocto/m1/co2", 400, true],
				["sensocto/m1/co2", 401, false],
				["sensocto/m%2F3/co2", 402, false],
			]);
		await lamp.client.unsubscribeAsync("sensocto/+/co2");
		await expect.poll(() => attentionOf("m1"), WITHIN).not.toBe("medium");
	});

	it("is no viewer of its own sensor, unless it names an attribute", async () => {
		const device = await subscribe(ann.token, ["sensocto/m4/#"]);
		await device.client.publishAsync("sensocto/m4", '{"a": 1, "b": 2}', { qos: 1 });
		await expect.poll(() => device.messages.length, WITHIN).toBeGreaterThan(0);
		expect(JSON.parse(device.messages[0]!.text).attention_level).not.toBe("medium");
		await device.client.subscribeAsync("sensocto/m4/b");
		await expect.poll(() => device.values("sensocto/m4/b"), WITHIN).toEqual([2]);
		expect(device.values("sensocto/m4/a")).toEqual([]);
	});

	it("gets its own sensor under an id that another user has taken first", async () => {
		await ann.feed("phone", { steps: 1 });
		const subscriber = await subscribe(bob.token, ["sensocto/phone/steps"]);
		await bob.feed("phone", { steps: 2 });
		await expect.poll(() => subscriber.values("sensocto/phone/steps"), WITHIN).toEqual([2]);
	});

	it("gets no packet above its maximum size, and no reason that it has declined", async () => {
		const reasonFor = async (properties: object) => {
			const { client } = await subscribe(ann.token, [], { protocolVersion: 5, properties });
			const acknowledged = new Promise((resolve) => client.once("packetreceive", resolve));
			await expect(client.publishAsync("sensocto/m5", "20", { qos: 1 })).rejects.toMatchObject({
				code: 0x99,
			});
			return ((await acknowledged) as { properties?: { reasonString: string } }).properties?.reasonString;
		};
		expect(await reasonFor({})).toEqual(expect.any(String));
		expect(await reasonFor({ requestProblemInformation: false })).toBeUndefined();
		expect(await reasonFor({ maximumPacketSize: 30 })).toBeUndefined();
		const small = await subscribe(ann.token, ["sensocto/m5/note"], {
			protocolVersion: 5,
			properties: { maximumPacketSize: 100 },
		});
		for (const note of ["x".repeat(100), "short"]) await ann.feed("m5", { note });
		await expect.poll(() => small.values("sensocto/m5/note"), WITHIN).toEqual(["short"]);
	});

	it("publishes and subscribes over a WebSocket, from allowed origins only", async () => {
		const url = `ws://127.0.0.1:${server.port}/mqtt`;
		const page = await subscribe(ann.token, ["sensocto/m6/steps"], {}, url);
		await page.client.publishAsync("sensocto/m6/steps", "5", { qos: 1 });
		await expect.poll(() => page.values("sensocto/m6/steps"), WITHIN).toEqual([5]);
		await page.close();
		await expect
			.poll(async () => (await ann.ok("GET", "/api/sensors/m6")).sensor.status, WITHIN)
			.toBe("disconnected");
		await expect(
			subscribe(ann.token, [], { wsOptions: { origin: "https://other.example" } }, url),
		).rejects.toThrow();
		await expect(subscribe("bad", [], {}, url)).rejects.toMatchObject({ code: 4 });
	});

	it.skipIf(!OPENSSL || !MOSQUITTO_SUB)("can be mosquitto_sub over TLS", async () => {
		await ann.feed("m7", { heartrate: 83.25 });
		const { token } = await accessToken(ann);
		const options = `-h 127.0.0.1 -p ${ports.tls} -V 5 -u any -P ${token} -t sensocto/m7/# -v -C 1`;
		const { stdout } = await promisify(execFile)(MOSQUITTO_SUB!, [
			...options.split(" "),
			"--cafile",
			certificate,
		]);
		expect(stdout).toMatch(/^sensocto\/m7\/heartrate \{"timestamp":\d+,"value":83.25,"unit":"bpm"\}\n$/);
	});
});

it("stops live values when a sensor is no longer shared, and disconnects when the token is revoked", async () => {
	await ann.feed("shared", { level: 1 });
	await bob.feed("marker", { level: 0 });
	const room = await ann.room(bob);
	const share = () => ann.ok("POST", `${room.path}/sensors/shared`);
	await share();
	const { id, token } = await accessToken(bob);
	const lines = await stream(token, "sensors=shared,marker");
	const [named, all] = [
		await subscribe(token, ["sensocto/shared/level", "sensocto/marker/level"]),
		await subscribe(token, ["#"]),
	];
	const received = (sensor: string) => [
		lines.records.filter(({ sensor_id }) => sensor_id === sensor).map(({ value }) => value),
		...[named, all].map((each) => each.values(`sensocto/${sensor}/level`)),
	];
	const allGet = (sensor: string, values: number[]) =>
		expect.poll(() => received(sensor), WITHIN).toEqual([values, values, values]);
	await allGet("shared", [1]);

	await ann.ok("DELETE", `/api/sensors/shared/rooms/${room.id}`);
	await ann.feed("shared", { level: 2 });
	await ann.feed("shared", { level: 3 });
	await bob.feed("marker", { level: 1 });
	await allGet("marker", [0, 1]);
	await allGet("shared", [1]);
	await expect.poll(() => attentionOf("shared"), WITHIN).not.toBe("medium");

	await share();
	// The latest value is from the time without sharing, so it is not sent.
	await ann.feed("shared", { level: 4 });
	await allGet("shared", [1, 4]);
	await bob.ok("DELETE", `/api/me/tokens/${id}`);
	await Promise.all([lines.ended, named.closed, all.closed]);
	expect(lines.records.at(-1)).toMatchObject({ error: "invalid_token" });
	await expect.poll(() => attentionOf("shared"), WITHIN).not.toBe("medium");
});

it("accepts an access token as the password of HTTP Basic", async () => {
	const basic = (password: string) => ({ authorization: `Basic ${btoa(`phone:${password}`)}` });
	const post = async (password: string) =>
		(
			await server.request("/api/sensors/basic/data", {
				method: "POST",
				headers: basic(password),
				body: "a=1",
			})
		).status;
	const { token } = await accessToken(ann);
	expect([await post("sns_wrong"), await post(token)]).toEqual([401, 200]);
	expect((await server.request("/api/sensors/basic", { headers: basic(token) })).body).toMatchObject({
		sensor: { owner_id: ann.id },
	});
});

describe.skipIf(!PYTHON)("the Python examples", () => {
	async function run(python: string, script: string, ...args: string[]) {
		const env = { SENSOCTO_TOKEN: ann.token, no_proxy: "127.0.0.1", PYTHONDONTWRITEBYTECODE: "1" };
		const child = await launchProcess(
			python,
			[path.join(ROOT, "examples/python", script), server.url, ...args],
			{ env },
		);
		onTestFinished(async () => void (await child.stop()));
		return child;
	}
	beforeAll(() => ann.feed("py", { heartrate: 72, note: "text", accelerometer: { x: 1, y: 2, z: -2 } }));

	it("print values", async () => {
		const viewer = await run(PYTHON!, "viewer.py", "py");
		await expect.poll(() => viewer.output, WITHIN).toContain("py heartrate 72 bpm\n");
	});

	it("send OSC", async () => {
		const udp = createSocket("udp4").bind(0, "127.0.0.1");
		onTestFinished(() => void udp.close());
		await once(udp, "listening");
		const packets: string[] = [];
		udp.on("message", (bytes) => packets.push(bytes.toString("latin1")));
		await run(PYTHON!, "to_osc.py", "py", "127.0.0.1", String(udp.address().port));
		await expect.poll(() => packets.length, WITHIN).toBe(4);
		expect(packets).toContain("/py/heartrate\0\0\0,f\0\0\x42\x90\0\0");
		expect(packets).toContain("/py/accelerometer/z\0,f\0\0\xc0\0\0\0");
	});

	it.skipIf(!PANDAS)("fill a DataFrame", async () => {
		const script = await run(PANDAS!, "to_pandas.py", "py", "0.05");
		expect(await script.exited).toEqual({ code: 0, signal: null });
		await expect.poll(() => script.output, WITHIN).toMatch(/py +heartrate +1 +72.0 +72.0 +72.0/);
	});
});

it("serves the documented Grafana query to the documented role", async () => {
	const page = readFileSync(path.join(ROOT, "docs/integrations.md"), "utf8");
	const [grants, query] = Array.from(page.matchAll(/```sql\n(.+?)```/gs), ([, text]) => text!);
	const minute = Math.floor(Date.now() / 60_000) * 60 - 120;
	const rows = [70, "nan", 80].map((value, n) => `${minute + n},${value}`);
	await ann.feed("belt", `time,heartrate\n${rows.join("\n")}\n`);
	// An export waits until all samples are stored.
	await ann.ok("GET", "/api/export?sensors=belt");
	// The macros as Grafana expands them for an interval of one minute.
	const expanded = query!
		.replace("$__timeGroupAlias(ts, $__interval)", 'floor(extract(epoch from ts)/60)*60 as "time"')
		.replace("$__timeFilter(ts)", "ts between $__timeFrom() and $__timeTo()")
		.replace("$__unixEpochFrom()", String(minute))
		.replaceAll("$__timeFrom()", `'${new Date(minute * 1_000).toISOString()}'`)
		.replaceAll("$__timeTo()", `'${new Date().toISOString()}'`);
	await queryDatabase(server.dataDir, grants!);
	expect(await queryDatabase(server.dataDir, expanded, "grafana")).toEqual([
		{ time: String(minute), heartrate: 75 },
	]);
});
