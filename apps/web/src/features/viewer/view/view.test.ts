import { type Lane, readLanes, writeLanes } from "@sensocto/protocol";
import { expect, it } from "vitest";
import {
	changed,
	duplicated,
	grouped,
	moved,
	numbered,
	overlaid,
	separated,
	shownAs,
	withFilter,
	without,
	withSignals,
	withSpans,
} from "./view.ts";

it.each([
	["adds only new signals", (lanes) => withSignals(lanes, ["s/b", "t/a"]), "a|b;min=0,c,d,t/a"],
	["drops the limits with the signal whose unit they have", (lanes) => without(lanes, "s/a"), "b,c,d"],
	["drops an empty lane", (lanes) => without(lanes, "s/c"), "a|b;min=0,d"],
	["moves a lane down", (lanes) => moved(lanes, "s/b", "s/c"), "c,a|b;min=0,d"],
	["moves a lane to the top", (lanes) => moved(lanes, "s/d", "s/a"), "d,a|b;min=0,c"],
	["overlays a signal", (lanes) => overlaid(lanes, "s/b", "s/d"), "a;min=0,c,d|b"],
	[
		"keeps a gauge whose signal is overlaid",
		(lanes) => overlaid(shownAs(lanes, "s/c", "gauge"), "s/c", "s/d"),
		"a|b;min=0,c;gauge;width=1,d|c",
	],
	["separates a signal", (lanes) => separated(lanes, "s/b"), "a;min=0,b,c,d"],
	[
		"replaces limits with a span",
		(lanes) => withSpans(lanes, new Map([["s/a", 200 / 3]])),
		"a|b;span=66.7,c,d",
	],
	[
		"narrows a lane that becomes a gauge",
		(lanes) => shownAs(lanes, "s/c", "gauge"),
		"a|b;min=0,c;gauge;width=1,d",
	],
	[
		"keeps a width that the user has chosen",
		(lanes) => shownAs(changed(lanes, "s/c", { width: 3 }), "s/c", "bar"),
		"a|b;min=0,c;bar;width=3,d",
	],
	["copies the partner of XY", (lanes) => shownAs(lanes, "s/c", "xy", "s/d"), "a|b;min=0,c|d;xy;width=2,d"],
	[
		"changes one of two lanes of a signal",
		(lanes) => shownAs(numbered(duplicated(lanes, "s/c")), "s/c#2", "value"),
		"a|b;min=0,c,c;value;width=1,d",
	],
	[
		"does not split XY when it groups",
		(lanes) => grouped(shownAs(lanes, "s/a", "xy"), (key) => key),
		"a|b;min=0;xy;width=2,c,d",
	],
	["enlarges a lane", (lanes) => changed(lanes, "s/c", { isTall: true }), "a|b;min=0,c;tall,d"],
	[
		"filters lanes, and keeps their limits",
		(lanes) => withFilter(lanes, ["s/b", "s/d"], "min(x,1)"),
		"a|b;min=0;filter=min(x%2C1),c,d;filter",
	],
	[
		"keeps the filter of a separated signal",
		(lanes) => separated(withFilter(lanes, ["s/a"], "-x"), "s/b"),
		"a;min=0;filter=-x,b;filter,c,d",
	],
	[
		"groups only signals with one filter",
		(lanes) => grouped(withFilter(lanes, ["s/c"], "-x"), () => ""),
		"a|b|d;min=0,c;filter=-x",
	],
])("%s", (_, change, expected) => {
	expect(writeLanes(change(readLanes("a|b;min=0,c,d", "s")), "s")).toBe(expected);
});

it.each<[string, (lanes: readonly Lane[]) => Lane[]]>([
	["a filter", (lanes) => withFilter(withFilter(lanes, ["s/a"], "x"), ["s/a"], "-x")],
	["a kind", (lanes) => changed(changed(lanes, "s/a", { kind: "spectrogram" }), "s/a", { kind: null })],
	["an overlay", (lanes) => without(separated(overlaid(lanes, "s/z", "s/a"), "s/a"), "s/z")],
	[
		"a group",
		(lanes) =>
			grouped(
				grouped(lanes, () => ""),
				(key) => key,
			),
	],
])("keeps the other settings when %s is set and taken back", (_, change) => {
	const text = "a;tall;min=1;max=2;log;hide=1;filter=-x,b;max=40;spectrogram;filter";
	expect(writeLanes(change(readLanes(text, "s")), "s")).toBe(text);
});

it("gives repeats distinct keys, which stay with their lanes", () => {
	const keysOf = (text: string, before?: string[]): string[] =>
		numbered(readLanes(text, "s"), before).flatMap(({ signals }) => signals);
	expect(keysOf("a,b|a,a")).toEqual(["s/a", "s/b", "s/a#2", "s/a#3"]);
	expect(keysOf("a,a", ["s/a#2", "s/a"])).toEqual(["s/a#2", "s/a"]);
	expect(keysOf("a,a,a", ["s/a", "s/a", "s/a#2"])).toEqual(["s/a", "s/a#3", "s/a#2"]);
	expect(keysOf("a,b", ["s/a#2", "s/a"])).toEqual(["s/a", "s/b"]);
});
