import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseJson } from "./parse-json.ts";
import { PROPERTY_RUNS } from "./property-runs.ts";

describe("parseJson", () => {
	it("reads each bare token for a failed reading as null", () => {
		const text = '{"a": NaN, "b": [Infinity,-Infinity, nan,-nan,inf , ovf], "c": 61}';
		expect(parseJson(text)).toEqual({ a: null, b: [null, null, null, null, null, null], c: 61 });
	});

	it("ignores tokens inside strings and inside other words", () => {
		expect(parseJson('{"NaN": "a \\" NaN", "b\\\\": NaN}')).toEqual({ NaN: 'a " NaN', "b\\": null });
		for (const text of ["[NaNa]", "[xNaN]", "[nano]", "[information]"])
			expect(() => parseJson(text)).toThrow();
	});

	it("throws the JSON.parse error if there is no token to replace", () => {
		for (const text of ["", "{", "[NaN", '["NaN]', "hello"])
			expect(() => parseJson(text)).toThrow(SyntaxError);
	});

	it("agrees with JSON.parse on all JSON, and puts null where a number was replaced", async () => {
		await fc.assert(
			fc.property(fc.jsonValue(), fc.constantFrom("NaN", "-Infinity", "nan"), (value, word) => {
				const text = JSON.stringify(value);
				expect(parseJson(text)).toEqual(JSON.parse(text));
				expect(parseJson(`[${text},${word},${text}]`)).toEqual(JSON.parse(`[${text},null,${text}]`));
			}),
			{ numRuns: PROPERTY_RUNS },
		);
	});
});
