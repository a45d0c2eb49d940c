import { gzipSync } from "node:zlib";
import { NEW_SENSOR, timeZones } from "@sensocto/formats/messages";
import { CATALOGUE, NUMERIC, OTHER_NUMBER, STRUCTURED } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { user } from "../../policy/testing/fixtures.ts";
import { Announcements } from "./announcements.ts";
import { type Format, MessageReader } from "./message-reader.ts";
import { emptyMessage } from "./testing.ts";
import { UnrecognisedMessages } from "./unrecognised.ts";

/** White space that makes a payload large enough for a worker thread. */
const PADDING = `\n${" ".repeat(20_000)}`;
const ANY: Format = { kind: "any", sensorId: "s" };
const MQTT: Format = { kind: "mqtt", retain: true, mayRepeat: true };

type Message = readonly [topic: string, text: string, format: Format];

/** Reads messages in order, and returns everything that results from them. */
async function readAll(messages: readonly Message[], encode: (text: string) => Buffer) {
	const clock = new FakeClock();
	const unrecognised = new UnrecognisedMessages();
	const mapping = {
		id: "1",
		owner_id: "ann",
		topic: "mapped",
		path: "$.a.b",
		sensor_id: "m",
		attribute_id: "x",
		unit: "%",
		scale: 2,
		offset: 0,
	};
	const zones = timeZones(() => NOW);
	const reader = new MessageReader({
		zonesOf: () => zones,
		clock,
		unrecognised,
		recipesOf: () => ({ setup: () => NEW_SENSOR, extend: () => {}, record: () => {} }),
		announcements: new Announcements(() => {}),
		mappings: { of: (owner, topic) => (owner === "ann" && topic === "mapped" ? [mapping] : []) },
		attributesOf: () =>
			emptyMessage({ "s stored": ["structured"], "s temperature": ["temperature", 21] }).known,
	});
	const results: unknown[] = [];
	for (const [topic, text, format] of messages)
		results.push(
			await reader.read({ sender: user("ann"), topic, payload: encode(text) }, format).then(
				({ deliver: _, sensors, ...rest }) => ({
					...rest,
					sensors: sensors.map((each) => ({ ...each, events: [...each.events] })),
				}),
				(error) => error.toJSON(),
			),
		);
	return { results, listed: unrecognised.of("ann", clock.now()) };
}

const discovery = (count: number): string =>
	JSON.stringify({
		dev: { ids: "d" },
		stat_t: "state",
		cmps: Object.fromEntries(
			Array.from({ length: count }, (_, n) => [`c${n}`, { p: "sensor", val_tpl: "{{ value_json.f }}" }]),
		),
	});

it.each<[string, Message[], string]>([
	[
		"a table",
		[["t", "time,a\n2026-01-01T00:00:00Z,1\n2026-01-02T00:00:00Z,2", ANY]],
		'"timeSource":{"kind":"message"',
	],
	["a known attribute", [["t", '{"stored":{"a":1},"other":{"a":1,"b":"text"}}', ANY]], '"stored":{"a":1}'],
	["a partly invalid message", [["t", "m a=1\nnonsense", { kind: "lines", precision: "s" }]], "in line 2"],
	[
		"an unreadable message",
		[
			["t", "<xml/>", ANY],
			["t", "<xml/>", ANY],
		],
		'"count":2',
	],
	["a mapped field", [["mapped", '{"a":{"b":5}}', MQTT]], '"x":10'],
	["a retained message", [["sensocto/s/temperature", "21", MQTT]], '"isRepeated":true'],
	[
		"an announced entity",
		[
			["homeassistant/device/d/config", discovery(1), MQTT],
			["state", '{"f":7}', MQTT],
		],
		":7",
	],
])("reads %s on a worker thread as on the main thread", async (_, messages, expected) => {
	const inline = await readAll(messages, (text) => Buffer.from(text));
	expect(JSON.stringify(inline)).toContain(expected);
	// The padding changes the checksum of the request.
	const exceptChecksum = (read: unknown) => JSON.stringify(read).replace(/"checksum":\d+/g, "");
	for (const pack of [(text: string) => Buffer.from(text), gzipSync])
		expect(exceptChecksum(await readAll(messages, (text) => pack(text + PADDING)))).toBe(
			exceptChecksum(inline),
		);
});

it("splits large values with one time into one event each, so that they are stored in separate turns", async () => {
	const [a, b] = ["a", "b"].map((letter) => letter.repeat(100_000));
	const timestamp = "2024-01-01T00:00:00Z";
	const { results } = await readAll([["t", JSON.stringify({ timestamp, a, b }), ANY]], Buffer.from);
	const events = [{ a }, { b }].map((data) => ({
		event: "data",
		payload: { data, timestamp: expect.anything() },
	}));
	expect(results).toMatchObject([{ sensors: [{ count: 2, events }] }]);
});

it("can pass every attribute type to a thread by its name", () => {
	const types = [...new Set([...CATALOGUE, NUMERIC, OTHER_NUMBER, STRUCTURED])];
	expect(new Set(types.map(({ type }) => type)).size).toBe(types.length);
});
