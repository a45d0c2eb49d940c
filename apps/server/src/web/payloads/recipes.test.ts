import type { Recipe } from "@sensocto/formats";
import { NEW_SENSOR } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { redact } from "./redact.ts";
import { TestDevice } from "./testing/test-device.ts";
import { NOW } from "./testing.ts";

const SECONDS = NOW / 1_000;

/** Lists signals as `sensor id=values unit @seconds`. {@link NOW} is 2027-01-15T08:00:00Z. */
const list = ({ signals }: TestDevice): string[] =>
	signals
		.map(
			([sensor, id, , unit, values, times]) =>
				`${sensor} ${id}=${values.map(String)}${unit ?? ""} @${times.map((ms) => ms / 1_000)}`,
		)
		.sort();

describe.each(["/s", "sensocto/s"])("a recipe on %s", (topic) => {
	it.each<[Omit<Recipe, "version">, string | object, string[]]>([
		[
			{
				columns: {
					a: { factor: 0.1, unit: "cm" },
					b: { missing: [255] },
					c: { skip: true },
					d: { states: { ajar: 1 } },
				},
			},
			{ a: 405, b: 255, c: 1, d: "Ajar" },
			["s a=40.5cm @0", "s b=null @0", "s d=1 @0"],
		],
		[
			{ columns: { a: { missing: [9] } } },
			[
				{ ts: NOW - 1_000, a: 1 },
				{ ts: NOW, a: 9 },
			],
			["s a=1,null @-1,0"],
		],
		[
			{ columns: { temp: { unit: "°F" } } },
			[
				{ ts: NOW - 1_000, temp: 60 },
				{ ts: NOW, temp: "100 °C" },
			],
			["s temp=60,212°F @-1,0"],
		],
		[
			{ time: { fields: ["d", "h"], format: "dmy", zone: "Europe/Berlin" } },
			{ d: "15.01.2027", h: "08:59", a: 1 },
			["s a=1 @-60"],
		],
		[
			{ time: { fields: ["at"], format: "clock", zone_field: "tz" } },
			{ at: "09:58:00", tz: "+02:00", a: 1 },
			["s a=1 @-120"],
		],
		[{ time: { zone: "UTC" } }, { time: "2027-01-15T07:00:00", a: 1 }, ["s a=1 @-3600"]],
		[{ time: { fields: [] } }, { ts: NOW - 5_000, a: 1 }, ["s a=1 @0"]],
		[
			{ time: { rate_hz: 2, start_field: "from" } },
			{ from: SECONDS - 9, a: [1, 2], b: [3, 4] },
			["s a=1,2 @-9,-8.5", "s b=3,4 @-9,-8.5"],
		],
		[
			{ rows: { path: "$.r[*]" }, time: { fields: ["r_2"] } },
			{
				r: [
					[5, SECONDS - 1],
					[6, SECONDS],
				],
				b: 2,
			},
			["s b=2 @0", "s r_1=5,6 @-1,0"],
		],
		[
			{ rows: { path: "$.r[*]" }, sensor: { field: "#key" }, columns: { a: { factor: 2 } } },
			{ r: { x: { a: 1 }, y: { a: 2 } } },
			["s/x a=2 @0", "s/y a=4 @0"],
		],
		[
			{ rows: { path: "$.r", name_field: "k", value_field: "w", unit_field: "e" } },
			{
				r: [
					{ k: "a", w: 1, e: "cm" },
					{ k: "password", w: 2 },
				],
			},
			["s a=1cm @0"],
		],
		[
			{ rows: { filter: { field: "q", equals: "1" } } },
			[
				{ q: 1, a: 5 },
				{ q: 0, a: 6 },
			],
			["s a=5 @0", "s q=1 @0"],
		],
		[{ rows: { split: "text" } }, { text: "a=1,b=2" }, ["s a=1 @0", "s b=2 @0"]],
		[{ rows: { split: ["x", "y"] } }, { x: "a=1", y: "a=2,b=3" }, ["s a=1 @0", "s b=3 @0", "s y_a=2 @0"]],
		[{ time: { fields: ["w"], format: "unix" } }, { w: `Date(${NOW - 5_000}-0400)`, a: 1 }, ["s a=1 @-5"]],
		[{ rows: { split: "t" } }, { t: "120/80" }, ["s t_1=120 @0", "s t_2=80 @0"]],
		[{ rows: { split: "t" } }, { t: "on,1,air co2=5" }, ["s air_co2=5 @0", "s t_1=on @0", "s t_2=1 @0"]],
		[{ columns: { temp: { missing: ["err"] } } }, { temp: "err" }, ["s temp=null @0"]],
		[{ rows: { split: "value" } }, "7;8", ["s value_1=7 @0", "s value_2=8 @0"]],
		[{ rows: { delimiter: "|" } }, "a|b\n1|2", ["s a=1 @0", "s b=2 @0"]],
		[{ sensor: { id: "other" } }, { a: 1 }, ["other a=1 @0"]],
	])("applies %j", async (recipe, body, expected) => {
		const device = new TestDevice();
		device.recipes.set("s", { version: 1, ...recipe });
		await device.send(topic, body);
		expect([list(device), device.misfits]).toEqual([expected, []]);
	});
});

