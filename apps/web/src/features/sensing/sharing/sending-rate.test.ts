import { describe, expect, it } from "vitest";
import { Downsampler, sendingRate } from "./sending-rate.ts";

describe("sendingRate", () => {
	it("follows the attention level and is capped on a low battery", () => {
		const rate = (attention_level: "high" | "medium" | "low" | "none", level?: number, charging = false) =>
			sendingRate({ attention_level, paused: false }, level === undefined ? undefined : { level, charging });
		expect([rate("high"), rate("medium"), rate("low"), rate("none")]).toEqual([60, 30, 10, 10]);
		expect([rate("high", 0.31), rate("high", 0.3), rate("high", 0.15), rate("none", 0.3)]).toEqual([
			60, 30, 10, 10,
		]);
		expect(rate("high", 0.05, true)).toBe(60);
		expect(sendingRate({ attention_level: "high", paused: true }, undefined)).toBe(10);
	});
});

describe("Thinning", () => {
	it("keeps every sample at the native rate despite jitter, and downsamples evenly below it", () => {
		const times = Array.from({ length: 600 }, (_, i) => (i * 1_000) / 60 + (i % 3) * 2);
		const sentAt = (hz: number): number[] => {
			const thinning = new Downsampler();
			return times.filter((time) => thinning.takes(time, hz));
		};
		expect(sentAt(60)).toHaveLength(600);
		const tenth = sentAt(10);
		expect(tenth.length).toBeGreaterThanOrEqual(99);
		expect(tenth.length).toBeLessThanOrEqual(102);
		const steps = tenth.slice(1).map((time, i) => time - tenth[i]!);
		expect(Math.max(...steps)).toBeLessThan(125);
	});
});
