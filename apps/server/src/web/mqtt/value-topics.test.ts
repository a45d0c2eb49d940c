import { chosenSeed } from "@sensocto/testkit";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { isValidFilter, matchesFilter } from "../payloads/topics/topic-filter.ts";
import { selectorOf, valueTopic } from "./value-topics.ts";

const seed = chosenSeed(undefined);

it("gives every sensor id one topic level that leads back to it", async () => {
	const unit = fc.constantFrom(..."/+#%2Ff3aü😀 \u0085\uffff");
	await fc.assert(
		fc.property(fc.string({ unit, minLength: 1 }), (sensorId) => {
			const topic = valueTopic("root", sensorId, "hr");
			expect(topic).toMatch(/^root\/[^/+#\u0085\uffff]+\/hr$/);
			expect(selectorOf("root", topic)).toEqual({ sensorId, attributeId: "hr" });
		}),
		{ seed, numRuns: 500 },
	);
});

it("selects exactly the attributes whose topics a filter matches", async () => {
	const levels = fc.array(fc.constantFrom("root", "a", "b", "+", "#", "", "a#"), {
		minLength: 1,
		maxLength: 5,
	});
	const id = fc.constantFrom("a", "b");
	await fc.assert(
		fc.property(levels, id, id, (parts, sensorId, attributeId) => {
			const filter = parts.join("/");
			const selector = selectorOf("root", filter);
			const isSelected =
				selector !== undefined &&
				(selector.sensorId ?? sensorId) === sensorId &&
				(selector.attributeId ?? attributeId) === attributeId;
			expect(isSelected).toBe(
				isValidFilter(filter) && matchesFilter(filter, valueTopic("root", sensorId, attributeId)),
			);
		}),
		{ seed, numRuns: 2_000 },
	);
});
