import * as fc from "fast-check";
import { expect, it } from "vitest";
import { viewSchema } from "../schemas/view-schemas.ts";
import { fitsKind, LANE_KINDS, VIEW_LIMITS } from "./lane.ts";
import { readLanes, writeLanes } from "./lanes-query.ts";
import {
	fromViewLane,
	readViewQuery,
	TIME_MODES,
	toViewLane,
	type ViewLane,
	writeViewQuery,
} from "./view.ts";

const text = fc.string({ unit: fc.constantFrom(..."a/|,;%=+&#é2C"), minLength: 1, maxLength: 4 });
const signal = fc.record(
	{ sensor_id: text, attribute_id: fc.constantFrom("a", "log", "x-1") },
	{ noNullPrototype: true },
);
const number = fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0);
const positive = fc.double({ min: 1e-9, max: 1e9, noNaN: true });

const lane: fc.Arbitrary<ViewLane> = fc
	.tuple(
		fc.uniqueArray(signal, { minLength: 1, maxLength: 3, selector: (id) => JSON.stringify(id) }),
		fc.record(
			{
				show: fc.constantFrom(...LANE_KINDS),
				title: text,
				width: fc.integer({ min: 1, max: 3 }),
				min: number,
				max: number,
				span: positive,
				log: fc.constant(true),
				tall: fc.constant(true),
				max_hz: positive,
				hidden: fc.uniqueArray(fc.nat(999), { minLength: 1 }),
				filter: fc.oneof(text, fc.constantFrom("mean(x, 1s)", "%2C")),
			},
			{ requiredKeys: [] },
		),
	)
	.filter(([ids, { show, min, max }]) => fitsKind(show ?? null, ids.length) && !(min! >= max!))
	.map(([[first, ...overlays], options]) => ({
		...first!,
		...options,
		...(overlays.length > 0 && { overlays }),
	}));

it("accepts a view, and gets it back from its URL", async () => {
	const content = fc.record(
		{
			window_ms: fc.integer({ min: 5 }),
			at: fc.integer({ min: 1 }),
			time: fc.constantFrom(...TIME_MODES),
			lanes: fc.array(lane, { minLength: 1 }),
		},
		{ requiredKeys: ["window_ms", "lanes"] },
	);
	await fc.assert(
		fc.property(content, (view) => {
			expect(viewSchema.parse({ name: "n", ...view })).toEqual({ name: "n", ...view });
			expect(readViewQuery(new URLSearchParams(String(writeViewQuery(view))))).toEqual(view);
			const own = view.lanes[0]!.sensor_id;
			expect(readLanes(writeLanes(view.lanes.map(fromViewLane), own), own).map(toViewLane)).toEqual(
				view.lanes,
			);
		}),
	);
});

it("reads only valid views from any URL", async () => {
	const parts = [
		"s/a",
		"b",
		"%00/a",
		",",
		",",
		"|",
		";",
		";",
		";min=",
		";max=",
		";span=",
		";othermax=",
		";width=",
	];
	const unit = fc.constantFrom(
		...parts,
		";title=",
		";filter=",
		";hide=",
		...LANE_KINDS,
		..."0159- \0",
		"\ud800",
	);
	await fc.assert(
		fc.property(fc.string({ unit, size: "medium" }), (rest) => {
			const lanes = readLanes(`s/a,s/a${rest}`, "s").map(toViewLane);
			expect(viewSchema.parse({ name: "n", window_ms: null, lanes }).lanes).toEqual(lanes);
		}),
	);
});

it("opens what it can of a damaged URL", () => {
	const damaged = "s/a;min=x;max=Infinity;big,,%E0/b|s/c|s/c|s/a;gauge,x/y/z,bare,s/d;ta;min=2;max=1;width=9";
	expect(writeLanes(readLanes(damaged))).toBe("s/a,s/c|s/a,s/d");
	expect(readLanes(Array.from({ length: 999 }, (_, index) => index).join(), "s")).toHaveLength(
		VIEW_LIMITS.signals,
	);
});

it("reads the signals of a comparison, and no fixed time without a window", () => {
	expect(readViewQuery(new URLSearchParams("signals=s/a,t/b&at=1000"))).toEqual({
		window_ms: null,
		lanes: [
			{ sensor_id: "s", attribute_id: "a" },
			{ sensor_id: "t", attribute_id: "b" },
		],
	});
});

const A = { sensor_id: "s", attribute_id: "a" };
const B = { sensor_id: "s", attribute_id: "b" };

it.each([
	["lanes.0.max", { lanes: [{ ...A, min: 1, max: 1 }] }],
	["lanes.0.width", { lanes: [{ ...A, width: 5 }] }],
	["lanes.0.title", { lanes: [{ ...A, title: "a\nb" }] }],
	["lanes.0.filter", { lanes: [{ ...A, filter: "x\0" }] }],
	["lanes.0", { lanes: [{ ...A, fliter: "x" }] }],
	["lanes.0.overlays", { lanes: [{ ...A, show: "gauge", overlays: [B] }] }],
	["lanes.0.overlays", { lanes: [{ ...A, overlays: [A] }] }],
	["lanes", { lanes: [] }],
	["lanes", { lanes: Array(129).fill({ ...A, overlays: [B] }) }],
	["window_ms", { at: 1_000 }],
	["name", { name: " " }],
])("rejects a wrong %s", (path, change) => {
	const { error } = viewSchema.safeParse({ name: "n", window_ms: null, lanes: [A], ...change });
	expect(error?.issues.map((issue) => issue.path.join("."))).toEqual([path]);
});
