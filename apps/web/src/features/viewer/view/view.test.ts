import * as fc from "fast-check";
import { expect, it } from "vitest";
import { signalKey } from "../../../charts/compare/compare-query.ts";
import { readLanes, writeLanes } from "./lanes-query.ts";
import {
	changed,
	grouped,
	LANE_KINDS,
	type Lane,
	MAX_VIEW_SIGNALS,
	moved,
	overlaid,
	separated,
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
	["separates a signal", (lanes) => separated(lanes, "s/b"), "a;min=0,b,c,d"],
	[
		"replaces limits with a span",
		(lanes) => withSpans(lanes, new Map([["s/a", 200 / 3]])),
		"a|b;span=66.7,c,d",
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

it("reads the lanes that it writes, whatever characters the IDs have", async () => {
	const id = fc.string({ unit: fc.constantFrom(..."a/|,;%=+ é"), minLength: 1, maxLength: 3 });
	const keys = fc.uniqueArray(fc.record({ sensorId: id, attributeId: id }).map(signalKey));
	const limit = fc.option(fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0));
	await fc.assert(
		fc.property(
			keys,
			id,
			fc.record({
				isTall: fc.boolean(),
				low: limit,
				high: limit,
				highHz: limit,
				span: fc.option(fc.double({ min: 1e-9, max: 1e9, noNaN: true })),
				isLog: fc.boolean(),
				kind: fc.option(fc.constantFrom(...LANE_KINDS)),
				hidden: fc.array(fc.nat(99)),
			}),
			fc.array(fc.option(fc.oneof(id, fc.constantFrom("mean(x, 1s)", "%2C")))),
			(all, own, options, filters) => {
				const lanes = grouped(withSignals([], all), (key) => String(key.length % 3)).map((lane, index) => ({
					...lane,
					...options,
					filter: filters[index] ?? null,
				}));
				expect(readLanes(writeLanes(lanes, own), own)).toEqual(lanes);
			},
		),
	);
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

it("opens what it can of a damaged URL", () => {
	expect(writeLanes(readLanes("s/a;min=x;max=Infinity;big,,%E0/b|s/c|s/a,x/y/z,bare,s/d;ta"))).toBe(
		"s/a,s/c,s/d",
	);
	expect(readLanes(Array.from({ length: 999 }, (_, index) => index).join(), "s")).toHaveLength(
		MAX_VIEW_SIGNALS,
	);
});
