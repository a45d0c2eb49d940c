import { typeOfAttribute } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { isEeg, likenessOf } from "./filter-targets.ts";
import { filteredUnit } from "./filtered-unit.ts";

function signal(attribute_type, unit, interval_ms = 4) {
	const attribute = { attribute_id: "a", attribute_type, unit, interval_ms };
	return { attribute, type: typeOfAttribute(attribute) };
}

it.each([
	["eeg", null, 10, true],
	["number", "uV", 4, true],
	["number", "µV", 1_000, false],
	["number", "mV", 4, false],
	["emg", "µV", 4, false],
])("decides whether %s in %s, every %d ms, is an EEG", (type, unit, intervalMs, expected) => {
	expect(isEeg(signal(type, unit, intervalMs))).toBe(expected);
});

it("takes signals of one kind, unit and rate to be alike", () => {
	const others = [
		signal("eeg", "uV", 4.001),
		signal("eeg", "µV", 8),
		signal("eeg", "mV"),
		signal("emg", "µV"),
	];
	const own = likenessOf(signal("eeg", "µV"));
	expect(others.map((each) => likenessOf(each) === own)).toEqual([true, false, false, false]);
});

it.each([
	[null, "°C"],
	["mean(x, 1h)", "°C"],
	["highpass(x, 0.1)", "°F"],
	["x - ago(x, 1h)", "°F"],
])("shows °F with the filter %s in %s to a user of °C", (filter, unit) => {
	expect(filteredUnit({ ...signal("temperature", "°F"), filter }, 0).unit).toBe(unit);
});
