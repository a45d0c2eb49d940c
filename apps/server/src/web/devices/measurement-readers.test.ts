import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { DIRECT_READERS, SLICED_READERS } from "./measurement-readers.ts";

const name = fc.constantFrom("a", "b", "Wind speed", "", "__proto__");
const payload = fc.constantFrom<unknown>(1, "text", null, { x: 1 }, [1, 2], ["x".repeat(300_000)]);
const timestamp = fc.constantFrom<unknown>(1_700_000_000_000, "2024-01-01T00:00:00Z", "never", undefined);
const values = fc.array(fc.oneof(fc.record({ attribute_id: name, payload, timestamp }), payload), {
	maxLength: 4,
});

describe("SLICED_READERS", () => {
	it("reads batches as the direct readers do", async () => {
		await fc.assert(
			fc.asyncProperty(values, async (batch) => {
				expect(await SLICED_READERS.batch(batch)).toEqual(DIRECT_READERS.batch(batch));
				expect(await SLICED_READERS.each(batch)).toEqual(DIRECT_READERS.each(batch));
			}),
		);
	});

	it("reads the shorthand as the direct reader does", async () => {
		const data = fc.oneof(fc.dictionary(name, payload), payload);
		await fc.assert(
			fc.asyncProperty(fc.record({ data, timestamp }), async (frame) => {
				expect(await SLICED_READERS.shorthand(frame, 5)).toEqual(DIRECT_READERS.shorthand(frame, 5));
			}),
		);
	});
});
