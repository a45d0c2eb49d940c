import * as fc from "fast-check";
import { expect, it } from "vitest";
import { shortNumber, utcText } from "./number-text.ts";
import { Snippet, TextBytes } from "./text-bytes.ts";

const decode = (bytes: Uint8Array): string => new TextDecoder("utf-8", { ignoreBOM: true }).decode(bytes);

it("formats a time in the same way whichever time came before", () => {
	const times = [-1_001, -0.5, 0, 999, 1_000, 1_007, 1.7e12, 253_402_300_799_999];
	const out = new TextBytes();
	for (const ms of times.flatMap((ms) => [ms, ms - 1, ms - 0.25, ms - 999, ms - 1_000, ms])) {
		out.utc(ms);
		out.milliseconds(ms);
		expect(decode(out.take())).toBe(`${utcText(ms)}${ms}`);
	}
	out.utc(1_700_000_000_040);
	expect(decode(out.take())).toBe("2023-11-14T22:13:20.040Z");
});

it("formats a number in its precision, whichever numbers are cached", async () => {
	const out = new TextBytes();
	const values = fc.array(fc.oneof(fc.double(), fc.float()), { maxLength: 200, size: "max" });
	await fc.assert(
		fc.property(values, (numbers) => {
			let expected = "";
			for (const value of [...numbers, ...numbers])
				for (const precision of [32, 64] as const) {
					out.number(value, precision);
					expected += String(shortNumber(value, precision));
				}
			expect(decode(out.take())).toBe(expected);
		}),
	);
});

it("appends texts of any length and script", () => {
	const out = new TextBytes();
	for (const text of ["", ",", "µV", "💓".repeat(100_000), "abcde"]) {
		out.text(text);
		out.snippet(new Snippet(text));
		out.text("|");
		expect(decode(out.take())).toBe(`${text}${text}|`);
	}
});
