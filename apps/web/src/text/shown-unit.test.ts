import * as fc from "fast-check";
import { afterEach, expect, it } from "vitest";
import { EUROPEAN, setReader } from "./reader.ts";
import { asTyped, fromTyped, shownUnit, toShown } from "./shown-unit.ts";

const AMERICAN = { locale: "en-US", system: "us", temperature: "°F" } as const;

afterEach(() => setReader(EUROPEAN));

const shown = (value: number, unit: string, defaultUnit?: string): string => {
	const found = shownUnit(unit, defaultUnit);
	return `${Number(toShown(found, value).toPrecision(4))} ${found.unit}`;
};

it("converts between metric and US units in any spelling", () => {
	setReader(AMERICAN);
	expect([shown(100, "Celsius"), shown(100, "degC"), shown(212, "F")]).toEqual(Array(3).fill("212 °F"));
	expect([shown(70, "kg"), shown(100, "m"), shown(10, "km"), shown(100, "km/h"), shown(10, "m/s")]).toEqual([
		"154.3 lb",
		"328.1 ft",
		"6.214 mi",
		"62.14 mph",
		"22.37 mph",
	]);
	setReader(EUROPEAN);
	expect([shown(212, "fahrenheit"), shown(10, "lbs"), shown(10, "mph")]).toEqual([
		"100 °C",
		"4.536 kg",
		"16.09 km/h",
	]);
});

it("leaves other units unchanged", () => {
	setReader(AMERICAN);
	expect([shown(3, "widgets"), shown(3, "min⁻¹"), shown(3, "hPa"), shown(3, ""), shown(3, "K")]).toEqual([
		"3 widgets",
		"3 min⁻¹",
		"3 hPa",
		"3 ",
		"3 K",
	]);
});

it("shows a value in its customary unit", () => {
	expect(shown(10, "m/s", "km/h")).toBe("36 km/h");
	setReader(AMERICAN);
	expect(shown(10, "m/s", "km/h")).toBe("22.37 mph");
});

it("round-trips an entered value exactly", async () => {
	setReader(AMERICAN);
	const typed = fc.integer({ min: -99_999_999, max: 99_999_999 }).map((thousandths) => thousandths / 1_000);
	await fc.assert(
		fc.property(typed, fc.constantFrom("°C", "kg", "m", "km", "km/h", "m/s", "hPa"), (value, unit) => {
			const found = shownUnit(unit);
			expect(asTyped(found, fromTyped(found, value))).toBe(value);
		}),
	);
	expect(fromTyped(shownUnit("°C"), 212)).toBe(100);
});
