import { expect, it } from "vitest";
import { matchRoute } from "../navigation/route-match.ts";
import { carriesInstant, readClockQuery, writeClockQuery } from "./clock-query.ts";

const NOW = 1_700_000_000_000;
const WINDOWS = [10_000, 60_000];

function read(search: string): ReturnType<typeof readClockQuery> {
	return readClockQuery(new URLSearchParams(search), (ms) => WINDOWS.includes(ms), NOW);
}

it("round-trips the clock parameters", () => {
	const written = writeClockQuery(NOW - 5000.4, { windowMs: 60_000, isDefault: false });
	expect(written).toEqual({ at: "1699999995000", window: "60000", speed: null });
	expect(read("at=1699999995000&window=60000")).toEqual({ windowMs: 60_000, heldAt: NOW - 5000 });
});

it("writes no parameters for a live view with the default window", () => {
	expect(writeClockQuery(undefined, { windowMs: 10_000, isDefault: true })).toEqual({
		at: null,
		window: null,
		speed: null,
	});
	expect(read("")).toEqual({ windowMs: undefined, heldAt: undefined });
});

it("includes the window of a frozen view, even if it is the default", () => {
	expect(writeClockQuery(NOW, { windowMs: 10_000, isDefault: true }).window).toBe("10000");
});

it("ignores unsupported windows and times that are not in the past", () => {
	const nothing = { windowMs: undefined, heldAt: undefined };
	for (const search of [
		"at=soon&window=7",
		"at=-5&window=",
		`at=${NOW + 3_600_000}`,
		"at=1.5",
		"at=Infinity",
	]) {
		expect(read(search)).toEqual(nothing);
	}
});

it("writes the replay speed and accepts only selectable speeds", () => {
	expect(writeClockQuery(NOW, { windowMs: 10_000, isDefault: true }, 0.25).speed).toBe("0.25");
	expect(["0.25", "-1", "1000"].map((speed) => read(`speed=${speed}`).speed)).toEqual([
		0.25,
		undefined,
		undefined,
	]);
});

it.each([
	["/lobby", "/lobby/ecg", true],
	["/rooms/a", "/rooms/a/lens/ecg", true],
	["/rooms/a", "/sensors/belt", true],
	["/sensors/belt", "/compare", true],
	["/lobby", "/rooms/a", false],
	["/rooms/a", "/rooms/b", false],
	["/compare", "/lobby", false],
	["/lobby", "/sensors/belt?window=60000", false],
])("carries the frozen time from %s to %s: %s", (from, to, isCarried) => {
	const [path = "", search] = to.split("?");
	expect(carriesInstant(matchRoute(from), matchRoute(path), new URLSearchParams(search))).toBe(isCarried);
});
