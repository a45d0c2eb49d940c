import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { readAttributeName } from "./attribute-name.ts";
import { isAttributeId } from "./ids.ts";
import { PROPERTY_RUNS } from "./property-runs.ts";

describe("readAttributeName", () => {
	it("leaves a valid id unchanged", () => {
		expect(readAttributeName("heart_rate-2")).toEqual({ id: "heart_rate-2" });
	});

	it.each([
		["PM2.5", "PM2_5"],
		["Wind speed", "Wind_speed"],
		["Temperatur (innen)", "Temperatur_innen"],
		["Luftfeuchtigkeit %", "Luftfeuchtigkeit_percent"],
		["Höhe", "Hohe"],
		["température", "temperature"],
		["Straße", "Strasse"],
		["CO₂", "CO2"],
		["home/kitchen/temp", "home_kitchen_temp"],
		["_hidden", "hidden"],
		["Sensor #1", "Sensor_1"],
		["T+", "Tplus"],
		["🫀 Herz!", "Herz"],
		["温度", "u6e29u5ea6"],
		["🫀", "u1fac0"],
		["...", "u2e_u2e_u2e"],
	])("%s gets the id %s and keeps its name", (name, id) => {
		expect(readAttributeName(name)).toEqual({ id, name });
	});

	it("gives long names distinct ids", () => {
		const long = "Soil moisture in the greenhouse behind the old barn, third row, plant ";
		const ids = [1, 2].map((n) => readAttributeName(`${long}${n}`)!.id);
		expect(new Set(ids).size).toBe(2);
		expect(ids.every(isAttributeId)).toBe(true);
	});

	it("returns undefined for a non-string or an empty string", () => {
		for (const value of [7, null, undefined, "", " \n", {}]) expect(readAttributeName(value)).toBeUndefined();
	});

	it("derives a valid, stable id from any string", async () => {
		await fc.assert(
			fc.property(fc.string({ unit: "binary", minLength: 1, maxLength: 300 }), (text) => {
				const read = readAttributeName(text);
				if (read === undefined) return;
				expect(isAttributeId(read.id)).toBe(true);
				expect(readAttributeName(text)).toEqual(read);
			}),
			{ numRuns: PROPERTY_RUNS },
		);
	});
});
