import type { SharedPacer } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { extendRates } from "./pacer-rates.ts";

const pacer = (rate: number, ramp_ms = 0): SharedPacer => ({
	rate,
	ratio: { inhale: 4, hold: 0, exhale: 6 },
	run: { at_ms: 60_000, phase: 0, from_rate: 12, ramp_ms, until_ms: 600_000 },
});

it("widens the rates, and reports no change for a known rate or a stopped pacer", () => {
	expect(extendRates(undefined, pacer(6))).toEqual({ min: 6, max: 6 });
	expect(extendRates({ min: 6, max: 6 }, pacer(5))).toEqual({ min: 5, max: 6 });
	expect(extendRates({ min: 5, max: 6 }, pacer(5.5))).toBeUndefined();
	expect(extendRates(undefined, { ...pacer(6), run: null })).toBeUndefined();
});

it("stores the end of a ramp once, and keeps it", () => {
	const ramped = extendRates({ min: 6, max: 6 }, pacer(6, 180_000));
	expect(ramped).toEqual({ min: 6, max: 6, ramp_until: "1970-01-01T00:04:00.000Z" });
	expect(extendRates(ramped, pacer(6, 180_000))).toBeUndefined();
	expect(extendRates(ramped, pacer(5))).toEqual({ ...ramped, min: 5 });
});
