import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { batteryCap, sparesBattery, windowByLoad } from "./device-battery.ts";

function sensor(payload: unknown, more: Partial<SensorSummary> = {}): SensorSummary {
	const battery = {
		attribute_id: "battery",
		attribute_type: "battery",
		last_value: { payload, timestamp: 0 },
	};
	return {
		attention_level: "medium",
		window_ms: 2_000,
		attributes: [battery as AttributeSummary],
		...more,
	} as SensorSummary;
}

describe("a device's battery", () => {
	it.each([
		[undefined, undefined],
		[{ level: 0.9 }, undefined],
		[{ level: 9, charging: true }, undefined],
		[{ level: 9, charging: "yes" }, undefined],
		[{ charging: false }, undefined],
		[31, undefined],
		[30, "medium"],
		[{ level: 15, charging: false }, "low"],
		[9, "low"],
	])("%j caps attention at %s", (payload, cap) => {
		expect(batteryCap(sensor(payload))).toBe(cap);
	});

	it("does not throttle if attention is already within the cap", () => {
		expect(sparesBattery(sensor(9))).toBe(true);
		expect(sparesBattery(sensor(25))).toBe(false);
		expect(sparesBattery(sensor(9, { attention_level: "none" }))).toBe(false);
		expect(sparesBattery({ attention_level: "high", attributes: [] })).toBe(false);
	});

	it("is factored out of the batch window, leaving the server's throttling", () => {
		expect(windowByLoad(sensor(9))).toBe(500);
		expect(windowByLoad(sensor(9, { window_ms: 6_000 }))).toBe(1_500);
		expect(windowByLoad(sensor(90))).toBe(2_000);
	});
});

it("does not take a formula's delay for the server's throttling", () => {
	expect(windowByLoad(sensor(90, { formula_id: "swing", window_ms: 1_000 }))).toBe(0);
});
