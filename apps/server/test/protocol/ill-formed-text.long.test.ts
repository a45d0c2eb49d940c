import { request } from "node:http";
import { text } from "node:stream/consumers";
import { freePort } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { DeclaredRoute } from "../../src/web/http/route-declarations.ts";
import { push } from "../harness/access-fixture.ts";
import { MqttSubscriber } from "../harness/live-clients.ts";
import { RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

const HALF_EMOJI = "Calm \ud83d";
const CAUSE = /ill-formed Unicode|invalid UTF-8/;
const ID = "00000000-0000-4000-8000-000000000001";

/** Routes whose body is a file, or frames with replies of their own. */
const OPAQUE_BODY = /^\/(api\/imports.*|api\/rooms\/:id\/files|socket\/\w+)$/;

let server: TestServer;
let mqttUrl: string;
let routes: DeclaredRoute[];
beforeAll(async () => {
	const port = await freePort();
	mqttUrl = `mqtt://127.0.0.1:${port}`;
	server = await TestServer.launch({ MQTT_PORT: String(port) });
	routes = JSON.parse((await send("GET", "/api/admin/routes")).body).routes;
});
afterAll(() => server?.stop());

/** Sends each character of the body as one byte, which `fetch` cannot do in headers. */
function send(method: string, path: string, body?: string, headers: Record<string, string> = {}) {
	return new Promise<{ status: number; body: string }>((resolve, reject) => {
		const all = {
			...(body !== undefined && { "content-type": "application/json", "content-length": body.length }),
			...headers,
		};
		request(server.url, { method, path, headers: all }, async (response) =>
			resolve({ status: response.statusCode!, body: await text(response) }),
		)
			.on("error", reject)
			.end(Buffer.from(body ?? "", "latin1"));
	});
}

const pathOf = ({ url }: DeclaredRoute, parameter = ID): string => url.replace(/:\w+|\*/g, parameter);

/** Returns the routes that do not respond with a 4xx status and the cause. */
async function accepting(
	selected: readonly DeclaredRoute[],
	attempt: (route: DeclaredRoute) => ReturnType<typeof send>,
	cause = CAUSE,
): Promise<string[]> {
	expect(selected.length).toBeGreaterThan(0);
	const found: string[] = [];
	for (const route of selected) {
		const { body, status } = await attempt(route);
		if (status < 400 || status >= 500 || (route.method !== "HEAD" && !cause.test(body)))
			found.push(`${route.method} ${route.url}: ${status} ${body.slice(0, 200)}`);
	}
	return found;
}

describe("every route", () => {
	it.each(["%ED%A0%BD", "%FC"])("rejects %s in the query and the path", async (bytes) => {
		// Only the browser reads the query of a page.
		const reading = routes.filter(({ method, url }) => `${method} ${url}` !== "GET /*");
		expect(await accepting(reading, (route) => send(route.method, `${pathOf(route)}?q=${bytes}`))).toEqual(
			[],
		);
		const named = routes.filter(({ url }) => /[:*]/.test(url));
		expect(
			await accepting(named, (route) => send(route.method, pathOf(route, bytes)), /bad_request/),
		).toEqual([]);
	});

	it("rejects invalid UTF-8 in a header that the server stores", async () => {
		const headers = { "user-agent": "K\xfcche" };
		expect(await accepting(routes, (route) => send(route.method, pathOf(route), undefined, headers))).toEqual(
			[],
		);
	});

	it.each([
		[JSON.stringify({ note: HALF_EMOJI }), /\/(?:write|query)$/],
		// A device's message that is not UTF-8 is read as Windows-1252.
		['{"note":"cut \xf0\x9f"}', /\/(?:write|query|sensors\/:id\/data)$/],
	])("rejects the body %s", async (body, others) => {
		const selected = routes.filter(
			({ method, url }) =>
				["POST", "PUT", "PATCH", "DELETE"].includes(method) && !OPAQUE_BODY.test(url) && !others.test(url),
		);
		expect(await accepting(selected, (route) => send(route.method, pathOf(route), body))).toEqual([]);
	});
});

it("rejects invalid UTF-8 in forms, file names and frames", async () => {
	const form = { "content-type": "application/x-www-form-urlencoded" };
	const part = (disposition: string, content: string): string =>
		`--b\r\nContent-Disposition: form-data; ${disposition}\r\n\r\n${content}\r\n`;
	const file = (name: string): string =>
		part(`name="file"; filename="${name}"`, "time,hr\n1700000000000,60\n");
	const upload = (parts: string) =>
		send("POST", "/api/imports", `${parts}--b--\r\n`, { "content-type": "multipart/form-data; boundary=b" });
	for (const { body, status } of [
		await send("POST", "/api/auth/sign-in/email", "email=%ED%A0%BD&password=x", form),
		await send("POST", "/lvn-auth", "token=%FC", form),
		await upload(file("K\xfcche.csv")),
		await upload(file("a.csv") + part('name="sensor_name"', "K\xfcche")),
		await upload(file("a.csv") + part('name="signals"', JSON.stringify({ hr: { unit: HALF_EMOJI } }))),
		await send("POST", "/socket/longpoll", '[null,"1","phoenix","heartbeat",{"a":"\xfc"}]'),
	])
		expect([Math.floor(status / 100), body]).toEqual([4, expect.stringMatching(CAUSE)]);
});

it("accepts emoji, an escaped backslash and a stray percent sign", async () => {
	const { body, status } = await send(
		"POST",
		"/api/rooms?unit=%",
		String.raw`{"name":"\ud83d\ude00 \\ud83d"}`,
	);
	expect([status, JSON.parse(body).room.name]).toEqual([201, String.raw`😀 \ud83d`]);
});

const lastValues = async (sensorId: string) =>
	Object.fromEntries(
		JSON.parse((await send("GET", `/api/sensors/${sensorId}`)).body).sensor.attributes.map(
			(each: { attribute_id: string; last_value: { payload: unknown } | null }) => [
				each.attribute_id,
				each.last_value?.payload,
			],
		),
	);

it("rejects a channel message, or one value of a device, and keeps the channel and the other values", async () => {
	const socket = await RawSocket.open(server.socketUrl("vsn=2.0.0"), 2);
	const rejection = async (topic: string, event: string, payload: object) => {
		const reply = await socket.ask({ topic, event, payload, ref: event, joinRef: topic });
		return JSON.stringify(reply.payload);
	};
	expect(await rejection("viewer:v", "phx_join", { [HALF_EMOJI]: 1 })).toMatch(CAUSE);
	await push(socket, "viewer:v", "phx_join");
	expect(await rejection("viewer:v", "ping", { nested: [HALF_EMOJI] })).toMatch(CAUSE);
	expect(await push(socket, "viewer:v", "ping", { a: "😀" })).toHaveProperty("ok");

	await push(socket, "sensor:cut", "phx_join", { sensor_name: HALF_EMOJI });
	expect(await rejection("sensor:cut", "data", { data: { note: HALF_EMOJI, heartrate: 61 } })).toMatch(CAUSE);
	expect(await lastValues("cut")).toEqual({ heartrate: 61 });
	await socket.close();
});

it("rejects one value or a topic over MQTT, and keeps the connection and the other values", async () => {
	const device = await MqttSubscriber.open(mqttUrl, ["sensocto/+/refused"]);
	const publish = (topic: string, payload: string) =>
		device.client.publishAsync(topic, Buffer.from(payload, "latin1"), { qos: 1 });
	// The parser reads invalid UTF-8 in a topic as U+FFFD.
	await publish("sensocto/latin/K\ufffdche", "1");
	await publish("sensocto/latin", JSON.stringify({ note: HALF_EMOJI, heartrate: 61 }));
	await expect
		.poll(() => device.messages.map((message) => message.text))
		.toEqual([expect.stringMatching(CAUSE), expect.stringMatching(CAUSE)]);
	expect(await lastValues("latin")).toEqual({ heartrate: 61 });
	await device.close();
});
