import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type Control, isChoice, readCommandValue, readControl } from "./control.ts";
import { controlSchema } from "./schemas/control-schema.ts";

const number = fc.oneof(fc.integer({ min: -3, max: 9 }), fc.double());
const candidate = fc.record(
	{
		kind: fc.constantFrom("switch", "number", "choice", "button", "dial"),
		min: number,
		max: number,
		step: number,
		choices: fc.array(fc.oneof(fc.constantFrom("a", "b"), fc.string({ unit: "binary" })), { maxLength: 3 }),
	},
	{ requiredKeys: ["kind"] },
);

it("accepts the same controls from a device as from an owner", async () => {
	await fc.assert(
		fc.property(candidate, (value) => {
			expect(readControl(value)).toEqual(controlSchema.safeParse(value).data);
		}),
		{ numRuns: 2_000 },
	);
});

it.each(["", " eco", "a\nb=1", "a\rb", "a\0", "a\u2028b", "a\u0085b", "\ud83d", "x".repeat(101)])(
	"rejects the choice %j",
	(text) => expect(isChoice(text)).toBe(false),
);

it("accepts every step of a range, and nothing outside it", async () => {
	const step = fc.constantFrom(0.001, 0.1, 0.25, 1, 5);
	await fc.assert(
		fc.property(fc.integer({ min: -500, max: 500 }), step, fc.nat(1_000), (min, step, steps) => {
			const control: Control = { kind: "number", min, max: min + 1_000 * step, step };
			const value = Number((min + steps * step).toFixed(3));
			expect(readCommandValue(control, Math.min(value, control.max))).toBeCloseTo(value);
			for (const other of [min - step, control.max + step, min + step / 2, Number.NaN, String(min)])
				expect(readCommandValue(control, other)).toBeUndefined();
		}),
	);
});

it("takes a boolean, 0 or 1 for a switch, and only a press for a button", () => {
	const values = [true, false, 1, 0, undefined, 2, "on"];
	const read = (kind: "button" | "switch") => values.map((value) => readCommandValue({ kind }, value));
	expect(read("switch")).toEqual([true, false, true, false, undefined, undefined, undefined]);
	expect(read("button")).toEqual([true, undefined, true, undefined, true, undefined, undefined]);
});
