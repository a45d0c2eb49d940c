import { describe, expect, it } from "vitest";
import { BrowserStorage } from "../../api/browser-storage.ts";
import { PinList } from "./pin-list.ts";

function setUp(stored: string | null = null, isFull = false) {
	const held: string[] = [];
	const storage = {
		text: stored,
		removeItem: () => {},
		getItem: () => storage.text,
		setItem: (_key: string, text: string) => {
			if (isFull) throw new Error("full");
			storage.text = text;
		},
	};
	const hold = (id: string) => {
		held.push(id);
		return () => void held.splice(held.indexOf(id), 1);
	};
	return { held, storage, open: () => new PinList(new BrowserStorage(() => storage), hold) };
}

describe("PinList", () => {
	it.each(["{", "7", '[1,null,{"a":2}]'])("starts without pins if the storage contains %s", (text) => {
		expect(setUp(text).open().ids).toEqual([]);
	});

	it("keeps pins in memory if they cannot be stored", () => {
		const { held, open } = setUp(null, true);
		open().toggle("a:1");
		expect(held).toEqual(["a:1"]);
	});

	it("holds a lease per pin, releases it on the second toggle and restores pins after a reload", () => {
		const { held, open, storage } = setUp();
		const pins = open();
		pins.toggle("a:1");
		pins.toggle("b");
		expect(held).toEqual(["a:1", "b"]);
		pins.toggle("a:1");
		expect([held, pins.ids]).toEqual([["b"], ["b"]]);
		held.length = 0;
		expect([open().ids, held, storage.text]).toEqual([["b"], ["b"], '["b"]']);
	});

	it("keeps 50 pins and evicts the oldest", () => {
		const { held, open } = setUp();
		const pins = open();
		for (let i = 0; i < 52; i++) pins.toggle(`s${i}`);
		expect([pins.ids.length, pins.ids[0], held.length]).toEqual([50, "s2", 50]);
	});
});
