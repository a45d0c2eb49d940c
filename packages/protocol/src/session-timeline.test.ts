import { describe, expect, it } from "vitest";
import { type TimedPhase, timelineOf } from "./session-timeline.ts";

const phase = (duration_s: number | null, actual_ms?: number): TimedPhase => ({
	name: "",
	paced: false,
	duration_s,
	...(actual_ms !== undefined && { actual_ms }),
});

/** Returns the start of each phase and the end of the session, in s. */
function at(nowS: number, phases: TimedPhase[], toS?: number) {
	const to_at = toS === undefined ? null : new Date(toS * 1_000);
	const timeline = timelineOf({ from_at: new Date(0), to_at, phases }, nowS * 1_000);
	return [timeline.phases.map(({ from }) => from / 1_000), timeline.end && timeline.end / 1_000];
}

describe("timelineOf", () => {
	const plan = [phase(120), phase(600), phase(120)];

	it("advances timed phases, and ends at the planned time however late it is asked", () => {
		expect(at(119.999, plan)).toEqual([[0], null]);
		expect(at(120, plan)).toEqual([[0, 120], null]);
		expect(at(99_999, plan)).toEqual([[0, 120, 720], 840]);
		expect(at(99_999, plan, 900)).toEqual([[0, 120, 720], 840]);
	});

	it("shifts later phases when a host ends one early, also on a node whose clock is behind", () => {
		expect(at(29, [phase(120, 30_000), phase(600)])).toEqual([[0, 30], null]);
		expect(at(700, [phase(120, 30_000), phase(600)])).toEqual([[0, 30], 630]);
	});

	it("stops the clock during a pause, until the phase is resumed or ended", () => {
		const paused = (to: number | null, first = plan[0]!) =>
			plan.with(0, { ...first, paused: [{ from: 100_000, to }] });
		expect(at(9_999, paused(null))).toEqual([[0], null]);
		expect(at(9_999, paused(400_000))).toEqual([[0, 420, 1_020], 1_140]);
		expect(at(500, paused(null, phase(120, 400_000)))).toEqual([[0, 400], null]);
	});

	it("omits the phases after an early end", () => {
		expect(at(199, plan, 200)).toEqual([[0, 120], 200]);
		expect(at(999, plan, 120)).toEqual([[0], 120]);
	});

	it("waits in an untimed phase for at most twelve hours", () => {
		expect(at(43_199, [phase(null), phase(60)])).toEqual([[0], null]);
		expect(at(50_000, [phase(null), phase(60)])).toEqual([[0], 43_200]);
	});
});
