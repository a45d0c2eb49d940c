import * as fc from "fast-check";
import { beforeEach, describe, expect, it } from "vitest";
import { MAX_INTERVAL_MS, MIN_INTERVAL_MS, PACE_STEP_MS, ViewerPace } from "./viewer-pace.ts";

/** Simulates a viewer's connection. Frames are sent at the pace's interval and acknowledged every 250 ms. */
class Line {
	readonly pace = new ViewerPace();
	at = 1_000;
	acknowledges = true;
	#delayMs = 20;
	#seq = 0;
	#nextFrame = 0;
	readonly #arriving: { seq: number; at: number }[] = [];

	/** Advances time by `ms`. Frames take `delayMs` from now on. */
	pass(ms: number, delayMs = this.#delayMs): void {
		this.#delayMs = delayMs;
		for (const end = this.at + ms; this.at < end; this.at += 5) {
			if (this.at >= this.#nextFrame) {
				this.pace.sent(++this.#seq, this.at);
				this.#arriving.push({ seq: this.#seq, at: this.at + this.#delayMs });
				this.#nextFrame = this.at + this.pace.intervalMs;
			}
			if (this.at % 250 === 0) this.#acknowledge();
			if (this.at % PACE_STEP_MS === 0) this.pace.step(this.at);
		}
	}

	#acknowledge(): void {
		if (!this.acknowledges) return;
		const arrived = this.#arriving.filter(({ at }) => at <= this.at);
		const last = arrived.at(-1);
		if (last === undefined) return;
		this.#arriving.splice(0, arrived.length);
		this.pace.acked(last.seq, this.#seq, this.at, this.at - last.at);
	}
}

describe("ViewerPace", () => {
	let line: Line;

	beforeEach(() => {
		line = new Line();
	});

	it("ignores acknowledgements of unsent frames, and duplicates", () => {
		const pace = new ViewerPace();
		expect(pace.acked(7, 0, 0, 0)).toBeNull();
		pace.sent(1, 0);
		pace.acked(1, 1, 10, 0);
		pace.sent(2, 100);
		const acks = [pace.acked(2, 2, 130, 10), pace.acked(2, 2, 140, 10), pace.acked(1, 2, 150, 0)];
		expect(acks).toEqual([20, null, null]);
	});

	it("never slows a viewer that has never acknowledged, or treats it as silent", () => {
		line.acknowledges = false;
		line.pass(60_000, 5_000);
		expect([line.pace.intervalMs, line.pace.isSilent(line.at)]).toEqual([MIN_INTERVAL_MS, false]);
	});

	it("does not slow down for a high but constant latency", () => {
		line.pass(60_000, 400);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
	});

	it("ignores a single late acknowledgement", () => {
		line.pass(5_000);
		line.pass(250, 120);
		line.pass(250, 20);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
	});

	it("treats 55 ms above the baseline as queueing, but not 45 ms", () => {
		line.pass(5_000, 20);
		line.pass(5_000, 65);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
		line.pass(5_000, 75);
		expect(line.pace.intervalMs).toBeGreaterThan(MIN_INTERVAL_MS);
	});

	it("slows down while queueing persists, up to the longest interval", () => {
		line.pass(5_000);
		line.pass(1_000, 300);
		const soon = line.pace.intervalMs;
		expect(soon).toBeGreaterThan(MIN_INTERVAL_MS * 1.3);
		line.pass(8_000);
		expect(line.pace.intervalMs).toBe(MAX_INTERVAL_MS);
	});

	it("returns to the full rate 5 s after queueing ends", () => {
		line.pass(5_000);
		line.pass(10_000, 300);
		line.pass(400, 20);
		line.pass(5_000);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
	});

	it("adopts a higher latency as the baseline after 30 s", () => {
		line.pass(5_000);
		line.pass(45_000, 200);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
	});

	it("treats a viewer as silent 3 s after its last acknowledgement, and resets on restart", () => {
		line.pass(2_000);
		line.acknowledges = false;
		line.pass(2_500);
		expect(line.pace.isSilent(line.at)).toBe(false);
		line.pass(400);
		expect(line.pace.isSilent(line.at)).toBe(true);
		line.pace.restart(line.at);
		expect(line.pace.isSilent(line.at)).toBe(false);
		line.acknowledges = true;
		line.pass(5_000);
		expect(line.pace.intervalMs).toBe(MIN_INTERVAL_MS);
	});

	it("slows down after 100 ms of queueing, then at shrinking intervals while it persists", () => {
		const pace = new ViewerPace();
		let seq = 0;
		const acknowledge = (at: number, delay: number): void => {
			pace.sent(++seq, at - delay);
			pace.acked(seq, seq, at, 0);
		};
		for (let at = 0; at < 1_000; at += 10) acknowledge(at, 10);
		const cuts: [at: number, intervalMs: number][] = [];
		for (let at = 1_000; at < 1_400; at += 10) {
			const before = pace.intervalMs;
			acknowledge(at, 100);
			if (pace.intervalMs !== before) cuts.push([at, Math.round(pace.intervalMs)]);
		}
		// The slowdowns are 100/√n ms apart, and each multiplies the interval by 1.4.
		expect(cuts).toEqual([
			[1_100, 46],
			[1_200, 65],
			[1_280, 91],
			[1_340, 127],
			[1_390, 177],
		]);
	});

	it("shortens the interval by 10 % per step from one second after queueing ends, but not while frames wait", () => {
		const pace = new ViewerPace();
		for (let seq = 1; seq <= 300; seq++) {
			pace.sent(seq, seq * 10);
			pace.acked(seq, seq, seq * 10 + (seq < 100 ? 10 : 200), 0);
		}
		pace.sent(301, 4_000);
		pace.acked(301, 301, 4_010, 0);
		const before = pace.intervalMs;
		pace.step(5_009);
		expect(pace.intervalMs).toBe(before);
		pace.step(5_010);
		expect(pace.intervalMs).toBeCloseTo(before * 0.9, 10);
		pace.sent(302, 5_100);
		pace.step(6_100);
		const waiting = pace.intervalMs;
		expect(waiting).toBeCloseTo(before * 0.81, 10);
		pace.step(6_101);
		expect(pace.intervalMs).toBe(waiting);
	});

	it("uses the minimum delay of the last 25 to 30 s as the baseline", () => {
		const pace = new ViewerPace();
		let seq = 0;
		const delays = (at: number, delay: number): void => {
			pace.sent(++seq, at - delay);
			pace.acked(seq, seq, at, 0);
		};
		delays(0, 10); // Send times are recorded only after the first acknowledgement.
		delays(1, 10);
		for (let at = 1_000; at < 30_000; at += 100) delays(at, 100);
		pace.step(30_000);
		expect(pace.intervalMs).toBe(MAX_INTERVAL_MS);
		delays(30_000, 100);
		pace.step(30_999);
		expect(pace.intervalMs).toBe(MAX_INTERVAL_MS);
		pace.step(31_000);
		expect(pace.intervalMs).toBe(MAX_INTERVAL_MS * 0.9);
	});

	it("is not silent while there is nothing to acknowledge", () => {
		const pace = new ViewerPace();
		pace.sent(1, 0);
		pace.acked(1, 1, 10, 0);
		expect(pace.isSilent(100_000)).toBe(false);
	});

	it("keeps its interval within bounds for any input (property)", async () => {
		const event = fc.record({
			what: fc.constantFrom("sent", "acked", "step", "restart"),
			wait: fc.integer({ min: 0, max: 4_000 }),
			seq: fc.integer({ min: -5, max: 1_000 }),
			held: fc.integer({ min: 0, max: 10_000 }),
		});
		await fc.assert(
			fc.property(fc.array(event, { maxLength: 200 }), (events) => {
				const pace = new ViewerPace();
				let at = 0;
				let sent = 0;
				for (const { held, seq, wait, what } of events) {
					at += wait;
					if (what === "sent") pace.sent(++sent, at);
					else if (what === "acked") pace.acked(seq, sent, at, held);
					else pace[what](at);
					expect(pace.intervalMs).toBeGreaterThanOrEqual(MIN_INTERVAL_MS);
					expect(pace.intervalMs).toBeLessThanOrEqual(MAX_INTERVAL_MS);
				}
			}),
		);
	});
});
