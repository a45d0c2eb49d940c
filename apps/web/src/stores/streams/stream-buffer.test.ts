import { attributeType } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { StreamBuffer } from "./stream-buffer.ts";

function buffer(type = "ecg"): StreamBuffer {
	return new StreamBuffer("s", type, attributeType(type));
}

/** Creates a frame with one sample per millisecond, whose values are their sequence numbers. */
function frame(seq: number, count: number, t0 = seq) {
	const numbers = Array.from({ length: count }, (_, i) => i);
	return { seq, t0, dt: numbers, v: numbers.map((i) => seq + i) };
}

function values(stream: StreamBuffer): number[] {
	return Array.from({ length: stream.length }, (_, i) => stream.ring.value(i));
}

describe("StreamBuffer", () => {
	it("drops duplicate samples", () => {
		const stream = buffer();
		stream.append(frame(0, 4), true);
		stream.append(frame(2, 4), false);
		stream.append(frame(1, 2), false);
		expect(values(stream)).toEqual([0, 1, 2, 3, 4, 5]);
		expect(stream.gaps).toEqual([]);
	});

	it("continues with the newest sample when the device's clock is set back, and reorders late samples", () => {
		const stream = buffer();
		stream.append(frame(0, 4, 3_600_000), true);
		stream.append(frame(4, 2, 1_000), false);
		stream.append(frame(6, 1, 999), false);
		expect(values(stream)).toEqual([0, 1, 2, 3, 6, 4, 5]);
		expect([stream.lastTime, stream.latest()]).toEqual([1_001, 5]);
	});

	it("holds server times, and moves them together when the offset changes", () => {
		const stream = buffer();
		stream.setOffset(500);
		stream.append(frame(0, 2, 1_000), true);
		stream.append(frame(10, 1, 2_000), false);
		stream.setOffset(490);
		stream.append(frame(11, 1, 2_001), false);
		expect([0, 1, 2, 3].map((index) => stream.ring.time(index))).toEqual([1_490, 1_491, 2_490, 2_491]);
		expect(stream.gaps).toMatchObject([{ from: 1_491, to: 2_490 }]);
	});

	it("keeps no gap with times from before the clock was set back", () => {
		const stream = buffer();
		stream.append(frame(0, 2, 3_600_000), true);
		stream.append(frame(10, 2, 3_600_500), false);
		expect(stream.gaps).toHaveLength(1);
		stream.append(frame(12, 2, 1_000), false);
		expect(stream.gaps).toEqual([]);
	});

	it("records a jump in the sequence as a gap with a reason", () => {
		const stream = buffer();
		stream.append(frame(0, 2), true);
		stream.append(frame(10, 2), false);
		stream.append({ ...frame(12, 2, 400), gap: { reason: "device slept" } }, false);
		expect(stream.gaps).toEqual([
			{ from: 1, to: 10, reason: "samples lost in transit" },
			{ from: 11, to: 400, reason: "device slept" },
		]);
	});

	it("is replaced by a seed that starts earlier, even if the seed spans several frames", () => {
		const stream = buffer();
		stream.append(frame(80, 20), true);
		stream.append(frame(0, 50), true);
		stream.append(frame(50, 50), true);
		stream.append(frame(100, 5), false);
		expect(values(stream)).toEqual(Array.from({ length: 105 }, (_, i) => i));
		expect(stream.epoch).toBe(1);
		expect(stream.gaps).toEqual([]);
	});

	it("discards its gaps when a seed replaces it", () => {
		const stream = buffer();
		stream.append(frame(50, 2), true);
		stream.append(frame(60, 2), false);
		expect(stream.gaps).toHaveLength(1);
		stream.append(frame(0, 62), true);
		expect(stream.gaps).toEqual([]);
		stream.append(frame(70, 1), false);
		expect(stream.gaps).toEqual([{ from: 61, to: 70, reason: "samples lost in transit" }]);
	});

	it("continues after the server restarts the sequence", () => {
		const stream = buffer();
		stream.append(frame(1000, 10), true);
		stream.append(frame(0, 5, 5000), false);
		stream.append(frame(5, 5, 5005), false);
		expect(stream.length).toBe(20);
		expect(stream.lastTime).toBe(5009);
		expect(stream.gaps).toEqual([{ from: 1009, to: 5000, reason: "server restarted" }]);
	});

	it("keeps all beats that are renumbered after a change of sharing", () => {
		const stream = buffer("rr");
		stream.append(frame(0, 2, 1000), false);
		stream.append(frame(0, 3, 1800), false);
		expect([stream.length, stream.gaps]).toEqual([5, []]);
	});

	it("joins seed and live frames without gap or overlap, however they are split", async () => {
		await fc.assert(
			fc.property(
				fc.array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 30 }),
				fc.nat(8),
				(cuts, back) => {
					const stream = buffer();
					let seq = 0;
					for (const [index, count] of cuts.entries()) {
						const from = Math.max(0, seq - back);
						stream.append(frame(from, seq - from + count), index === 0);
						seq += count;
					}
					expect(values(stream)).toEqual(Array.from({ length: seq }, (_, i) => i));
					expect(stream.gaps).toEqual([]);
				},
			),
		);
	});

	it("returns the value and time at a given time, and none before the first sample", () => {
		const stream = buffer();
		stream.append({ seq: 0, t0: 100, dt: [0, 10, 20], v: [1, 2, 3] }, true);
		expect([99, 100, 115, 500].map((t) => stream.valueAt(t))).toEqual([Number.NaN, 1, 2, 3]);
		expect(stream.timeAt(115)).toBe(110);
		expect(stream.timeAt(99)).toBeNaN();
	});

	it("keeps the newest 64 structured values", () => {
		const stream = buffer("rich_presence");
		for (let i = 0; i < 70; i++) stream.append({ seq: i, t0: i, dt: [0], v: [{ title: `${i}` }] }, false);
		expect(stream.length).toBe(64);
		expect(stream.structured[0]).toEqual({ t: 6, value: { title: "6" } });
		expect(stream.timeAt(30)).toBe(30);
	});

	it("keeps 64 gaps at most", () => {
		const stream = buffer();
		for (let i = 0; i < 80; i++) stream.append(frame(i * 10, 1), false);
		expect(stream.gaps).toHaveLength(64);
		expect(stream.gaps.at(-1)?.to).toBe(790);
	});

	it("calls back after changes only", () => {
		const stream = buffer();
		let calls = 0;
		const stop = stream.onChange(() => calls++);
		stream.append(frame(0, 2), false);
		stream.append(frame(0, 2), false);
		stop();
		stream.append(frame(2, 2), false);
		expect(calls).toBe(1);
		expect(stream.version).toBe(2);
	});

	describe("when switching to a downsampled stream", () => {
		/** Creates a frame of a downsampled stream with its own sequence. */
		function columns(numbering: number, seq: number, times: number[], columnMs = 32) {
			return { seq, t0: 0, dt: times, v: times, numbering, columnMs };
		}

		it("continues after the last time without gaps or duplicates", () => {
			const stream = buffer();
			stream.append(frame(0, 100), false);
			stream.append(columns(7, 40, [95, 101, 130]), true);
			stream.append(columns(7, 43, [150]), false);
			stream.append({ ...frame(151, 3), numbering: 0 }, true);
			expect(values(stream).slice(98)).toEqual([98, 99, 101, 130, 150, 151, 152, 153]);
			expect(stream.gaps).toEqual([]);
			expect([stream.columnMs, stream.columnMsSince(100), stream.columnMsSince(152)]).toEqual([0, 32, 0]);
		});

		it("drops a frame that has no later samples", () => {
			const stream = buffer();
			stream.append(frame(0, 100), false);
			stream.append(columns(7, 0, [50, 99]), false);
			stream.append(columns(7, 2, [98, 120]), false);
			expect(values(stream).slice(99)).toEqual([99, 120]);
		});

		it("records a gap between the streams", () => {
			const stream = buffer();
			stream.append(frame(0, 100), false);
			stream.append(columns(7, 40, [900, 932]), true);
			expect(stream.gaps).toEqual([{ from: 99, to: 900, reason: "samples lost in transit" }]);
		});

		it("is replaced by a seed that is finer or starts earlier", () => {
			const stream = buffer();
			stream.append(columns(7, 0, [0, 128, 256, 384], 128), true);
			stream.append(columns(8, 50, [200, 232, 264], 32), true);
			expect(values(stream)).toEqual([200, 232, 264]);
			stream.append(columns(9, 0, [0, 128, 256, 384], 128), true);
			expect(values(stream)).toEqual([0, 128, 256, 384]);
		});

		it("is not replaced by a coarser seed of the same range", () => {
			const stream = buffer();
			stream.append(columns(7, 0, [0, 32, 64, 96], 32), true);
			stream.append(columns(8, 0, [64, 192], 128), true);
			expect(values(stream)).toEqual([0, 32, 64, 96, 192]);
		});
	});
});
