import { DAY_MS } from "@sensocto/protocol";
import { recipeSchema } from "@sensocto/protocol/schemas";
import { expect, test } from "vitest";
import { columnOf } from "../recording/recipe-fields.ts";
import { applyColumn } from "./apply-column.ts";
import { type CheckedSignal, check } from "./check.ts";

const NOW = 1_800_000_000_000;

const signal = (name: string, values: unknown[], more: Partial<CheckedSignal> = {}): CheckedSignal => ({
	name,
	values,
	times: values.map((_, at) => NOW - at * 1_000),
	...more,
});

test.each([
	[{ rows: { path: "$..a" } }, "rows.path"],
	[{ rows: { split: [..."abcdefghi"] } }, "rows.split"],
	[{ time: { zone: "Mars" } }, "time.zone"],
	[{ columns: { a: { type: "nothing" } } }, "columns.a.type"],
	[{ columns: { a: { missing: Array(33).fill(0) } } }, "columns.a.missing"],
	[{ columns: { a: { script: "1" } } }, "columns.a"],
])("names the invalid field of %j", (recipe, field) => {
	expect(recipeSchema.safeParse({ version: 1, ...recipe }).error?.issues[0]?.path.join(".")).toBe(field);
});

test("applies codes before the factor", () => {
	const column = applyColumn({ factor: 0.1, missing: [-99, "err"], states: { Open: 1 } });
	expect(column.value([235, "235", "-99.0", "ERR", "open", "other"])).toEqual([
		23.5,
		23.5,
		null,
		null,
		1,
		"other",
	]);
	expect([235, -99].map(column.number)).toEqual([23.5, Number.NaN]);
	expect(columnOf({ columns: {} }, "constructor")).toBeUndefined();
});

test.each([
	["implausible", [signal("spo2", [970, 980])]],
	["implausible", [signal("temperature", [215], { type: "other_number" })]],
	["timestamps", [signal("at", [`/Date(${NOW}+0100)/`])]],
	["repeated_outlier", [signal("level", [3, 4, 255, 5, 4, 255, 3])]],
	["timestamps", [signal("stamp", [NOW / 1_000])]],
	["numbers_in_text", [signal("data", ["a=1,b=2"])]],
	["future", [signal("a", [1], { times: [NOW + 3_600_000] })]],
	["collapsed", [signal("a", [1, 2, 3], { times: [NOW, NOW, NOW] })]],
	["scattered", [signal("a", [1, 2, 3, 4], { times: [NOW - 30 * DAY_MS, NOW - 2, NOW - 1, NOW] })]],
	["flood", Array.from({ length: 20 }, (_, at) => signal(`rate_${at}`, [60]))],
])("finds %s", (code, signals) => {
	expect(check(signals, NOW).map((finding) => finding.code)).toEqual([code]);
});

test("finds nothing in ordinary signals", () => {
	const signals = [
		signal("body_temperature", [98.6], { unit: "°F" }),
		signal("relay", [0, 0, 0, 1, 0, 1, 0, 0]),
		signal("firmware", ["1.2.3"]),
		signal("battery", [3_100], { type: "other_number", unit: "mV" }),
		signal("serial", ["SN-1700000000"]),
		signal("empty", []),
	];
	expect(check(signals, NOW)).toEqual([]);
});
