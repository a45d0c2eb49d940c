import { describe, expect, it } from "vitest";
import { convertUnit, isUnit, relateUnits, unitSymbol } from "./convert-unit.ts";

describe("convertUnit", () => {
	it.each([
		[68, "°F", "°C", 20],
		[20, "celsius", "F", 68],
		[0, "C", "K", 273.15],
		[300, "K", "°F", 80.33],
		[1013.25, "hPa", "Pa", 101_325],
		[101.325, "kPa", "hPa", 1013.25],
		[760, "mmHg", "hPa", 1013.25014435],
		[0.8, "mV", "µV", 800],
		[800, "uV", "mV", 0.8],
		[800, "μV", "V", 0.0008],
		[1, "g", "m/s²", 9.80665],
		[9.80665, "m/s^2", "g", 1],
		[10, "m/s", "km/h", 36],
		[36, "kmh", "m/s", 10],
		[1, "kn", "km/h", 1.852],
		[60, "mph", "km/h", 96.56064],
		[0.8, "s", "ms", 800],
		[57.29577951308232, "°", "rad", 1],
		[5, "mS", "µS", 5_000],
		[2, "lbs", "kg", 0.90718474],
		[12.5, "in", "m", 0.3175],
		[1.25, "atm", "hPa", 1266.5625],
		[418.4, "kJ", "kcal", 100],
		[2, "MiB", "kB", 2097.152],
		[2, "in/h", "mm/h", 50.8],
		[2, "yd/s", "kn", 3.55490280778],
		[5, "mg/L", "g/m^3", 5],
		[2, "mM", "µmol/L", 2_000],
		[235, "0.1°C", "°F", 74.3],
	])("%f %s in %s", (value, from, to, expected) => {
		expect(convertUnit(value, from, to)).toBe(expected);
	});

	it("leaves a value as it is when both names mean one unit", () => {
		expect(convertUnit(0.1 + 0.2, "degC", "°C")).toBe(0.1 + 0.2);
	});

	it("does not convert between different quantities or unknown units", () => {
		expect(convertUnit(1, "°C", "hPa")).toBeUndefined();
		expect(relateUnits("°C", "hPa")).toBe("different");
		expect(relateUnits("furlong", "m")).toBeUndefined();
		expect([relateUnits("MB", "hPa"), relateUnits("gal", "L")]).toEqual(["different", "different"]);
	});

	it("distinguishes a time from a conductance that differs only in case", () => {
		expect(convertUnit(1, "µs", "ms")).toBe(0.001);
		expect(unitSymbol("µS")).toBe("µS");
		expect(["MS", "MB", "mb", "mM", "kN", "KWH"].map(unitSymbol)).toEqual([
			"MS",
			"MB",
			"mb",
			"mM",
			"kN",
			"kWh",
		]);
	});

	it("returns a unit's symbol, or the input for an unknown unit", () => {
		expect(["fahrenheit", "F", "m/s2", "widgets"].map(unitSymbol)).toEqual(["°F", "°F", "m/s²", "widgets"]);
		expect([isUnit("hpa"), isUnit("widgets")]).toEqual([true, false]);
	});
});

it.each([
	[2.5, "kW", "W", 2_500],
	[500, "Wh", "kWh", 0.5],
	[1, "MW", "mW", 1e9],
	[20, "mA", "A", 0.02],
	[1, "kWh", "W", undefined],
])("converts %d %s to %s by its prefix", (value, from, to, expected) => {
	expect(convertUnit(value, from, to)).toBe(expected);
});
