import { isAscii } from "node:buffer";
import { gzipSync } from "node:zlib";
import { DATE_NAMES, LABEL_NAMES, SIGNAL_NAMES, TIME_NAMES, withoutFacts } from "@sensocto/formats/messages";
import { formatPath, type JsonPath, parsePath, SensoctoError } from "@sensocto/protocol";
import { recipeSchema } from "@sensocto/protocol/schemas";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { readLineProtocol } from "./line-protocol.ts";
import { readPayload } from "./read-payload.ts";
import { TestDevice } from "./testing/test-device.ts";
import { emptyMessage, NOW } from "./testing.ts";
import { readPublication } from "./topics/publication.ts";
import { type Content, unpack } from "./unpack.ts";

const numRuns = Number(process.env.PROPERTY_RUNS ?? 150);

const MEANINGFUL = [
	...[...TIME_NAMES, ...DATE_NAMES, ...LABEL_NAMES, ...SIGNAL_NAMES],
	..."data value values unit lat lon device model tags fields bn v attribute_id columns t0 ecg battery".split(
		" ",
	),
	..."ZbReceived StatusSNS params _type stat_t val_tpl cmps dev avty __proto__ constructor toString".split(
		" ",
	),
];

/** Generates JSON with these keys and leaves. */
const documents = (key: fc.Arbitrary<string>, leaf: fc.Arbitrary<unknown>) =>
	fc.letrec((tie) => ({
		record: fc.array(fc.tuple(key, tie("value")), { maxLength: 5 }).map(Object.fromEntries),
		value: fc.oneof({ maxDepth: 4 }, leaf, tie("record"), fc.array(tie("value"), { maxLength: 3 })),
	})).record;

const json = documents(
	fc.oneof({ weight: 5, arbitrary: fc.constantFrom(...MEANINGFUL) }, fc.string()),
	fc.oneof(
		fc.constantFrom(null, true, NOW, NOW / 1_000, "location", "2027-01-01", "ON"),
		fc.double(),
		fc.string(),
	),
);
const text = fc.oneof(
	json.map((value) => JSON.stringify(value)),
	fc.array(json, { maxLength: 3 }).map((value) => JSON.stringify(value)),
	fc.string({ unit: fc.constantFrom(...'ab1.,;= \\"\n\r#&{}[]i', "time", "a b=1") }),
);
const topic = fc.constantFrom(
	...[
		"sensocto/s",
		"sensocto/s/a",
		"tele/p/SENSOR",
		"stat/p/RESULT",
		"zigbee2mqtt/a",
		"p/events/rpc",
		"other",
	],
	...["p/status/switch:0", "rtl_433/h/events", "owntracks/a/b", "homeassistant/sensor/a/config", "p/status"],
);

it("reads any payload on any topic, or rejects it with an error from the catalogue", async () => {
	const payload = fc.oneof(
		{ weight: 8, arbitrary: text.map((each) => Buffer.from(each)) },
		fc.uint8Array().map((bytes) => Buffer.from(bytes)),
		fc.tuple(text, fc.nat(60)).map(([each, end]) => gzipSync(each).subarray(0, end)),
	);
	await fc.assert(
		fc.property(topic, payload, (name, bytes) => {
			const message = emptyMessage();
			try {
				readPublication(name, unpack(bytes).toString(), message, {
					reservation: () => undefined,
					reserve: () => {},
					on: () => [],
					set: () => true,
					held: () => undefined,
					hold: () => {},
				});
				for (const sensor of message.sensors) expect(sensor.events().length > 0).toBe(!sensor.isHeartbeat);
			} catch (error) {
				if (!(error instanceof SensoctoError)) throw error;
			}
		}),
		{ numRuns: 4 * numRuns },
	);
});

