import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
	codeOf,
	inOrder,
	isDefaultLayout,
	moveTo,
	readLayout,
	showSignal,
	type TileLayout,
	toggleCollapsed,
	writeLayout,
} from "./tile-layout.ts";

const ORIGINAL = readLayout("");
const ids = (text: string): string[] => [...text];
const shown = (layout: TileLayout, sensors: string): string =>
	inOrder(
		layout,
		ids(sensors).map((sensorId) => ({ sensorId })),
	)
		.map(({ sensorId }) => sensorId)
		.join("");

describe("tile order", () => {
	it("moves a tile backwards or forwards to another tile's position", () => {
		expect(shown(moveTo(ORIGINAL, ids("abcde"), "d", "b"), "abcde")).toBe("adbce");
		expect(shown(moveTo(ORIGINAL, ids("abcde"), "b", "d"), "abcde")).toBe("acdbe");
	});

	it("matches a plain list for any sequence of moves, and is the default again after moving back", async () => {
		const sensor = fc.constantFrom(...ids("abcdefgh"));
		await fc.assert(
			fc.property(fc.array(fc.tuple(sensor, sensor), { maxLength: 12 }), (moves) => {
				const list = ids("abcdefgh");
				let layout = ORIGINAL;
				for (const [moved, target] of moves) {
					const place = list.indexOf(target);
					list.splice(list.indexOf(moved), 1);
					list.splice(place, 0, moved);
					layout = moveTo(layout, ids("abcdefgh"), moved, target);
				}
				expect(shown(layout, "abcdefgh")).toBe(list.join(""));
				if (list.join("") === "abcdefgh") expect(isDefaultLayout(layout)).toBe(true);
			}),
		);
	});

	it("stores only the moved sensors, so that new sensors appear in default order", () => {
		const layout = moveTo(ORIGINAL, ids("acxz"), "z", "a");
		expect(layout.placed).toEqual([codeOf("z")]);
		expect(shown(layout, "abcxyz")).toBe("zabcxy");
	});

	it("preserves an absent sensor's position while others move", () => {
		const away = moveTo(ORIGINAL, ids("abcd"), "d", "a");
		const layout = moveTo(away, ids("abc"), "c", "a");
		expect(shown(layout, "abc")).toBe("cab");
		expect(shown(layout, "abcd")).toBe("dcab");
	});

	it("ignores a move of an unknown sensor", () => {
		expect(moveTo(ORIGINAL, ids("abc"), "x", "a")).toBe(ORIGINAL);
	});
});

describe("layout serialization", () => {
	it("round-trips order, collapsed tiles and signals with URL-safe characters", () => {
		let layout = moveTo(ORIGINAL, ["belt é", "phone", "host"], "host", "phone");
		layout = showSignal(toggleCollapsed(layout, "phone"), "belt é", "heart rate");
		const text = writeLayout(layout);
		expect(readLayout(text)).toEqual(layout);
		expect(new URLSearchParams({ text }).toString()).toBe(`text=${text}`);
	});

	it("fits a thousand placed sensors into 5 kB", () => {
		const sensors = Array.from({ length: 1_000 }, (_, index) => `sensor-with-a-long-name-${index}`);
		const layout = moveTo(ORIGINAL, sensors, sensors[0]!, sensors[999]!);
		expect(writeLayout(layout).length).toBeLessThanOrEqual(5_010);
	});

	it("parses what it can from arbitrary text", async () => {
		expect(isDefaultLayout(readLayout("%$ ."))).toBe(true);
		expect(readLayout("AAAAABBBBBAAAAACC.DDDDD..").placed).toEqual(["AAAAA", "BBBBB"]);
		expect(readLayout("..AAAAABBBBBCCCCC").signals).toEqual(new Map([["AAAAA", "BBBBB"]]));
		expect(readLayout("x".repeat(5_000_000)).placed).toHaveLength(1);
		await fc.assert(fc.property(fc.string(), (text) => void writeLayout(readLayout(text))));
	});
});

describe("a single tile", () => {
	it("can be collapsed and expanded", () => {
		const collapsed = toggleCollapsed(ORIGINAL, "a");
		expect(collapsed.collapsed).toEqual([codeOf("a")]);
		expect(isDefaultLayout(toggleCollapsed(collapsed, "a"))).toBe(true);
	});

	it("shows another signal until its primary signal is selected again", () => {
		const other = showSignal(ORIGINAL, "a", "temperature");
		expect(other.signals.get(codeOf("a"))).toBe(codeOf("temperature"));
		expect(isDefaultLayout(showSignal(other, "a", undefined))).toBe(true);
	});
});
