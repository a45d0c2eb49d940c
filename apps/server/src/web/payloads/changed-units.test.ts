import { NEW_SENSOR } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";

const OLD = { version: 1, columns: {} } as const;

async function sent(path: string, bodies: (string | object)[], device = new TestDevice()): Promise<string[]> {
	for (const body of bodies) await device.send(path, body);
	const signals = device.signals.filter(
		([, id, , , values]) => !/_str$|^unit$/.test(id) && values.length > 0,
	);
	return signals.map(([, id, , unit, values]) => `${id} ${unit} ${JSON.stringify(values)}`);
}

const entity = (value, unit, kind = "") =>
	`a.x,domain=sensor,entity_id=x device_class_str="${kind}",unit_of_measurement_str="${unit}",value=${value}`;

describe("a stated percentage", () => {
	it.each([
		["/write", (value) => entity(value, "%", "humidity")],
		["/a", (value) => ({ humidity: { value, unit: "%RH" } })],
		["/a", (value) => ({ humidity: value, unit: "%" })],
	])("is never a fraction: %#", async (path, body) => {
		expect(await sent(path, [body(0.8), body(0.9)])).toEqual([expect.stringMatching(/ % \[0.8,0.9\]$/)]);
	});
});

it("keeps a number plain in a signal that began with a word", async () => {
	const bodies = ["off", 43].map((humidity) => ({ humidity, unit: "%" }));
	expect(await sent("/a", bodies)).toEqual(['humidity null ["off",43]']);
});

describe("a value in another unit", () => {
	it.each([
		["L", "gal"],
		["MB", "hPa"],
		["EUR", "USD"],
		["kWh", "W"],
		["°C", "Grad"],
	])("is stored apart after %s has become %s", async (first, later) => {
		const device = new TestDevice();
		expect(await sent("/write", [entity(1, first), entity(2, later), entity(3, first)], device)).toEqual([
			`value ${first} [1,3]`,
			`value_in_${later} ${later} [2]`,
		]);
	});

	it.each([
		["gas", "µg/m³", "ug/m3"],
		["load", "W", "Watts"],
		["flow", "L/min", "litres per minute"],
		["light", "lux", "lx"],
		["hr", "bpm", "count/min"],
	])("stays in %s if %s is spelled %s", async (name, ...units) => {
		const bodies = units.map((unit) => ({ [name]: { value: 60, unit } }));
		expect(await sent("/a", bodies)).toEqual([`${name} ${units[0]} [60,60]`]);
	});

	it("is stored apart within one message", async () => {
		const rows = ["ppm", "mg/m³"].map((unit, at) => ({ time: 1_800_000_000 + at, gas: { value: at, unit } }));
		expect(await sent("/a", [rows])).toEqual(["gas ppm [0]", "gas_in_mg_m3 mg/m³ [1]"]);
	});

	it("is stored apart if an entity with a known type changes to any other unit", async () => {
		const lines = [entity(40, "%", "humidity"), entity(9, "points", "humidity")];
		expect(await sent("/write", lines)).toEqual(["value % [40]", "value_in_points points [9]"]);
	});

	const pressure = (value, unit) => ({ pressure: { value, unit } });

	it("does not get the default unit of a new signal's type", async () => {
		expect(await sent("/a", [pressure(1, "atm")])).toEqual(["pressure atm [1]"]);
		expect(await sent("/a", [pressure(990, "hPa"), pressure(1, "atm")])).toEqual([
			"pressure hPa [990,1013.25]",
		]);
	});

	it.each([
		["rain", "mm", "in", 50.8],
		["rain", "in/h", "mm/h", 0.0787401574803],
		["wind", "m/s", "cm/s", 0.02],
		["wind", "kn", "yd/s", 3.55490280778],
		["water", "L", "m³", 2_000],
		["temp", "°C", "m°C", 0.002],
		["temp", "°C", "0.1°C", 0.2],
		["temp", "°C", "1/10 °F", -17.6666666667],
	])("is converted for %s in %s from %s", async (name, first, later, converted) => {
		const device = new TestDevice();
		const bodies = [first, later].map((unit) => ({ [name]: 2, [`${name}_unit`]: unit }));
		expect(await sent("/a", bodies, device)).toContain(`${name} ${first} [2,${converted}]`);
		expect(device.misfits).toEqual([]);
	});

	it("is converted if Tasmota's SpeedUnit changes to a rare one", async () => {
		const body = (Act, SpeedUnit) => ({ TX23: { Speed: { Act } }, SpeedUnit });
		const [signal] = await sent("tele/t/SENSOR", [body(36, "km/h"), body(10_000, "yd/h")]);
		expect(signal).toMatch(/km\/h \[36,9.144\]|m\/s \[10,2.54\]/);
	});

	it("keeps an unknown unit as its text", async () => {
		const device = new TestDevice();
		expect(await sent("/a", [{ temp: { value: 20, unit: "Ré" } }], device)).toEqual(["temp Ré [20]"]);
	});

	it("is converted to the unit with which the owner has corrected an assumed one", async () => {
		const recipe = { ...OLD, columns: { temperature: { unit: "°F" } } };
		const given = new Map([["temperature", { unit: "°F" }]]);
		const device = new TestDevice({ recipe, given }, [["w/weather/x", "temperature", "temperature", "°C"]]);
		device.recipes.set("w/weather/x", recipe);
		const line = (value, unit) =>
			`w,domain=weather,entity_id=x temperature=${value},temperature_unit_str="${unit}"`;
		await sent("/write", [line(70, "°F"), line(20, "°C")], device);
		expect(device.signals[0][4]).toEqual([70, 68]);
	});
});

