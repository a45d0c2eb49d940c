import { waitUntil } from "@sensocto/testkit";
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { outcome, RawSocket } from "../harness/raw-socket.ts";
import { TestServer } from "../launch-server.ts";

/** A message exactly as a client writes it. The ref is its sequence number. */
type Step = readonly [topic: string, event: string, payload: unknown];

const HOUR = 3_600_000;

let server: TestServer;
const sockets: RawSocket[] = [];
beforeAll(async () => {
	server = await TestServer.launch();
});
afterAll(() => server?.stop());
afterEach(async () => {
	for (const socket of sockets.splice(0)) await socket.close();
});

/** Plays a client session. A step that expects a reply waits for it before the next is sent. */
async function play(steps: readonly Step[], awaits: (event: string) => boolean) {
	const socket = await RawSocket.open(server.socketUrl());
	sockets.push(socket);
	const replies: unknown[] = [];
	for (const [index, [topic, event, payload]] of steps.entries()) {
		const message = { topic, event, payload, ref: String(index + 1) };
		if (awaits(event)) replies.push(outcome(await socket.ask(message)));
		else socket.send(message);
	}
	return { replies, socket };
}

const connector = (id: string, connector_name: string, connector_type: string): Step => [
	`sensocto:connector:${id}`,
	"phx_join",
	{ connector_id: id, connector_name, connector_type, features: [], bearer_token: "" },
];

const sensor = (id: string, connector_id: string, connector_name: string, attributes: string[]): Step => [
	`sensocto:sensor:${id}`,
	"phx_join",
	{
		connector_id,
		connector_name,
		sensor_id: id,
		sensor_name: "Bench",
		sensor_type: "generic",
		attributes,
		sampling_rate: 10,
		batch_size: 5,
		bearer_token: "",
	},
];

const sample = (attribute_id: string, payload: unknown, timestamp: number) => ({
	attribute_id,
	payload,
	timestamp,
});

/** Waits for the given number of attributes, and returns their last values. */
async function lastValues(id: string, count: number): Promise<Record<string, unknown>> {
	const known = async () => {
		const attributes =
			(await server.sensor(id))?.attributes.filter(({ last_value }) => last_value !== null) ?? [];
		return attributes.length >= count && attributes;
	};
	const attributes = await waitUntil(known, { what: `${count} values of ${id}` });
	return Object.fromEntries(
		(attributes || []).map(({ attribute_id, last_value }) => [attribute_id, last_value!.payload]),
	);
}

const isJoin = (event: string) => event === "phx_join" || event === "phx_leave";

describe("sessions of the published clients", () => {
	it("Python: a clock off by its time zone, floats, a batch, its own action for adding an attribute, and a leave", async () => {
		const id = "0d3c6f1a-5b8e-4c0a-9d55-python";
		const topic = `sensocto:sensor:${id}`;
		const now = Date.now() + 5 * HOUR;
		const metadata = { attribute_type: "humidity", sampling_rate: 1 };
		const { replies, socket } = await play(
			[
				connector("py", "Python Connector", "iot"),
				sensor(id, "py", "Python Connector", ["celsius"]),
				[topic, "measurement", sample("celsius", { value: 23.5 }, now)],
				[topic, "measurements_batch", [sample("steps", 5.0, now + 1), sample("steps", 6.0, now + 2)]],
				[topic, "update_attributes", { action: "add", attribute_id: "room", metadata }],
				[topic, "measurement", sample("room", 61, now + 3)],
				["phoenix", "heartbeat", {}],
			],
			isJoin,
		);
		expect(replies).toEqual([{ ok: {} }, { ok: {} }]);
		expect(await lastValues(id, 3)).toEqual({ celsius: 23.5, steps: 6, room: 61 });
		const { payload } = await socket.received.find(({ event }) => event === "backpressure_config");
		// The client's model expects a number here. With a string, it would keep its defaults.
		expect(payload).not.toHaveProperty("system_load");
		const left = await socket.ask({ topic, event: "phx_leave", payload: {}, ref: "8" });
		expect(outcome(left)).toEqual({ ok: {} });
	});

	it("TypeScript: objects are recognised by their shape when their name gives no hint", async () => {
		const id = "three-js-sensor";
		const topic = `sensocto:sensor:${id}`;
		const now = Date.now();
		const { replies, socket } = await play(
			[
				connector("ts", "TypeScript Connector", "typescript"),
				sensor(id, "ts", "TypeScript Connector", ["position"]),
				[topic, "measurement", sample("position", { x: 1, y: 2, z: 3 }, now)],
				[topic, "measurement", sample("light", "on", now)],
				["phoenix", "heartbeat", {}],
			],
			isJoin,
		);
		expect(replies).toEqual([{ ok: {} }, { ok: {} }]);
		expect(await lastValues(id, 2)).toEqual({ position: { x: 1, y: 2, z: 3 }, light: "on" });
		const { payload } = await socket.received.find(({ event }) => event === "backpressure_config");
		expect(payload).toMatchObject({ system_load: "normal", paused: false });
	});

	it("Unity: no connector id, a custom type, and a reply awaited for every message", async () => {
		const id = "unity-headset";
		const topic = `sensocto:sensor:${id}`;
		const now = Date.now();
		const metadata = { attribute_type: "heartrate", sampling_rate: 1 };
		const { replies } = await play(
			[
				connector("", "Unity Connector", "mobile"),
				sensor(id, "", "Unity Connector", ["speed"]),
				[topic, "measurement", sample("speed", { x: 0.5, y: 0, z: 1 }, now)],
				[topic, "update_attributes", { action: "register", attribute_id: "pulse", metadata }],
				[topic, "measurements_batch", [sample("pulse", 70, now), sample("pulse", 71, now + 1_000)]],
				["phoenix", "heartbeat", {}],
			],
			() => true,
		);
		expect(replies).toEqual(replies.map(() => ({ ok: {} })));
		expect(await lastValues(id, 2)).toEqual({ speed: { x: 0.5, y: 0, z: 1 }, pulse: 71 });
		const subscription = await play(
			[
				[
					topic,
					"phx_join",
					{
						connector_id: "",
						connector_name: "U",
						sensor_id: id,
						sensor_type: "receiver",
						bearer_token: "",
					},
				],
			],
			() => true,
		);
		await subscription.socket.received.find(
			({ event, payload }) =>
				event === "measurement" && (payload as { attribute_id: string }).attribute_id === "pulse",
		);
	});
});