it.each<[Omit<Recipe, "version">, string]>([
	[{ rows: { path: "$.gone[*]" } }, "selects nothing"],
	[{ time: { fields: ["gone"] } }, "does not fit"],
	[{ sensor: { field: "gone" } }, '"gone"'],
	[{ rows: { filter: { field: "gone", equals: "1" } } }, '"gone"'],
])("reports a message that does not fit %j, and stores its values", async (recipe, text) => {
	const device = new TestDevice({ recipe: { version: 1, ...recipe } });
	await device.send("/s", { a: 1 });
	expect([list(device), device.misfits]).toEqual([["s a=1 @0"], [expect.stringContaining(text)]]);
});

it("reports a word for a fault in a numeric signal, and stores a gap", async () => {
	const device = new TestDevice();
	await device.send("/s", { temp: 21, level: 3, state: "ok" });
	await device.send("/s", { temp: "err", level: "unavailable", state: "error" });
	expect(device.misfits).toEqual(['"temp" was "err" instead of a number, so a gap was stored.']);
	expect(list(device)).toContain("s temp=21,null @0,0");
});

it("applies the recipe of a device behind a gateway", async () => {
	const device = new TestDevice();
	device.recipes.set("s/b", { version: 1, time: { fields: ["stamp"] } });
	await device.send("/s", [
		{ device: "b", stamp: SECONDS - 5, a: 1 },
		{ device: "c", a: 2 },
	]);
	expect(list(device)).toEqual(["s/b a=1 @-5", "s/c a=2 @0"]);
});

const OFFSETS = Array.from({ length: 20 }, (_, at) => at);

it.each<[string, (string | object)[], string[]]>([
	[
		"beat intervals",
		[{ data: [{ rrsMs: [661] }] }, { data: [{ rrsMs: [672, 655] }] }],
		["s rrsMs=661,672,655ms @0,0,0"],
	],
	[
		"a nested device",
		["A", "B", "A"].map((deviceMac, a) => ({ c: { deviceMac, a } })),
		["s c_a=0,2 @0,0", "s/B c_a=1 @0"],
	],
	[
		"a device with an object of its own",
		["A", "B"].map((id, a) => ({ device: { id }, a })),
		["s a=0 @0", "s device=[object Object] @0", "s/B a=1 @0", "s/B device=[object Object] @0"],
	],
	[
		"a list with nested devices",
		[["A", "B"].map((sensor_id, a) => ({ c: { sensor_id, a } }))],
		["s/A c_a=0 @0", "s/B c_a=1 @0"],
	],
	[
		"samples keyed by milliseconds",
		[{ begin: NOW, timeMsSteps: Object.fromEntries(OFFSETS.map((at) => [at * 1_000, at])) }],
		[`s timeMsSteps=${OFFSETS} @${OFFSETS}`],
	],
	["a time column", ["Zeit der Probe;a\n15.01.2027 07:58;1\n15.01.2027 07:59;2"], ["s a=1,2 @-120,-60"]],
	[
		"keyed samples",
		[{ days: [{ startInSeconds: SECONDS, byOffset: { ...OFFSETS } }] }],
		[`s byOffset=${OFFSETS} @${OFFSETS}`],
	],
	[
		"names as in files",
		[{ hum: 40, gsr_uS: 2, FridgeTemp: 38 }],
		["s FridgeTemp=38 @0", "s gsr_uS=2µS @0", "s hum=40 @0"],
	],
	["Latin-1", [Buffer.from('{"place":"Küche"}', "latin1")], ["s place=Küche @0"]],
])("suggests how to read %s", async (_, bodies, expected) => {
	const device = new TestDevice();
	for (const body of bodies) await device.send("/s", body);
	expect(list(device)).toEqual(expected);
});

it("stores values in the unit that the owner has set", async () => {
	const given = new Map([
		["temperature", { unit: "°F" }],
		["level_mm", { unit: "cm" }],
	]);
	const device = new TestDevice({ ...NEW_SENSOR, given }, [
		["s", "temperature", "temperature", "°C", [], []],
		["s", "level_mm", "numeric", "mm", [], []],
	]);
	await device.send("/s", { temperature: 60, unit: "F", level_mm: 7 });
	expect(Object.fromEntries(device.signals.map((each) => [each[1], each[4]]))).toMatchObject({
		temperature: [60],
		level_mm: [7],
	});
});

it("maps a field of every record in a list", async () => {
	const device = new TestDevice();
	device.mappings.push({
		id: "1",
		owner_id: null,
		topic: "t",
		path: "$.data[*].raw",
		sensor_id: "m",
		attribute_id: "x",
		unit: "cm",
		scale: 0.1,
		offset: 0,
	});
	await device.send("t", {
		data: [
			{ time: NOW - 1_000, raw: 405 },
			{ time: NOW, raw: 415 },
		],
	});
	expect(list(device)).toEqual(["m x=40.5,41.5cm @-1,0"]);
});

it.each([
	'{"a":{"api_key":"hunter2"}}',
	'{"auth":{"value":"hunter2"}}',
	'[{"name":"password","value":"hunter2"}]',
	'{"url":"https://me:hunter2@host/"}',
	'{"text":"a=1,token=hunter2"}',
	"PASSKEY=hunter2&a=1",
	"a,API key\n1,hunter2",
	"m,token=hunter2 a=1",
	'{"password":"hunter2"',
])("hides the secret in %s", (text) => {
	expect(redact(text)).not.toContain("hunter2");
});
