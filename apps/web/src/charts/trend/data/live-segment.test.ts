import { attributeType } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import { atPresentRate, liveSegment, shifted } from "./live-segment.ts";

function times(segment: { length: number; time(index: number): number }): number[] {
	return Array.from({ length: segment.length }, (_, index) => segment.time(index));
}

describe("liveSegment", () => {
	const buffer = new StreamBuffer("s", "heartrate", attributeType("heartrate"));
	buffer.setOffset(503);
	const live = (nowMs: number) => ({ afterMs: -1, buffer, nowMs, toStored: (liveMs: number) => liveMs - 3 });
	buffer.append({ seq: 0, t0: 0, dt: [0, 1000], v: [60, 61] }, false);
	buffer.append({ seq: 5, t0: 5000, dt: [0, 1000], v: [65, 66], gap: { reason: "connection lost" } }, false);

	it("includes a recent gap and its reason, with the history's times", () => {
		const segment = liveSegment(live(7000), 1000);
		expect(times(segment)).toEqual([500, 1500, 5500, 6500]);
		expect(segment.gaps).toEqual([{ from: 1500, to: 5500, reason: "connection lost" }]);
	});

	it("omits the samples before a settled gap, which history supplies", () => {
		const segment = liveSegment(live(20_000), 1000);
		expect(times(segment)).toEqual([5500, 6500]);
		expect(segment.gaps).toEqual([]);
		expect(segment.reasons).toEqual([{ from: 1500, to: 5500, reason: "connection lost" }]);
		expect([segment.value(0, 0), segment.breakMs]).toEqual([65, 3000]);
	});

	it("starts where the device's clock was set back, because the buffer has shifted the earlier samples", () => {
		const set = new StreamBuffer("s", "heartrate", attributeType("heartrate"));
		set.append({ seq: 0, t0: 3_600_000, dt: [0, 1000], v: [60, 61] }, false);
		set.append({ seq: 2, t0: 2000, dt: [0, 1000], v: [62, 63] }, false);
		expect(
			times(
				liveSegment({ afterMs: set.setBackAtMs - 0.5, buffer: set, nowMs: 3000, toStored: Number }, 1000),
			),
		).toEqual([2000, 3000]);
	});

	it.each([
		["a slower rate", [0, 60, 120, 180, 182, 184], 180],
		["the last interval of a slower rate", [120, 180, 182, 184], 180],
		["no single gap", [116, 118, 120, 180, 182, 184], 116],
		["no samples that may not be stored yet", [76, 136, 196, 198], 76],
		["no samples of a device that is still slow", [0, 60, 120, 180], 0],
	])("leaves %s to the history", (_, seconds, firstS) => {
		const paced = new StreamBuffer("s", "heartrate", attributeType("heartrate"));
		paced.append({ seq: 0, t0: 0, dt: seconds.map((s) => 1000 * s), v: seconds }, false);
		const segment = liveSegment({ afterMs: -1, buffer: paced, nowMs: 200_000, toStored: Number }, 2000);
		expect(atPresentRate(segment, 200_000).time(0)).toBe(1000 * firstS);
	});

	it("shifts all times and gaps of a segment equally", () => {
		const moved = shifted(liveSegment(live(7000), 1000), -500);
		expect(times(moved)).toEqual([0, 1000, 5000, 6000]);
		expect(moved.gaps[0]).toMatchObject({ from: 1000, to: 5000 });
	});
});
