import { describe, expect, it } from "vitest";
import { BoundedMap } from "./bounded-map.ts";

describe("BoundedMap", () => {
	it("evicts the entry that was set least recently, even if it was just read", () => {
		const map = new BoundedMap<string, number>(2).set("a", 1).set("b", 2).set("a", 3);
		expect(map.get("b")).toBe(2);
		map.set("c", 4);
		expect(Object.fromEntries(map)).toEqual({ a: 3, c: 4 });
	});

	it("retains the last of its initial entries", () => {
		expect([...new BoundedMap(2, ["a", "b", "c"].entries()).values()]).toEqual(["b", "c"]);
	});
});
