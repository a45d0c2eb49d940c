import { LANE_KINDS, signalsOfLane } from "@sensocto/protocol";
import * as fc from "fast-check";
import { expect, it } from "vitest";
import { showsComponent, showsMore } from "./shows-more.ts";

const signal = fc.record({ sensor_id: fc.constantFrom("a", "b"), attribute_id: fc.constant("x") });
const options = {
	show: fc.constantFrom(...LANE_KINDS),
	filter: fc.constantFrom("abs(x)", "-x"),
	hidden: fc.uniqueArray(fc.nat(4)),
	overlays: fc.array(signal, { maxLength: 1 }),
};
const lane = fc
	.tuple(signal, fc.record(options, { requiredKeys: [] }))
	.map((parts) => Object.assign({}, ...parts));
const view = fc.record(
	{
		window_ms: fc.integer({ min: 1, max: 3 }),
		at: fc.integer({ min: 4, max: 6 }),
		lanes: fc.array(lane, { minLength: 1, maxLength: 2 }),
	},
	{ requiredKeys: ["window_ms", "lanes"] },
);

/** Lists each time and component that a link gives, if the present is 100. */
function given({ at = 100, lanes, window_ms }) {
	const times = Array.from({ length: window_ms + 1 }, (_, back) => at - back);
	const parts = lanes.flatMap((each) =>
		signalsOfLane(each).flatMap(({ sensor_id }, position) =>
			Array.from({ length: 12 }, (_, k) =>
				showsComponent(each, position, k) ? [sensor_id, each.filter, k].join() : [],
			).flat(),
		),
	);
	return new Set(times.flatMap((time) => parts.map((part) => `${time} ${part}`)));
}

it("reports every edit that gives a further time, signal, filter or component", async () => {
	await fc.assert(
		fc.property(view, view, (before, after) => {
			expect(showsMore(before, { ...before, lanes: before.lanes.slice(1) })).toBe(false);
			for (const edited of [after, { ...before, lanes: after.lanes }, { ...after, lanes: before.lanes }])
				if (!showsMore(before, edited)) expect(given(edited).difference(given(before))).toEqual(new Set());
		}),
		{ numRuns: 500 },
	);
});

it("gives two components of a vector in XY, and only one in a spectrogram", () => {
	const id = { sensor_id: "a", attribute_id: "x" };
	const shown = [0, 1, 2, 3].map((k) => showsComponent({ ...id, show: "xy", hidden: [0] }, 0, k));
	expect(shown).toEqual([false, true, true, false]);
	const viewOf = (show) => ({ window_ms: 5, lanes: [{ ...id, show }] });
	expect(showsMore(viewOf("spectrogram"), viewOf("line"))).toBe(true);
	expect(showsMore(viewOf("line"), viewOf("gauge"))).toBe(false);
});
