import type { Readings } from "@sensocto/formats/messages";
import { SensoctoError } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { OPEN } from "../../policy/identity.ts";
import { user } from "../../policy/testing/fixtures.ts";
import { Inbox, type Incoming } from "./inbox.ts";
import type { Mapping } from "./mappings.ts";
import { readPayload } from "./read-payload.ts";
import { emptyMessage, listValues, NOW } from "./testing.ts";
import type { Content } from "./unpack.ts";
import { UnrecognisedMessages } from "./unrecognised.ts";

const asPayload = (content: Content, message: Readings): void =>
	readPayload(content.toString(), message, { sensorId: "s" });

function unknownTopic(_: Content, message: Readings): never {
	message.sensor("partial").add({ name: "a" }, 1, undefined);
	throw new SensoctoError("unread_topic", { topic: "t" });
}

/** Returns an inbox in which Ann has mapped these paths of the topic `t` to the signal `x` of the sensor `m`. */
function inbox(paths: string[] = [], unit: string | null = null, more: Partial<Mapping> = {}) {
	const mapped = paths.map(
		(path): Mapping => ({
			id: path,
			owner_id: "ann",
			topic: "t",
			path,
			sensor_id: "m",
			attribute_id: "x",
			unit,
			scale: 1,
			offset: 0,
			...more,
		}),
	);
	const unrecognised = new UnrecognisedMessages();
	const reader = new Inbox({
		unrecognised,
		clock: { now: () => NOW },
		mappings: { of: (owner) => (owner === "ann" ? mapped : []) },
		attributesOf: () => emptyMessage({ "s stored": ["structured"] }).known,
	});
	return {
		read: (payload: Incoming["payload"], interpret = asPayload, more: Partial<Incoming> = {}) =>
			listValues(reader.read({ sender: user("ann"), topic: "t", payload, ...more }, interpret)),
		listed: (owner: string | null = "ann") => unrecognised.of(owner, NOW),
	};
}

describe("Inbox", () => {
	it("reads a message with the attributes that are stored or that the sender has declared", () => {
		const { listed, read } = inbox();
		const declared = emptyMessage({ "s declared": ["structured"] }).known;
		expect(read('{"stored":{"a":1},"declared":{"a":2},"new":{"a":3}}', asPayload, { declared })).toEqual([
			's stored={"a":1}',
			's declared={"a":2}',
			"s new_a=3",
		]);
		expect(listed()).toEqual([]);
	});

	it("lists a guessed message, and lets mappings replace all of it", () => {
		const guess = (content: Content, message: Readings): void => {
			asPayload(content, message);
			message.isGuessed = true;
		};
		const { listed, read } = inbox(["$.raw"], "°C", { scale: 0.1 });
		expect(read('{"raw":215,"n":1}', guess)).toEqual(["m x=21.5 °C"]);
		expect(listed()).toMatchObject([{ is_guessed: false }]);
		expect(read('{"n":1}', guess)).toEqual(["s n=1"]);
		expect(listed()).toMatchObject([{ is_guessed: true, fields: [{ path: "$.n" }] }]);
	});

	it("lists the unread fields of a message for its sender, or for the server", () => {
		const { listed, read } = inbox();
		read('{"air":{"co2":5,"mode":"eco"}}', asPayload, { sender: OPEN });
		expect(listed(null)).toMatchObject([{ problem: null, fields: [{ path: "$.air.mode", sample: "eco" }] }]);
		expect(listed()).toEqual([]);
	});

	it("rejects and lists a message that it cannot read, with the problem if that is the payload", () => {
		const { listed, read } = inbox(["$.missing"]);
		expect(() => read("hello there")).toThrow("plain text");
		expect(listed()).toMatchObject([{ problem: "plain text", fields: [{ sample: "hello there" }] }]);
		expect(() => read(Buffer.from([1, 2]))).toThrow("binary data");
		expect(listed()).toMatchObject([{ problem: expect.stringContaining("binary data"), fields: [] }]);
		expect(() => read("a=1&b=2", unknownTopic)).toThrow("It was t");
		expect(listed()).toMatchObject([{ problem: null, fields: [{ path: "$.a" }, { path: "$.b" }] }]);
	});

	it("adds mapped values, with their unit and the date of the innermost object that has one", () => {
		const { read } = inbox(["$.a.b.c", "$.missing"], "cm");
		const payload = { ts: NOW - 9_000, a: { ts: NOW - 5_000, b: { c: 7 } } };
		expect(read(JSON.stringify(payload))).toEqual(["s a_b_c=7 @-5", "m x=7 cm @-5"]);
		expect(read(JSON.stringify({ ...payload, a: { b: { c: 7 } } }), unknownTopic)).toEqual(["m x=7 cm @-9"]);
	});

	it("takes the sensor from the topic and a field, and scales numbers", () => {
		const { read } = inbox(["$.raw"], "°C", { sensor_id: "{2}-{$.node}", scale: 0.1, offset: -40 });
		const from = (payload: object) => read(JSON.stringify(payload), unknownTopic, { topic: "radio/barn" });
		expect(from({ node: 7, raw: 635 })).toEqual(["barn-7 x=23.5 °C"]);
		expect(from({ node: "b", raw: "400" })).toEqual(["barn-b x=0 °C"]);
		expect(from({ node: 7, raw: null })).toEqual(["barn-7 x=null °C"]);
		for (const node of [undefined, "", {}]) expect(() => from({ node, raw: 1 })).toThrow("It was t");
	});

	it("lets a mapping replace what it would read for the same signal", () => {
		const { listed, read } = inbox(["$.distance"], "cm", {
			sensor_id: "s",
			attribute_id: "distance",
			scale: 0.1,
		});
		expect(read('{"distance":870,"a":1}')).toEqual(["s a=1", "s distance=87 cm"]);
		expect(listed()).toEqual([]);
	});

	it("accepts an unreadable message if a mapping of its sender applies, unless it is empty", () => {
		const { listed, read } = inbox(["$"]);
		expect(read("23.5")).toEqual(["m x=23.5"]);
		expect(listed()).toMatchObject([{ problem: null }]);
		expect(() => read("")).toThrow("nothing");
		expect(() => read("23.5", asPayload, { sender: user("bob") })).toThrow("a single number");
	});

	it("does not hide a programming error behind a mapping", () => {
		const fail = (): never => {
			throw new TypeError("bug");
		};
		expect(() => inbox(["$"]).read("1", fail)).toThrow(TypeError);
	});
});
