import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { shortNumber } from "./number-text.ts";

it("rounds a 32-bit float to digits that round-trip, and beyond seven as `toPrecision` does", () =>
	withSeed((rng) => {
		for (let run = 0; run < 20_000; run++) {
			const value = Math.fround((rng.int(-(2 ** 24), 2 ** 24) + 0.5) * 2 ** rng.int(-50, -2));
			const short = shortNumber(value, 32);
			const candidates = [8, 9].map((digits) => Number(value.toPrecision(digits)));
			expect(Math.fround(short)).toBe(value);
			if (Number(short.toPrecision(7)) !== short)
				expect(short).toBe(candidates.find((each) => Math.fround(each) === value));
		}
	}));
