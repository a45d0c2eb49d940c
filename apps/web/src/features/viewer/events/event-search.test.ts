import { expect, it } from "vitest";
import { eventAt, matching, sparseMarks } from "./event-search.ts";

const event = (text, atMs, untilMs = null) => ({ text, atMs, untilMs });
const EVENTS = [event("Rest", 0, 100), event("V", 40), event("(VT", 44), event("Task", 100, 200)];

it.each([
	[20, "Rest"],
	[41, "V"],
	[43, "(VT"],
	[99, "Rest"],
	[100, "Task"],
	[201, undefined],
])("reads the event at %i ms", (timeMs, text) => {
	expect(eventAt(EVENTS, timeMs, 5)?.text).toBe(text);
});

it("draws only sparse events across the lanes", () => {
	const window = { fromMs: 42, toMs: 150 };
	expect(sparseMarks(EVENTS, window)).toEqual([100, 44]);
	expect(
		sparseMarks(
			Array.from({ length: 99 }, (_, index) => event("N", index)),
			window,
		),
	).toEqual([]);
});

it.each([
	["V", ["V"]],
	["s", ["Rest", "Task"]],
	[" (v", ["(VT"]],
	[".*", []],
])("filters by %j", (filter, texts) => {
	expect(matching(EVENTS, filter).map(({ text }) => text)).toEqual(texts);
});
