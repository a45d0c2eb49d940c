import type { SensorSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { personColors, sensorColors } from "./sensor-colors.ts";

const sensor = (id: string, connector: string, type: string): SensorSummary =>
	({
		sensor_id: id,
		sensor_name: id,
		connector_id: connector,
		attributes: [{ attribute_id: type, attribute_type: type }],
	}) as SensorSummary;

describe("sensorColors", () => {
	it("gives a person's sensors one colour, and ten people ten different colours", () => {
		const devices = Array.from({ length: 5 }, (_, n) => sensor(`thing-${n}`, `room-${n}`, "temperature"));
		const belts = Array.from({ length: 10 }, (_, n) => sensor(`belt-${n}`, `phone-${n}`, "ecg"));
		const phone = sensor("phone", "phone-3", "accelerometer");
		const colors = sensorColors([...devices, ...belts, phone]);
		expect(new Set(belts.map(({ sensor_id }) => colors.get(sensor_id))).size).toBe(10);
		expect(colors.get("phone")).toBe(colors.get("belt-3"));
		expect(colors.size).toBe(16);
	});
});

describe("personColors", () => {
	it("gives users the colour of their signals, and a distinct colour if they have none", () => {
		const sensors = [
			...Array.from({ length: 6 }, (_, n) => ({ ...sensor(`belt-${n}`, `c${n}`, "ecg"), owner_id: `p${n}` })),
			{ ...sensor("phone", "c6", "accelerometer"), owner_id: "p6" },
		];
		const people = Array.from({ length: 10 }, (_, n) => `p${9 - n}`);
		const colors = personColors(people, sensors);
		const ofSensors = sensorColors(sensors);
		for (const { owner_id, sensor_id } of sensors)
			expect(colors.get(owner_id)).toBe(ofSensors.get(sensor_id));
		expect(new Set(colors.values()).size).toBe(10);
	});
});
