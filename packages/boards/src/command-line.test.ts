import { applyColumn } from "@sensocto/formats";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { commandLine, printedAs } from "./command-line.ts";

it.for([
	[true, {}, "1"],
	[false, { factor: -1, offset: 1 }, "1"],
	[true, { factor: -1, offset: 1 }, "0"],
	[true, { states: { 255: true, 0: false } }, "255"],
	[23.5, { factor: 0.1 }, "235"],
	["2", { factor: 2 }, "1"],
	["007", {}, "007"],
	[0.000_000_1, {}, "0.0000001"],
	["eco", { factor: 2 }, "eco"],
] as const)("writes %s with the column %j as %s", ([value, column, printed]) => {
	expect(printedAs(value, column)).toBe(printed);
});

it("writes the integer that the board has printed for a value", async () => {
	const factor = fc.constantFrom(1, -1, 0.1, 0.001, 100 / 255, 5 / 1_023, 1.8);
	const offset = fc.constantFrom(0, 1, -40, 273.15);
	const property = fc.property(
		fc.integer({ min: -65_535, max: 65_535 }),
		factor,
		offset,
		(raw, factor, offset) => {
			expect(printedAs(applyColumn({ factor, offset }).number(raw), { factor, offset })).toBe(String(raw));
		},
	);
	await fc.assert(property, { examples: [[1, 0.001, 273.15]] });
});

it("never writes a second line", () => {
	expect(new TextDecoder().decode(commandLine("Fan speed", "12"))).toBe("Fan speed=12\n");
	for (const text of ["a\nb", "a\rb", "a\0b", "a\u2028b", "a\u0085b"]) {
		expect(() => commandLine(text, "1")).toThrow("one line");
		expect(() => commandLine("mode", text)).toThrow("one line");
	}
	expect(() => commandLine("a=b", "1")).toThrow("one line");
});
