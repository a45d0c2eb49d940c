import { describe, expect, it } from "vitest";
import { readTable } from "./table-text.ts";

describe("readTable", () => {
	it("omits empty cells, missing cells and columns without a name", () => {
		expect(readTable("a,,b\n1,2,3\n4\n5,,")).toStrictEqual({
			rows: [{ a: 1, b: 3 }, { a: 4 }, { a: 5 }],
			longRow: undefined,
		});
	});

	it("reports the first row that has more values than the header has names", () => {
		expect(readTable("a,b\n1,2,\n3,4\n5,6,7\n8,9,0")?.longRow).toBe(3);
	});

	it.each(["OFF", "ON", "2027-01-15T08:00:00Z"])("accepts a table whose only value is %s", (a) => {
		expect(readTable(`a\n${a}`)?.rows).toEqual([{ a }]);
	});

	it.each([
		["no row", "a,b"],
		["a first row that is too long", "a,b\n1,2,3"],
		["no row with a separator", "a,b\n1\n2"],
		["only words", "a,b\n,word"],
		["a very long column name", `${"a".repeat(300)}\n1`],
	])("rejects text with %s", (_, text) => {
		expect(readTable(text)).toBeUndefined();
	});
});
