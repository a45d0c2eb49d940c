import { typeOfAttribute } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { Attribute } from "../../samples/attribute.ts";
import { SampleBlock } from "../../samples/sample-block.ts";
import { DerivedBreath } from "./derived-breath.ts";

const block = new SampleBlock();

const RATE_HZ = 25;

/** Breathing rates derived from a waveform of `seconds`. */
function rates(
	wave: (seconds: number) => number,
	seconds: number,
	declaredHz = RATE_HZ,
	packet = 1,
): number[] {
	const type = typeOfAttribute({ attribute_id: "respiration", attribute_type: "respiration" });
	const meta = {
		unit: "%",
		displayName: null,
		samplingRateHz: declaredHz,
		provenance: "real" as const,
		derivedFrom: null,
	};
	const belt = new Attribute("respiration", type, meta);
	const derived: number[] = [];
	const breath = new DerivedBreath(belt, (_metadata, _time, sample) => derived.push(sample as number));
	for (let k = 0; k < seconds * RATE_HZ; k++) {
		const time = Math.trunc(((k - (k % packet)) * 1_000) / RATE_HZ) + (k % packet) / 100;
		const value = wave(k / RATE_HZ);
		breath.process(block.setSingle(time, value), belt.append(time, value, time), time);
	}
	return derived;
}

describe("DerivedBreath", () => {
	it("emits the rate once per second, as unknown until it can be measured", () => {
		const derived = rates((t) => 50 + 20 * Math.sin(2 * Math.PI * 0.25 * t), 60);
		expect(derived).toHaveLength(59);
		expect(derived[0]).toBeNaN();
		expect(derived.at(-1)).toBeCloseTo(15, 0);
	});

	it("measures a waveform that is stamped in packets as long as a breath", () => {
		expect(rates((t) => Math.sin(2 * Math.PI * 0.25 * t), 80, RATE_HZ, 100).at(-1)).toBeCloseTo(15, 0);
	});

	it.each([1, 10, 100])("ignores a declared rate of %i Hz that the timestamps contradict", (declaredHz) => {
		expect(rates((t) => Math.sin(2 * Math.PI * 0.25 * t), 60, declaredHz).at(-1)).toBeCloseTo(15, 0);
	});

	it("emits an unknown rate when there is no breathing", () => {
		expect(rates(() => 50, 60).every(Number.isNaN)).toBe(true);
	});
});
