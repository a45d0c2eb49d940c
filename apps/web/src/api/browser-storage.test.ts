import { describe, expect, it } from "vitest";
import { BrowserStorage } from "./browser-storage.ts";

const isText = (item: unknown) => typeof item === "string";

describe("BrowserStorage", () => {
	it("stores and removes JSON, and ignores invalid JSON and invalid items", () => {
		const items = new Map<string, string>();
		const storage = new BrowserStorage(() => ({
			getItem: (key) => items.get(key) ?? null,
			setItem: (key, value) => void items.set(key, value),
			removeItem: (key) => void items.delete(key),
		}));
		storage.setJson("key", ["a", 1]);
		expect([storage.getJson("key"), storage.getList("key", isText)]).toEqual([["a", 1], ["a"]]);
		storage.set("key", "{");
		expect([storage.get("key"), storage.getJson("key"), storage.getList("key", isText)]).toEqual([
			"{",
			undefined,
			[],
		]);
		storage.setJson("key", undefined);
		expect(items.size).toBe(0);
	});

	it("is empty if the browser blocks storage", () => {
		const storage = new BrowserStorage(() => {
			throw new DOMException("blocked", "SecurityError");
		});
		storage.set("key", "value");
		expect([storage.get("key"), storage.getList("key", isText)]).toEqual([undefined, []]);
	});
});
