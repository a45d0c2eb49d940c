import { HOUR_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { coveredBy, type Wearing } from "../../../policy/grants.ts";
import type { Moment } from "./moment.ts";
import { endPeriod, startPeriod } from "./worn-periods.ts";

const START = 10 * HOUR_MS;
const END = START + 60_000;

/** Returns a moment whose newest sample has just arrived. */
const at = (serverMs: number, offsetMs = 0, more: Partial<Moment> = {}): Moment => ({
	serverMs,
	offsetMs,
	provenOffsetMs: null,
	nextDeviceMs: serverMs - offsetMs,
	newest: new Map(),
	...more,
});

const opened = (now: Moment): Wearing => ({
	...startPeriod({ from: START, until: null, offsetMs: undefined }, now),
	recordingId: "s",
	roomId: null,
	wearerId: "ann",
	audience: "hosts",
});

const rangesOf = ({ period, reserved }: Pick<Wearing, "period" | "reserved">) =>
	[period, reserved!].flatMap((each) => coveredBy(each, 0));

it("reserves the time until the end is noticed, but gives the wearer only the recording", () => {
	expect(rangesOf(endPeriod(opened(at(START)), END, at(END + 900)))).toEqual([
		{ from: START, to: END - 1 },
		{ from: START, to: END + 899 },
	]);
});

it("follows a slow clock that was unknown at the start", () => {
	const before = opened(at(START, 0, { nextDeviceMs: null }));
	const range = { from: START - HOUR_MS, to: END - HOUR_MS - 1 };
	expect(rangesOf(endPeriod(before, END, at(END, HOUR_MS)))).toEqual([range, range]);
});

it("reserves the samples from before and after a clock was set back", () => {
	const now = at(END, HOUR_MS, { future: { from: START, to: START + 30_000 } });
	const { reserved } = endPeriod(opened(at(START)), END, now);
	expect(coveredBy(reserved!, 0)).toEqual([{ from: START - HOUR_MS, to: START + 30_000 }]);
});

it("dates a recording that has ended with the offset that it has stored", () => {
	const range = { from: START - 5_000, to: END - 5_001 };
	expect(rangesOf(startPeriod({ from: START, until: END, offsetMs: 5_000 }, at(END + HOUR_MS)))).toEqual([
		range,
		range,
	]);
});
