import * as fc from "fast-check";
import { expect, it } from "vitest";
import { clockReader, yearFirstReader, yearLastReader } from "./date-cells.ts";
import { LocalClock } from "./local-clock.ts";

/** Ascending times in ms, of which many share their hour or their minute. */
const times = fc
	.tuple(fc.nat(2 ** 30), fc.array(fc.oneof(fc.nat(70_000), fc.nat(4_000_000)), { size: "medium" }))
	.map(([seconds, steps]) => {
		let time = 1e12 + seconds * 1_000;
		return steps.map((step) => (time += step));
	});

const iso = (ms: number): string => new Date(ms).toISOString();

it("reads each time of a column, whatever it shares with the previous one", async () => {
	await fc.assert(
		fc.property(times, (column) => {
			const yearFirst = yearFirstReader(new LocalClock("UTC"));
			expect(column.map((ms) => yearFirst(iso(ms)))).toEqual(column);
			expect(column.map((ms) => yearFirst(iso(ms + 19_800_000).replace("Z", "+05:30")))).toEqual(column);
			const yearLast = yearLastReader(new LocalClock("UTC"), "day");
			const german = (ms: number) => iso(ms).replace(/(\d+)-(\d+)-(\d+)T(.*)\.(\d+)Z/, "$3.$2.$1 $4,$5");
			expect(column.map((ms) => yearLast(german(ms)))).toEqual(column);
		}),
	);
});

it("follows a change of the zone's offset within an hour", () => {
	const read = yearFirstReader(new LocalClock("Pacific/Chatham"));
	// At 03:45, the clocks go back to 02:45.
	const cells = ["02:44:10", "03:00:00", "03:44:00", "03:45:00"].map((time) => `2024-04-07 ${time}`);
	const utc = ["12:59:10", "13:15:00", "13:59:00", "15:00:00"].map((time) =>
		Date.parse(`2024-04-06T${time}Z`),
	);
	expect(cells.map(read)).toEqual(utc);
});

it("rejects invalid minutes and seconds in a known hour", () => {
	const read = clockReader(false);
	const cells = ["10:00:01", "10:60:00", "10:5x:00", "10:05:61", "10:05-00", "10:05:02"];
	expect(cells.map(read)).toEqual([36_001_000, Number.NaN, Number.NaN, Number.NaN, Number.NaN, 36_302_000]);
});
