import { describe, expect, it } from "vitest";
import { attributeType } from "../catalogue/catalogue.ts";
import { typeByValue, unitByValue } from "./first-value.ts";

describe("typeByValue", () => {
	it.each([
		["light", 300, "light"],
		["light", "on", "structured"],
		["light", "300", "light"],
		["led", true, "structured"],
		["led", { mode: "on" }, "led"],
		["status", "ok", "structured"],
		["status", { connected: true }, "status"],
		["position", { x: 1, y: 2, z: 3 }, "structured"],
		["position", { lat: 1, lon: 2 }, "geolocation"],
		["position", 45, "other_number"],
		["speed", { x: 1, y: 2, z: 3 }, "structured"],
		["temperature", "unavailable", "temperature"],
		["temperature", "1,234", "temperature"],
		["temperature", { value: 5, unit: "hPa" }, "temperature"],
		["rr", [797, 804], "rr"],
		["ecg", { values: [1], sample_rate: 130 }, "ecg"],
		["ecg", { I: 1, II: 2 }, "ecg"],
	])("%s with %j is %s", (name, payload, type) => {
		expect(typeByValue(attributeType(name), payload).type).toBe(type);
	});
});

describe("unitByValue", () => {
	it("finds the unit in a separate key or after the number", () => {
		expect(
			[{ value: 1, unit: "F" }, "1013 mbar", { value: 1, uom: "widgets" }, 5, "warm"].map(unitByValue),
		).toEqual([...["°F", "mbar", "widgets", undefined, undefined]]);
	});
});
