import { attributeType } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { viewerSignals } from "../view/viewer-signals.ts";
import { lanePlots, readingDecimals } from "./lane-plots.ts";

function partsOf(...sensors) {
	const summaries = sensors.map((types, index) => ({
		sensor_id: `s${index}`,
		sensor_name: "Flat",
		attributes: Object.entries(types).map(([attribute_id, attribute_type]) => ({
			attribute_id,
			attribute_type,
			display_name: null,
			derived_from: null,
			unit: attributeType(attribute_type).unit,
		})),
	}));
	const ids = sensors.flatMap((types, index) =>
		Object.keys(types).map((attributeId) => ({ sensorId: `s${index}`, attributeId })),
	);
	const signals = [...viewerSignals(ids, summaries, () => "--s1").values()];
	return signals.flatMap((signal) => signal.groups.map((group) => ({ signal, group })));
}

it.each([
	[
		[{ attic_temperature: "temperature", cellar: "temperature" }],
		["Attic temperature", "Temperature cellar"],
	],
	[[{ MLII: "ecg", V1: "ecg" }], ["ECG MLII", "ECG V1"]],
	[[{ a_b: "numeric", "a-b": "numeric" }], ["A b a_b", "A b a-b"]],
	[
		[{ t: "temperature" }, { t: "temperature" }],
		["Flat (s0): temperature", "Flat (s1): temperature"],
	],
])("gives the lines of %j distinct names", (sensors, names) => {
	expect(lanePlots(partsOf(...sensors))[0].lines.map(({ name }) => name)).toEqual(names);
});

it("gives 30 overlaid lines distinct styles", () => {
	const [{ lines }] = lanePlots(partsOf(...Array(10).fill({ a: "accelerometer" })));
	expect(new Set(lines.map(({ dash, token }) => token + dash)).size).toBe(30);
});

it("puts at most two units into a plot", () => {
	const plots = lanePlots(partsOf({ a: "ecg", b: "humidity", c: "pressure", d: "ecg" }));
	expect(plots.map(({ units }) => units)).toEqual([["mV", "%"], ["hPa"]]);
	expect(plots[0].lines.map(({ axis }) => axis)).toEqual([0, 1, 0]);
});

it.each([
	["heartrate", 2, 0],
	["temperature", 0, 1],
	["temperature", 2, 2],
	["ecg", 3, 3],
	["numeric", 0, 0],
])("reads a %s whose data needs %i decimals with %i", (type, needed, expected) =>
	expect(readingDecimals(partsOf({ a: type })[0], needed)).toBe(expected),
);
