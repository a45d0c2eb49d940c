import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { MeasurementBuffer } from "./measurement-buffer.ts";

describe("MeasurementBuffer", () => {
	it("is a FIFO queue that drops its oldest entry when full", () => {
		const operation = fc.oneof(fc.constant("add" as const), fc.integer({ min: 1, max: 60 }));
		fc.assert(
			fc.property(
				fc.array(operation, { maxLength: 300 }),
				fc.integer({ min: 1, max: 40 }),
				(operations, limit) => {
					const buffer = new MeasurementBuffer(limit);
					let model: number[] = [];
					let next = 0;
					for (const step of operations) {
						if (step === "add") {
							const full = model.length === limit;
							model = [...model, next].slice(-limit);
							expect(buffer.add({ attribute_id: "a", payload: [], timestamp: next++ })).toBe(Number(full));
						} else {
							expect(buffer.take(step).map((one) => one.timestamp)).toEqual(model.slice(0, step));
							model = model.slice(step);
						}
						expect(buffer.size).toBe(model.length);
					}
				},
			),
		);
	});

	it("keeps 16 numbers in the place of one other value", () => {
		const buffer = new MeasurementBuffer(2);
		const add = (payload) => buffer.add({ attribute_id: "a", payload, timestamp: 0 });
		expect(Array.from({ length: 33 }, add.bind(null, 1)).indexOf(1)).toBe(32);
		expect([add({ x: 1 }), buffer.size]).toEqual([16, 17]);
	});
});
