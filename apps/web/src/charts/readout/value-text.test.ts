import { attributeType } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { EUROPEAN, setReader } from "../../text/reader.ts";
import { fieldText, sampleText, shownFields, structuredText } from "./value-text.ts";

describe("fieldText", () => {
	it("takes unit and digits from the catalogue", () => {
		expect(fieldText(attributeType("ecg"), 0, 0.4211, "mV")).toEqual({ text: "0.42", unit: "mV" });
		expect(fieldText(attributeType("heartrate"), 0, 71.6, "bpm")).toEqual({ text: "72", unit: "bpm" });
	});

	it("shows no unit that the signal lacks, and keeps the digits that another unit needs", () => {
		expect(fieldText(attributeType("battery"), 0, 3.75, null)).toEqual({ text: "3.75", unit: "" });
		expect(fieldText(attributeType("rr"), 0, 0.812, "s")).toEqual({ text: "0.81", unit: "s" });
		expect(fieldText(attributeType("spo2"), 0, 0.97, "ratio")).toEqual({ text: "97", unit: "%" });
	});

	it("chooses the decimals of a generic number by its magnitude", () => {
		const text = (value: number): string => fieldText(attributeType("soil_moisture"), 0, value, "%").text;
		const values = [41, 41.26, 0.4123, 3.456, 1013.25, 0.00421, 0, -0.5, Number.NaN];
		expect(values.map(text)).toEqual(["41", "41.3", "0.41", "3.46", "1,013", "0.0042", "0", "-0.50", "—"]);
	});

	it("converts from the device's unit to the user's unit", () => {
		const text = (type: string, value: number, unit: string | null): string => {
			const shown = fieldText(attributeType(type), 0, value, unit);
			return `${shown.text} ${shown.unit}`;
		};
		expect(text("temperature", 98.6, "F")).toBe("37.0 °C");
		setReader({ locale: "de", system: "us", temperature: "°F" });
		expect([text("temperature", 21.5, "°C"), text("wind_speed", 10, "m/s")]).toEqual(["70,7 °F", "22,4 mph"]);
		setReader(EUROPEAN);
	});

	it("shows states as words and unknown states as missing", () => {
		const battery = attributeType("battery");
		expect(fieldText(battery, 1, 1, null)).toEqual({ text: "yes", unit: "" });
		expect(fieldText(battery, 1, 7, null).text).toBe("—");
	});
});

describe("shownFields", () => {
	const names = (type: string): string[] => {
		const entry = attributeType(type);
		return shownFields(entry).map((index) => entry.fields[index]!.name);
	};

	it("never mixes two units", () => {
		expect(names("gas")).toEqual(["eco2"]);
		expect(names("imu")).toEqual(["accelerometer.x", "accelerometer.y", "accelerometer.z"]);
	});

	it("shows all components of a quaternion, and a gaze's position without its confidence", () => {
		expect(names("quaternion")).toHaveLength(4);
		expect(names("eye_gaze")).toEqual(["x", "y"]);
	});
});

describe("sampleText", () => {
	it("joins the components of a vector under one unit", () => {
		const values = [0.1, 9.81, -0.2];
		expect(sampleText(attributeType("accelerometer"), (index) => values[index]!, "m/s²")).toEqual({
			text: "0.10 · 9.81 · -0.20",
			unit: "m/s²",
		});
	});

	it("shows a position's speed in km/h", () => {
		const type = attributeType("geolocation");
		const speed = shownFields(type)[0];
		expect(sampleText(type, (index) => (index === speed ? 1.28 : 99), null)).toEqual({
			text: "4.6",
			unit: "km/h",
		});
	});
});

describe("structuredText", () => {
	it("prefers a title, truncates other values and shows a dash for a missing value", () => {
		expect(structuredText(undefined)).toBe("—");
		expect(structuredText({ title: "Song", artist: "Band" })).toBe("Song — Band");
		expect(structuredText("v1.2")).toBe("v1.2");
		expect(structuredText({ list: new Array(200).fill(1) })).toHaveLength(160);
	});
});
