import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import {
	attributeLabel,
	batteryLevel,
	distinctLabels,
	primaryAttribute,
	secondaryAttribute,
} from "./primary-attribute.ts";

function attribute(id: string, more: Partial<AttributeSummary> = {}): AttributeSummary {
	return {
		attribute_id: id,
		attribute_type: id,
		display_name: null,
		unit: null,
		sampling_rate: 1,
		interval_ms: 1000,
		provenance: "real",
		derived_from: null,
		last_value: null,
		rate_hz: 0,
		...more,
	};
}

function sensor(...attributes: AttributeSummary[]): SensorSummary {
	return { attributes } as SensorSummary;
}

describe("primaryAttribute", () => {
	it("is undefined for a sensor without attributes", () => {
		expect(primaryAttribute(sensor())).toBeUndefined();
	});

	it("prefers a waveform to single values and to the battery", () => {
		const all = sensor(attribute("battery"), attribute("heartrate"), attribute("ecg"));
		expect(primaryAttribute(all)?.attribute_id).toBe("ecg");
	});

	it("uses the battery only if there is nothing else", () => {
		expect(primaryAttribute(sensor(attribute("battery")))?.attribute_id).toBe("battery");
		expect(primaryAttribute(sensor(attribute("battery"), attribute("salt")))?.attribute_id).toBe("salt");
	});

	it("prefers measured attributes to derived ones", () => {
		const derived = attribute("heartrate", { derived_from: "ppg" });
		expect(primaryAttribute(sensor(derived, attribute("ppg")))?.attribute_id).toBe("ppg");
	});
});

describe("secondaryAttribute", () => {
	it("prefers the attribute derived from the signal itself", () => {
		const derived = attribute("ecg_heartrate", { attribute_type: "heartrate", derived_from: "ecg" });
		const strap = sensor(attribute("ecg"), attribute("heartrate"), derived);
		expect(secondaryAttribute(strap, strap.attributes[0]!)).toBe(derived);
	});

	it("is the device's own heart rate for a heart rate derived from the ECG", () => {
		const derived = attribute("ecg_heartrate", { attribute_type: "heartrate", derived_from: "ecg" });
		const strap = sensor(attribute("heartrate"), attribute("ecg"), derived);
		expect(secondaryAttribute(strap, derived)?.attribute_id).toBe("heartrate");
		expect(secondaryAttribute(sensor(attribute("heartrate")), attribute("heartrate"))).toBeUndefined();
	});

	it("is the heart rate for an ECG, and undefined for a temperature", () => {
		const heart = sensor(attribute("ecg"), attribute("heartrate"));
		expect(secondaryAttribute(heart, heart.attributes[0]!)?.attribute_id).toBe("heartrate");
		const room = sensor(attribute("temperature"), attribute("heartrate"));
		expect(secondaryAttribute(room, room.attributes[0]!)).toBeUndefined();
	});
});

describe("batteryLevel", () => {
	it("reads number and object payloads, and returns undefined without a value", () => {
		const at = (payload: number | { level: number } | null): SensorSummary =>
			sensor(attribute("battery", { unit: "%", last_value: { payload, timestamp: 0 } }));
		expect(batteryLevel(at(41))).toBe(41);
		expect(batteryLevel(at({ level: 8 }))).toBe(8);
		const withUnit = (unit) =>
			batteryLevel(sensor(attribute("battery", { unit, last_value: { payload: 0.5, timestamp: 0 } })));
		expect(["ratio", "V", null].map(withUnit)).toEqual([50, undefined, undefined]);
		expect(batteryLevel(at(null))).toBeUndefined();
		expect(batteryLevel(sensor(attribute("battery")))).toBeUndefined();
	});
});

describe("attributeLabel", () => {
	it("preserves acronyms, lower-cases titles and uses display names", () => {
		expect(attributeLabel(attribute("ecg"))).toBe("ECG");
		expect(attributeLabel(attribute("heartrate"))).toBe("heart rate");
		expect(attributeLabel(attribute("salt"))).toBe("salt");
		expect(attributeLabel(attribute("soil_moisture"))).toBe("soil moisture");
		expect(attributeLabel(attribute("ecg", { display_name: "Lead II" }))).toBe("Lead II");
	});

	it("names a channel after its electrode", () => {
		const labels = ["Cz", "Fpz-Cz", "eeg", "value"].map((id) =>
			attributeLabel(attribute(id, { attribute_type: "eeg" })),
		);
		expect(labels).toEqual(["Cz", "Fpz-Cz", "EEG", "EEG"]);
	});
});

it("adds the id to labels that would be equal in a list of choices", () => {
	const leads = ["MLII", "V1"].map((id) => attribute(id, { attribute_type: "ecg" }));
	expect([...distinctLabels([...leads, attribute("heartrate")]).values()]).toEqual([
		"ECG (MLII)",
		"ECG (V1)",
		"heart rate",
	]);
});