it("stores every number of a nested document in a signal of its own, and no secret", async () => {
	const keys = fc.constantFrom("a", "b", "a_b", "a b", "1", "a_1", "data", "payload", "password");
	await fc.assert(
		fc.property(documents(keys, fc.constant(0)), (shape) => {
			let count = 0;
			const sent = JSON.stringify(shape, (key, value) =>
				key === "password" ? "hunter2" : value === 0 ? ++count : value,
			);
			const message = emptyMessage();
			readPayload(sent, message, { sensorId: "s" });
			const { readings } = message.sensor("s");
			const numbers = readings.filter(({ value }) => typeof value === "number");
			const unread = message.unread.flatMap(
				({ value }) => JSON.stringify(value).match(/(?<![\w"])\d+/g) ?? [],
			);
			expect(numbers.length + unread.length).toBe(count);
			expect(new Set(numbers.map(({ name }) => name)).size).toBe(numbers.length);
			expect(JSON.stringify(readings)).not.toContain("hunter2");
		}),
		{ numRuns },
	);
});

it("parses the JSON paths that it formats", async () => {
	await fc.assert(
		fc.property(fc.array(fc.oneof(fc.nat(), fc.string({ unit: "binary" }), fc.string())), (keys) => {
			const path = keys.reduce<JsonPath>((parent, key) => ({ parent, key }), undefined);
			expect(parsePath(formatPath(path))).toEqual(keys);
		}),
		{ numRuns },
	);
});

it("reads compiled lines as the full parser does", async () => {
	const value = fc.oneof(
		fc.stringMatching(/^-?\d{1,19}(\.\d{0,9})?i?$/),
		fc.stringMatching(/^[-\d.ie t]{0,4}$/),
	);
	const timestamp = fc.oneof(
		fc.constantFrom(` ${NOW}`, ` ${NOW}123456`, ` ${NOW}\r`, " 1.5", " -", ""),
		fc.stringMatching(/^ -?\d{1,21}$/),
	);
	const start = fc.constantFrom(
		...["m a=", "m a=", "m b=", "mm a=", "m,t=1 a=1,temp_f=", "m,t=2 a=", "m\\ a battery="],
		...["m,t=ü ä=", "m \uDCE4=", "m \uDCF6=", "m \uFFFD="],
	);
	const line = fc.tuple(start, value, timestamp).map((parts) => parts.join(""));
	const read = (content: Content) => {
		const message = emptyMessage();
		readLineProtocol(content, message, "");
		return [message.problem?.message, message.sensors.map(({ id, readings }) => [id, readings])];
	};
	await fc.assert(
		fc.property(fc.array(line, { minLength: 10, maxLength: 40 }), (lines) => {
			// An indented line fits no compiled layout.
			const expected = (some: string[]) => read(some.join("\n "));
			const ascii = lines.filter((each) => isAscii(Buffer.from(each)));
			expect(read(lines.join("\n"))).toEqual(expected(lines));
			expect(read(Buffer.from(ascii.join("\n")))).toEqual(expected(ascii));
		}),
		{ numRuns },
	);
});

it("takes an ASCII payload for binary data if it has a control character at any position", () => {
	for (let byte = 0; byte < 128; byte++)
		for (let at = 0; at < 10; at++) {
			const bytes = Buffer.alloc(10, "a").fill(byte, at, at + 1);
			const isControl = byte < 9 || (byte > 13 && byte < 27);
			if (byte === 0 && at === 9) expect(unpack(bytes)).toBe("a".repeat(9));
			else if (isControl) expect(() => unpack(bytes)).toThrow("binary data");
			else expect(unpack(bytes)).toBe(bytes);
		}
});

it("keeps any recipe valid, whatever message it is applied to", async () => {
	const name = fc.constantFrom("a", "value", "time", "#key", "__proto__");
	const some = (parts: Record<string, fc.Arbitrary<unknown>>) => fc.record(parts, { requiredKeys: [] });
	const recipes = some({
		rows: some({
			path: fc.constantFrom("$", "$[*]", "$.a", "$[*].a[*]", "$.a[0]", "$.a.length"),
			split: name,
			name_field: name,
		}),
		time: some({
			fields: fc.array(name, { maxLength: 2 }),
			format: fc.constantFrom("dmy", "clock", "elapsed"),
			zone_field: name,
			rate_hz: fc.constant(3),
		}),
		sensor: some({ field: name }),
		columns: some({
			a: some({ factor: fc.integer(), unit: fc.constant("cm"), states: fc.constant({ 1: "on" }) }),
		}),
	});
	const body = fc.oneof(
		text,
		documents(name, fc.constantFrom(1, null, "a=1", NOW)).map((value) => JSON.stringify(value)),
	);
	await fc.assert(
		fc.property(recipes, topic, body, async (recipe, to, payload) => {
			const device = new TestDevice({ recipe: recipeSchema.parse({ version: 1, ...recipe }) });
			await device.send(to, payload);
			for (const stored of device.recipes.values())
				expect(recipeSchema.safeParse(withoutFacts(stored)).error).toBeUndefined();
		}),
		{ numRuns },
	);
});
