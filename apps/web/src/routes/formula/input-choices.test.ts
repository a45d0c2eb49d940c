import { expect, it } from "vitest";
import { proposeName } from "./input-choices.ts";

it.each([
	["Temperature", null, [], "temperature"],
	["accelerometer", "x", [], "x"],
	["temperature", null, ["temperature"], "küche_2_temperature"],
	["temperature", null, ["temperature", "küche_2_temperature"], "temperature_2"],
	["1", null, [], "küche_2_1"],
	["on", null, [], "küche_2_on"],
])("names the signal %s, field %s, beside %j", (attribute_id, field, taken, name) => {
	const choice = { sensorName: "Küche (2)", label: "", signal: { sensor_id: "k", attribute_id, field } };
	expect(proposeName(choice, new Set(taken))).toBe(name);
});
