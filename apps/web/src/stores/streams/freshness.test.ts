import { describe, expect, it } from "vitest";
import { freshnessState } from "./freshness.ts";

const base = { online: true, intervalMs: 1000, windowMs: 500 };

describe("freshnessState", () => {
	it("is unavailable without a connection, however new the value", () => {
		expect(freshnessState({ ...base, online: false, ageMs: 0 })).toBe("unavailable");
	});

	it("is unknown before the first value", () => {
		expect(freshnessState({ ...base, ageMs: undefined })).toBe("unknown");
	});

	it("changes at 2 and 5 intervals plus the transit time", () => {
		expect(freshnessState({ ...base, ageMs: 2250 })).toBe("live");
		expect(freshnessState({ ...base, ageMs: 2251 })).toBe("late");
		expect(freshnessState({ ...base, ageMs: 5250 })).toBe("late");
		expect(freshnessState({ ...base, ageMs: 5251 })).toBe("stale");
	});

	it("keeps the unchanged state of a control live while its device is online", () => {
		expect(freshnessState({ ...base, isControl: true, ageMs: 3_600_000 })).toBe("live");
		expect(freshnessState({ ...base, isControl: true, online: false, ageMs: 0 })).toBe("unavailable");
	});

	it("does not treat a once-per-minute sensor as late before 120 s", () => {
		expect(freshnessState({ ...base, intervalMs: 60_000, ageMs: 120_000 })).toBe("live");
	});

	it("flags a silent 100 Hz sensor within 2 s", () => {
		expect(freshnessState({ ...base, intervalMs: 10, windowMs: 300, ageMs: 2000 })).not.toBe("live");
	});

	it("allows for the device's batch window", () => {
		expect(freshnessState({ ...base, intervalMs: 4, windowMs: 5000, ageMs: 9000 })).toBe("live");
	});
});
