import { hash } from "node:crypto";
import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";

const TAGS = "domain=climate,entity_id=x";
const OLD = { version: 1, columns: { temperature: {}, value: {} } } as const;

/** Returns each signal other than a description as `id unit values`. */
async function written(requests: string[], device = new TestDevice()): Promise<string[]> {
	for (const request of requests) await device.send("/write", request);
	const signals = device.signals.filter(([, id]) => !id.endsWith("_str"));
	return signals.map(([, id, , unit, values]) => `${id} ${unit} ${values.map(String)}`);
}

describe("the lines of Home Assistant", () => {
	it.each([
		["kWh", "value=4", ["value kWh 4"]],
		["°F", "value=72", ["value °F 72"]],
		["MB", "value=4", ["value MB 4"]],
		["EUR\\ /\\ kWh", "value=4", ["value EUR/kWh 4"]],
		["state", "value=4", ["value null 4"]],
		["climate.x", "value=4", ["value null 4"]],
		["climate.x", 'unit_of_measurement_str="W",value=4', ["value W 4"]],
		["climate.x", 'state="10 min",temperature=21', ["state null 10 min", "temperature null 21"]],
		["climate.x", 'current_temperature=66,temperature_unit_str="°F"', ["current_temperature °F 66"]],
		["climate.x", 'wind_speed=9,wind_speed_unit_str="km/h"', ["wind_speed km/h 9"]],
	])("reads %s with %s", async (measurement, fields, signals) => {
		expect(await written([`${measurement},${TAGS} ${fields}`])).toEqual(signals);
	});

	const thermostat = (value, unit) => `a.x,${TAGS} temperature=${value},temperature_unit_str="${unit}"`;

	it("converts values after the entity's unit has changed", async () => {
		const lines = [thermostat(21, "°C"), thermostat(68, "°F"), thermostat(77, "°F")];
		expect(await written(lines)).toEqual(["temperature °C 21,20,25"]);
	});

	it("converts values to the unit that a stored signal has", async () => {
		const device = new TestDevice({ recipe: OLD }, [["a.x/climate/x", "temperature", "temperature", "°C"]]);
		expect(await written([thermostat(68, "°F"), thermostat(77, "°F")], device)).toEqual([
			"temperature °C 20,25",
		]);
	});

	it.each([
		[{ recipe: OLD }, "value kWh 4"],
		[{ recipe: OLD, given: new Map([["value", { unit: "Wh" }]]) }, "value null 4000"],
		[{ recipe: { ...OLD, columns: { value: { factor: 1_000 } } } }, "value null 4000"],
	])("adds a missing unit, unless the owner has decided it: %#", async (setup, signal) => {
		const device = new TestDevice(setup, [["kWh/climate/x", "value", "numeric", null]]);
		expect(await written([`kWh,${TAGS} value=4`], device)).toEqual([signal]);
	});
});

describe("line protocol", () => {
	it("stores a text that follows one that looked like a number", async () => {
		expect(await written(['m v="1.2"', 'm v="1.2.3"', 'm v="2"'])).toEqual([
			"v null 1.2,null,2",
			"v_as_text null 1.2.3",
		]);
	});

	it("reads line breaks in a text, and loses no line after an open quote", async () => {
		expect(await written(['m t="a \n\n# \\"\nm b=1",c=2\nm u="open\nm d=3\nm e="x"'])).toEqual([
			't null a \n\n# "\nm b=1',
			"c null 2",
			"d null 3",
			"e null x",
		]);
	});

	it("keeps series apart whose long tags differ only at the end", async () => {
		const device = new TestDevice();
		await written(
			[1, 2].map((n) => `m,label=${"ä".repeat(300)}${n} a=${n}`),
			device,
		);
		expect(device.signals.map(([id]) => Buffer.byteLength(id))).toEqual([197, 197]);
	});
});