describe("the owner's correction to °F", () => {
	it.each([
		["converts a stated unit that was only assumed", [68], 104],
		["converts a unit other than the one that was stated", [68, "20 K"], 104],
		["overrides the unit that the device has always stated", ["68 °C"], 40],
		["overrides a unit that the device has stated since", [68, "68 °C"], 40],
	])("%s", async (_, earlier, expected) => {
		const given = new Map();
		const device = new TestDevice({ ...NEW_SENSOR, given });
		for (const temp of earlier) await device.send("/a", { temp });
		given.set("temp", { unit: "°F" });
		for (const temp of ["40 °C", { value: 40, unit: "C" }, 70]) await device.send("/a", { temp });
		expect(device.signals[0][4].slice(-3)).toEqual([expected, expected, 70]);
	});
});

describe("an announcement of another unit", () => {
	async function announced(name, reports, device) {
		const stat_t = `e/sensor/${name}/state`;
		for (const [unit_of_meas, value, dev_cla] of reports) {
			await device.send(`homeassistant/sensor/e/${name}/config`, { stat_t, unit_of_meas, dev_cla });
			await device.send(stat_t, String(value));
		}
		return sent(stat_t, [], device);
	}

	it.each([
		["L", "gal", undefined],
		["m³", "kWh", undefined],
		["L", "hPa", "pressure"],
	])("does not relabel values in %s as %s", async (first, later, kind) => {
		const device = new TestDevice();
		const reports = [
			[first, 500],
			[later, 900, kind],
			[later, 901, kind],
			[first, 501],
		];
		expect(await announced("meter", reports, device)).toEqual([
			`meter ${first} [500,501]`,
			`meter_in_${later} ${later} [900,901]`,
		]);
	});

	it("converts the values if the type changes too", async () => {
		const reports = [
			["°F", 68],
			["°C", 30, "temperature"],
		];
		expect(await announced("probe", reports, new TestDevice())).toEqual(["probe °F [68,86]"]);
	});

	it("labels a signal that has no unit", async () => {
		const device = new TestDevice();
		await device.send("e/sensor/humidity/state", "9");
		expect(await announced("humidity", [["g/m³", 10]], device)).toEqual(["humidity g/m³ [9,10]"]);
	});
});

describe("a position", () => {
	it.each([{ alt_unit: "ft" }, { units: { alt: "feet" } }, { unit: "ft" }])(
		"has its altitude converted or kept apart with %o",
		async (stated) => {
			const device = new TestDevice();
			await device.send("/a", { gps: { lat: 10, lon: 20, alt: 1_000, ...stated } });
			expect(JSON.stringify(device.signals)).toMatch(/304\.8|"ft",\[1000\]/);
		},
	);

	it("is stored as numbers if its latitude is out of range", async () => {
		const device = new TestDevice();
		expect(await sent("/a", [{ gps: { lat: 105_000_000, lon: 205_000_000 } }], device)).toEqual([
			"gps_lat null [105000000]",
			"gps_lon null [205000000]",
		]);
		expect(device.misfits).toEqual([expect.stringContaining("no position in degrees")]);
	});
});

it("converts between the systems of units that a message names", async () => {
	const bodies = [
		{ temp: 70, units: "imperial" },
		{ temp: 20, units: "metric" },
	];
	expect(await sent("/a", bodies)).toContain("temp °F [70,68]");
});
