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
	const ids = Array.from({ length: 12 }, (_, n) => `guest_${n}`);
	const belts = ids.map((id, n) => ({ ...sensor(`belt-${n}`, `c${n}`, "ecg"), owner_id: id }));

	it("gives a person one colour, in any company and with any sensor or none", () => {
		const together = personColors(ids, belts);
		for (const belt of belts) {
			const id = belt.owner_id;
			const phone = { ...sensor("phone-a", "other", "respiration"), owner_id: id };
			const colors = [
				personColors([id], []).get(id),
				sensorColors(belts).get(belt.sensor_id),
				sensorColors([phone]).get(phone.sensor_id),
			];
			expect(colors).toEqual(Array(3).fill(together.get(id)));
		}
		expect(new Set(together.values()).size).toBeGreaterThan(4);
	});

	it("gives a report's simulated person the colour of their live signals", () => {
		const live = sensorColors([sensor("demo-3", "demo", "ecg"), sensor("demo-6", "demo", "ecg")]);
		expect(personColors(["sensor:demo-6"], []).get("sensor:demo-6")).toBe(live.get("demo-6"));
	});

	it("uses the colour that the person has chosen for their sensor", () => {
		const chosen = { ...belts[0]!, color: "#41d3a2" };
		expect(personColors([chosen.owner_id], [chosen]).get(chosen.owner_id)).toBe("--s3");
	});
});
