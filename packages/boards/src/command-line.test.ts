import { expect, it } from "vitest";
import { commandLine, printedAs } from "./command-line.ts";

it.for([
	[true, {}, "1"],
	[false, { factor: -1, offset: 1 }, "1"],
	[true, { factor: -1, offset: 1 }, "0"],
	[235, { factor: 0.1 }, "235"],
	[0.000_000_1, {}, "0.0000001"],
	["eco", { factor: 2 }, "eco"],
] as const)("writes %s with the column %j as %s", ([value, column, printed]) => {
	expect(printedAs(value, column)).toBe(printed);
});

it("never writes a second line", () => {
	expect(new TextDecoder().decode(commandLine("Fan speed", "12"))).toBe("Fan speed=12\n");
	for (const text of ["a\nb", "a\rb", "a\0b", "a\u2028b", "a\u0085b"]) {
		expect(() => commandLine(text, "1")).toThrow("one line");
		expect(() => commandLine("mode", text)).toThrow("one line");
	}
	expect(() => commandLine("a=b", "1")).toThrow("one line");
});
