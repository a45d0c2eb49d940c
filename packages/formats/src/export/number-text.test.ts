import { expect, it } from "vitest";
import { timeCells, utcText } from "./number-text.ts";

it("formats the cells of a time in the same way whichever time came before", () => {
	const times = [-1_001, -0.5, 0, 999, 1_000, 1_007, 1.7e12, 253_402_300_799_999];
	const all = times.flatMap((ms) => [ms, ms - 1, ms - 0.25, ms - 999, ms - 1_000, ms]);
	expect(all.map(timeCells())).toEqual(all.map((ms) => `${utcText(ms)},${ms}`));
	expect(timeCells()(1_700_000_000_040)).toBe("2023-11-14T22:13:20.040Z,1700000000040");
});
