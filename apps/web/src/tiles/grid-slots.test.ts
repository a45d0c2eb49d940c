import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { gridSlots, isNear } from "./grid-slots.ts";

const MEASURES = { width: 930, minTile: 292, tileHeight: 176, lineHeight: 48, gap: 14 };
const slots = (tiles: string, measures = MEASURES) =>
	gridSlots(
		[...tiles].map((tile) => tile === "-"),
		measures,
	);
/** Column and top of each tile. */
const places = (tiles: string, measures = MEASURES) =>
	slots(tiles, measures).slots.map(({ column, top }) => [column, top]);

describe("gridSlots", () => {
	it("has at least one column, and zero height without tiles", () => {
		expect(slots("")).toEqual({ columns: 3, height: 0, slots: [] });
		expect(slots("o", { ...MEASURES, width: 0 }).columns).toBe(1);
	});

	it("fills row by row", () => {
		expect(places("oooo")).toEqual([
			[0, 0],
			[1, 0],
			[2, 0],
			[0, 190],
		]);
		expect(slots("oooo").height).toBe(190 + 176);
	});

	it("stacks as many collapsed tiles of a row as fit in one slot", () => {
		expect(places("o-o---o")).toEqual([
			[0, 0],
			[1, 0],
			[2, 0],
			[1, 62],
			[1, 124],
			[0, 190],
			[1, 190],
		]);
	});

	it("reduces the height of rows that contain only collapsed tiles", () => {
		expect(places("-o-", { ...MEASURES, width: 320 })).toEqual([
			[0, 0],
			[0, 62],
			[0, 252],
		]);
		expect(slots("ooo-").height).toBe(190 + 48);
	});

	it("never lets tiles overlap or leave the grid", async () => {
		await fc.assert(
			fc.property(fc.array(fc.boolean(), { maxLength: 60 }), fc.nat(2_000), (collapsed, width) => {
				const { columns, height, slots: all } = gridSlots(collapsed, { ...MEASURES, width });
				const lowest = new Array<number>(columns).fill(Number.NEGATIVE_INFINITY);
				for (const slot of all) {
					expect(slot.column).toBeLessThan(columns);
					expect(slot.top).toBeGreaterThanOrEqual(lowest[slot.column]!);
					lowest[slot.column] = slot.top + slot.height + MEASURES.gap;
					expect(slot.top + slot.height).toBeLessThanOrEqual(height);
				}
			}),
		);
	});
});

describe("isNear", () => {
	it("selects the visible tiles plus one row on each side, regardless of the total", () => {
		const { slots: all } = slots("o".repeat(1_000));
		const near = all.filter((slot) => isNear(slot, 1_900, 900, 190));
		expect(near[0]?.top).toBe(1_710);
		expect(near.at(-1)?.top).toBe(2_850);
		expect(near).toHaveLength(21);
	});
});
