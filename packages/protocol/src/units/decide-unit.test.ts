import { expect, it } from "vitest";
import { decideUnit } from "./decide-unit.ts";

const store = { action: "store" };
const convert = (scale) => ({ action: "convert", relation: { scale, offset: 0 } });

it.each([
	["a number without a unit", { stated: "m" }, undefined, store],
	["another spelling", { stated: "µg/m³" }, "ug/m3", store],
	["the same unknown unit", { stated: "widgets" }, "widgets", store],
	["the first unit", { stated: null }, "degC", { action: "label", unit: "°C" }],
	["a convertible unit", { stated: "m" }, "km", convert(1_000)],
	["an unknown unit", { stated: "°C" }, "Grad", { action: "separate", unit: "Grad" }],
	["another quantity", { stated: "hPa" }, "MB", { action: "separate", unit: "MB" }],
	["a unit after the owner has chosen one", { stated: null, chosen: "m" }, "km", convert(1_000)],
	["the unit that the owner has corrected", { stated: "m", chosen: "cm" }, "m", store],
	["a unit other than the corrected one", { stated: "km", chosen: "cm" }, "m", convert(100)],
	["a unit that overrides the recipe's", { stated: "m", chosen: "cm", inRecipe: "cm" }, "m", convert(100)],
])("decides about %s", (_, signal, unit, decision) => {
	expect(decideUnit(signal, unit)).toEqual(decision);
});
