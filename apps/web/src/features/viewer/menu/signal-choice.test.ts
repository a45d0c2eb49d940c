import type { SensorSummary } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { signalChoices } from "./signal-choice.ts";

const attribute = (type: string) => ({
	attribute_id: type,
	attribute_type: type,
	display_name: null,
	unit: null,
});
const sensor = (name: string, ...types: string[]) =>
	({
		sensor_id: name.toLowerCase(),
		sensor_name: name,
		attributes: types.map(attribute),
	}) as unknown as SensorSummary;

const sensors = [sensor("Ada", "temperature", "ecg"), sensor("Bo", "ecg", "status")];
const found = (search: string, ...wanted: string[]) =>
	signalChoices(sensors, search, new Set(wanted)).map(({ key }) => key);

it("matches all search words, in any order", () => {
	expect(found("")).toContain("bo/ecg");
	expect(found("ecg AD")).toEqual(["ada/ecg"]);
	expect(found("nobody")).toEqual([]);
});

it("lists the types already being compared first", () => {
	expect(found("", "ecg").slice(0, 2)).toEqual(["ada/ecg", "bo/ecg"]);
});

it("adds the id to signals of one sensor that have the same label", () => {
	const leads = ["I", "II"].map((id) => ({ ...attribute("ecg"), attribute_id: id }));
	const holter = { ...sensor("Cy"), attributes: [...leads, attribute("temperature")] } as SensorSummary;
	const labels = signalChoices([holter], "", new Set()).map(({ label }) => label);
	expect(labels).toEqual(["ECG I", "ECG II", "Temperature"]);
});
