import { expect, it } from "vitest";
import { exportRange } from "./export-range.ts";

it("converts each choice to a time range", () => {
	const now = Date.UTC(2026, 0, 1);
	const shown = { fromMs: 1, toMs: 2 };
	const range = (period: Parameters<typeof exportRange>[0]["period"], from = "", to = "") =>
		exportRange({ period, from, to }, now, shown);
	expect(range("all")).toEqual({});
	expect(range("hour")).toEqual({ fromMs: now - 3_600_000 });
	expect(range("shown")).toEqual(shown);
	expect(range("span", "2025-01-01T10:00", "2025-01-01T11:00")).toEqual({
		fromMs: new Date(2025, 0, 1, 10).getTime(),
		toMs: new Date(2025, 0, 1, 11).getTime(),
	});
	expect(range("span", "2025-01-01T11:00", "2025-01-01T10:00")).toBeUndefined();
	expect(range("span", "2025-01-01T11:00")).toBeUndefined();
});
