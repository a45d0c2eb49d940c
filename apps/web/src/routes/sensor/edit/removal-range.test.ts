import { expect, it } from "vitest";
import { rangeOf } from "./removal-range.ts";

const NOW = Date.UTC(2026, 0, 2, 12);
const choice = { attribute: "", period: "all", from: "", to: "" } as const;

it("converts a choice to a sample range", () => {
	expect(rangeOf(choice, NOW)).toEqual({});
	expect(rangeOf({ ...choice, attribute: "ecg", period: "hour" }, NOW)).toEqual({
		attribute: "ecg",
		from: NOW - 3_600_000,
		to: NOW,
	});
	const [from, to] = ["2026-01-01T10:00", "2026-01-01T10:05"];
	const span = rangeOf({ ...choice, period: "span", from, to }, NOW);
	expect(span).toEqual({ from: new Date(from).getTime(), to: new Date(to).getTime() });
});

it("returns undefined if a time is missing or the end precedes the start", () => {
	const span = { ...choice, period: "span" } as const;
	expect(rangeOf(span, NOW)).toBeUndefined();
	expect(rangeOf({ ...span, from: "2026-01-01T10:05", to: "2026-01-01T10:00" }, NOW)).toBeUndefined();
});
