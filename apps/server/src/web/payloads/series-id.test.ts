import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";

const OLD = { version: 1, columns: {} } as const;

async function written(bodies: string[], device = new TestDevice()): Promise<string[]> {
	for (const body of bodies) await device.send("/write", body);
	return device.signals.map(([sensor, id, , unit, values]) => `${sensor} ${id} ${unit ?? "-"} ${values}`);
}

describe("series with the same tag values", () => {
	const LINES = ["m,a=z v=1", "m,b=z v=2", "m,b=z v=4", "m,a=z v=3"];

	it("get a sensor each, in one message or several", async () => {
		for (const bodies of [LINES, [LINES.join("\n")]])
			expect(await written(bodies)).toEqual(["m/z v - 1,3", "m/b=z v - 2,4"]);
	});

	it("stay apart if a value contains a slash or an equals sign", async () => {
		const series = ["m,a=x/y", "m,c=a\\=x/b\\=y", "m,a=x,b=y", "m/x,a=y"];
		const signals = await written([...series, ...series].map((each, at) => `${each} v=${at % 4}`));
		expect(signals.map((each) => each.slice(-3))).toEqual(["0,0", "1,1", "2,2", "3,3"]);
	});

	it("keep their sensors when the first one is deleted", async () => {
		const device = new TestDevice();
		await written(LINES.slice(0, 2), device);
		device.recipes.delete("m/z");
		expect(await written(["m,b=z v=4"], device)).toContain("m/b=z v - 2,4");
	});

	it("no longer share a sensor that has no series yet", async () => {
		const device = new TestDevice();
		device.recipes.set("m/z", OLD);
		expect(await written(LINES, device)).toEqual(["m/z v - 1,3", "m/b=z v - 2,4"]);
	});
});

describe("an entity of Home Assistant whose measurement is a new unit", () => {
	const line = (unit, value) => `${unit},domain=sensor,entity_id=x value=${value}`;

	it("stays in its sensor", async () => {
		const twice = [1_799_999_000, 1_799_999_001].map((time) => `${line("°F", 68)} ${time}`).join("\n");
		expect(await written([line("°C", 4), twice, line("°C", 5)])).toEqual(["°C/sensor/x value °C 4,20,20,5"]);
	});

	it("gets a further signal if the unit cannot be converted", async () => {
		const device = new TestDevice();
		expect(await written([line("L", 4), line("gal", 9)], device)).toEqual([
			"L/sensor/x value L 4",
			"L/sensor/x value_in_gal gal 9",
		]);
	});

	it("keeps both sensors if an earlier release has split it", async () => {
		const signals = ["°C", "°F"].map((unit) => [`${unit}/sensor/x`, "value", "temperature", unit]);
		const device = new TestDevice(undefined, signals);
		for (const [id] of signals) device.recipes.set(id, OLD);
		expect(await written([line("°C", 4), line("°F", 68)], device)).toEqual([
			"°C/sensor/x value °C 4",
			"°F/sensor/x value °F 68",
		]);
	});
});
