import type { AttributeSummary } from "@sensocto/protocol";
import { afterEach, expect, it } from "vitest";
import { EUROPEAN, setReader } from "../../../text/reader.ts";
import { limitViolationText } from "../../../tiles/view-limits.ts";
import { savedLimits, tileUnits, typedLimits } from "./typed-limits.ts";

afterEach(() => setReader(EUROPEAN));

const unitsOf = (type: string, unit: string | null = null) =>
	tileUnits({ attribute_id: type, attribute_type: type, unit } as AttributeSummary);
const upTo = (high: number | null, unit: string | null = null) => ({ low: null, high, unit });

it("accepts limits in the display unit and converts them for other users", () => {
	setReader({ ...EUROPEAN, temperature: "°F" });
	expect(typedLimits(upTo(25), unitsOf("temperature", "°C"))).toEqual(upTo(77));
	const saved = savedLimits(upTo(77), unitsOf("temperature", "°C"));
	expect(saved).toEqual(upTo(77, "°F"));
	setReader(EUROPEAN);
	expect(typedLimits(saved, unitsOf("temperature", "°C"))).toEqual(upTo(25));
});

it("handles map speeds and device-specific units", () => {
	const speed = unitsOf("geolocation");
	expect(limitViolationText(3, speed.stored, savedLimits(upTo(10), speed))).toBe("above 10 km/h");
	expect(limitViolationText(11, "eggs", savedLimits(upTo(10), unitsOf("numeric", "eggs")))).toBe(
		"above 10 eggs",
	);
});

it("preserves a unit that matches no signal, and saves no unit without limits", () => {
	expect(typedLimits(upTo(77, "°F"), tileUnits(undefined))).toEqual(upTo(77, "°F"));
	expect(typedLimits(upTo(77, "°F"), unitsOf("heartrate"))).toEqual(upTo(77, "°F"));
	expect(savedLimits(upTo(null), unitsOf("temperature", "°C"))).toEqual(upTo(null));
});