describe("MQTT", () => {
	async function published(topics: string[], device = new TestDevice()): Promise<string[]> {
		for (const [n, topic] of topics.entries()) await device.send(`${topic}/state`, String(n));
		return device.signals.map(([sensor, id, , , values]) => `${sensor} ${id} ${values}`);
	}

	it("keeps the sensor of earlier releases for every entity that they stored", async () => {
		const device = new TestDevice(undefined, [["ha", "old", "numeric", null]]);
		expect(await published(["ha/sensor/old", "ha/sensor/new", "ha/counter/new"], device)).toEqual([
			"ha old 0",
			"ha new 1",
			"ha/counter/new new 2",
		]);
	});

	it("separates entities with one name, and those beyond the limit of a sensor", async () => {
		const further = Array.from({ length: 300 }, (_, n) => `x/sensor/p${n}`);
		const signals = await published(["x/sensor/a", "x/number/a", "x/sensor/a", ...further]);
		expect(signals).toEqual(expect.arrayContaining(["x a 0,2", "x/number/a a 1", "x/sensor/p299 p299 302"]));
		expect(signals).toHaveLength(302);
	});

	/** Publishes messages of the form `topic=payload`. Returns each signal as `sensor values`. */
	async function told(messages: string[], device = new TestDevice()): Promise<string[]> {
		for (const [topic, payload] of messages.map((each) => each.split("=")))
			await device.send(`${topic}/state`, payload);
		return device.signals.map(([sensor, , , , values]) => `${sensor} ${values.map(String)}`).sort();
	}
	const withSignals = (...sensors: string[]) =>
		new TestDevice(
			undefined,
			sensors.map((sensor) => [sensor, "t", "numeric", null]),
		);

	it.each(["unavailable", "", "null", "blocked", "true"])("keeps a guessed signal after %j", async (text) => {
		const device = new TestDevice();
		const messages = ["20.5", text, "35"].map((payload) => `yard/weather/t=${payload}`);
		expect(await told(messages, device)).toEqual(["yard/weather 20.5,35"]);
		expect(device.misfits).toEqual([expect.stringContaining("instead of a number")]);
	});

	it.each([
		["unknown", "ha/counter 1.5"],
		["idle", "ha/counter/t idle,1.5"],
	])("chooses a sensor by the first value that is not missing: %s", async (text, signal) => {
		expect(await told([`ha/counter/t=${text}`, "ha/counter/t=1.5"])).toEqual([signal]);
	});

	it("stores the numbers of a topic that has two sensors only in the common one", async () => {
		const device = withSignals("ha/weather", "ha/weather/t");
		expect(await told(["ha/weather/t=35"], device)).toEqual(["ha/weather 35"]);
	});

	it.each([
		[
			["x/switch/t=ON", "x/sensor/t=2", "x/switch/t=OFF"],
			["x 1,2", "x/switch/t OFF"],
		],
		[["x/switch/t=unavailable", "x/sensor/t=2"], ["x 1,null,2"]],
		[["x/sensor/t=blocked", "x/sensor/t=2"], ["x 1,2"]],
		[
			["x/number/t=2", "x/sensor/t=3", "x/number/t=4"],
			["x 1,2,4", "x/sensor/t 3"],
		],
	])("gives an unreserved signal to the first source that fits: %j", async (messages, signals) => {
		const device = new TestDevice();
		await device.send("/x", { t: 1 });
		expect(await told(messages, device)).toEqual(signals);
	});

	it("keeps a reserved signal for its topic, even if that has a sensor of its own", async () => {
		const device = withSignals("x", "x/sensor/t");
		device.announcements.reserve(null, "x", "t", hash("sha256", "x/sensor/t/state"));
		const messages = ["x/sensor/t=35", "x/switch/t=ON"];
		expect(await told(messages, device)).toEqual(["x 35", "x/switch/t ON"]);
	});

	it("stores a neighbour's null in its own sensor", async () => {
		const messages = ["x/sensor/t=1", "x/number/t=2", "x/number/t=null"];
		expect(await told(messages)).toEqual(["x 1", "x/number/t 2,null"]);
	});

	it("reads each series on Telegraf's topic", async () => {
		const device = new TestDevice();
		await device.send("telegraf/pi/cpu", "cpu,cpu=cpu0,host=pi idle=9\ncpu,cpu=cpu1,host=pi idle=8\n");
		expect(device.signals.map(([sensor]) => sensor)).toEqual(["cpu/cpu0/pi", "cpu/cpu1/pi"]);
	});
});
