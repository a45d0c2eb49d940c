import { attributeType } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { Attribute } from "../../samples/attribute.ts";
import { SampleBlock } from "../../samples/sample-block.ts";
import { derive } from "./derive.ts";

const block = new SampleBlock();

it("estimates the breathing rate from intervals in seconds, from the first clear rhythm on", () => {
	const meta = {
		unit: "s",
		displayName: null,
		samplingRateHz: 1,
		provenance: "real" as const,
		derivedFrom: null,
	};
	const rates: number[] = [];
	const derivation = derive(new Attribute("rr", attributeType("rr"), meta), (metadata, _time, rate) => {
		expect(metadata).toMatchObject({
			attribute_id: "rr_breathing",
			attribute_type: "estimated_breathing_rate",
		});
		rates.push(rate as number);
	})!;
	for (let beat = 0; beat < 300; beat++) {
		const swing = beat > 100 && beat < 200 ? 0.04 : 0;
		derivation.process(
			block.setSingle(1_000 * beat, 1 + swing * Math.sin((2 * Math.PI * beat) / 5)),
			beat,
			0,
		);
	}
	expect(rates[0]).toBeCloseTo(12, 0);
	expect(rates.at(-1)).toBeNaN();
});
