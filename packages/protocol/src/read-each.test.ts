import { describe, expect, it } from "vitest";
import { describeRefused, readEach } from "./read-each.ts";

const at = (attribute_id: unknown, payload: unknown = 1, timestamp: unknown = 1_700_000_000_000) => ({
	attribute_id,
	payload,
	timestamp,
});

describe("readEach", () => {
	it("accepts valid values and reports the index, received value and expected value of the others", () => {
		const read = readEach([at("hr"), 7, at("soil", 1, "soon"), at(""), at("ok", null)]);
		expect(read.measurements.map(({ attribute_id }) => attribute_id)).toEqual(["hr", "ok"]);
		expect(read.positions).toEqual([0, 4]);
		expect(read.refused).toEqual([
			{ index: 1, reason: "missing_fields", expected: "attribute_id, payload and timestamp", received: "7" },
			{ index: 2, attribute_id: "soil", reason: "invalid_timestamp", expected: "a time", received: '"soon"' },
			{ index: 3, reason: "invalid_attribute_id", expected: "a name", received: '""' },
		]);
	});

	it("reports the missing fields of a measurement", () => {
		const [refused] = readEach([{ payload: 41 }]).refused;
		expect(describeRefused([refused!], 1)).toBe(
			"A measurement expects attribute_id, payload and timestamp; it was one without attribute_id and timestamp.",
		);
	});

	it("gives an attribute of any name an id, and keeps the name", () => {
		const { ids, measurements } = readEach([at("PM2.5"), at("hr")]);
		expect(measurements[0]).toMatchObject({ attribute_id: "PM2_5", display_name: "PM2.5" });
		expect([...ids]).toEqual([["PM2.5", "PM2_5"]]);
	});
});

describe("describeRefused", () => {
	const refused = (index: number) => ({
		index,
		attribute_id: "soil",
		reason: "invalid_value" as const,
		expected: "a number",
		received: '"warm"',
	});

	it("reports the attribute, its position in a longer frame, and the expected and received values", () => {
		expect(describeRefused([refused(0)], 1)).toBe('soil expects a number; it was "warm".');
		expect(describeRefused([refused(16)], 50)).toBe(
			'soil (number 17 of 50) expects a number; it was "warm".',
		);
		expect(describeRefused([0, 1, 2, 3, 4].map(refused), 5)).toMatch(/number 3 of 5\) .* And 2 more\.$/);
	});
});
