import { type SeededRng, withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { measuredRateHz } from "./measured-rate.ts";
import { proposeSampling } from "./propose-sampling.ts";

const START_MS = Date.UTC(2025, 0);

function timesOf(count: number, intervalMs: (index: number) => number): Float64Array {
	let time = START_MS;
	return Float64Array.from({ length: count }, (_, index) => (time += intervalMs(index)));
}

/** Returns the times of 600 packets that are stamped on arrival, with a pause of an hour in the middle. */
function arrivals(
	rng: SeededRng,
	rateHz: number,
	size: number,
	jitterMs: number,
	loss: number,
): Float64Array {
	const times: number[] = [];
	for (let packet = 0; packet < 600; packet++) {
		if (rng.chance(loss)) continue;
		const stallMs = packet % 97 === 50 ? 5 * jitterMs : 0;
		const pauseMs = packet < 300 ? 0 : 3_600_000;
		const arrivalMs = START_MS + (1_000 * packet * size) / rateHz + rng.next() * jitterMs + stallMs + pauseMs;
		for (let at = 0; at < size; at++)
			times.push(Math.max(Math.round(arrivalMs), (times.at(-1) ?? 0) + 0.001));
	}
	return Float64Array.from(times);
}

it.each([1, 25, 52.5, 256, 360, 1_000])("finds %d Hz in timestamps of whole milliseconds", (rateHz) => {
	const times = timesOf(4_000, () => 1_000 / rateHz).map(Math.round);
	expect(proposeSampling(times)).toEqual({
		rateHz: expect.closeTo(rateHz, 2),
		maxGapS: rateHz === 1 ? 5 : 2,
	});
});

it("finds a rate whose samples are closer than those of a packet", () => {
	expect(proposeSampling(timesOf(4_000, () => 0.125))).toEqual({ rateHz: 8_000, maxGapS: 2 });
});

it.each([
	{ rateHz: 256, size: 12, jitterMs: 30, loss: 0, maxGapS: 2 },
	{ rateHz: 256, size: 12, jitterMs: 15, loss: 0.03, maxGapS: 2 },
	{ rateHz: 130, size: 73, jitterMs: 100, loss: 0.01, maxGapS: 2 },
	{ rateHz: 50, size: 1, jitterMs: 10, loss: 0, maxGapS: 2 },
	{ rateHz: 250, size: 1, jitterMs: 0, loss: 0.05, maxGapS: 2 },
	{ rateHz: 10, size: 50, jitterMs: 300, loss: 0, maxGapS: 30 },
])("finds the device's rate behind late and lost packets: %o", ({ jitterMs, loss, maxGapS, rateHz, size }) =>
	withSeed((rng) => {
		const proposal = proposeSampling(arrivals(rng, rateHz, size, jitterMs, loss));
		expect(Math.abs(proposal.rateHz! / rateHz - 1)).toBeLessThan(0.01);
		expect(proposal.maxGapS).toBe(maxGapS);
	}),
);

it("finds the rate of packets whose evenly spaced samples overlap", () =>
	withSeed((rng) => {
		const delaysMs = Array.from({ length: 400 }, () => 25 * rng.next());
		const timeOf = (index: number) =>
			Math.round(START_MS + index / 0.256 + delaysMs[Math.floor(index / 12)]!);
		const times = Float64Array.from({ length: 4_800 }, (_, index) => timeOf(index)).sort();
		expect(proposeSampling(times)).toEqual({ rateHz: expect.closeTo(256, -0.5), maxGapS: 2 });
	}));

it("proposes no rate for random events, or for heartbeats whose rate drifts", () =>
	withSeed((rng) => {
		const events = timesOf(2_000, () => -200 * Math.log(1 - rng.next()));
		const beats = timesOf(2_000, (at) => 800 + 80 * Math.sin(at / 300) + rng.normal(0, 30));
		expect(proposeSampling(events).rateHz).toBeNull();
		expect(proposeSampling(beats, 1.25).rateHz).toBeNull();
	}));

it.each([2, 6, 9])("proposes no rate for a meter that pulses each second for %d of 10 minutes", (minutes) => {
	const fast = 60 * minutes;
	const times = timesOf(3_000, (at) => (at % (fast + 2 * (10 - minutes) + 2) < fast ? 1_000 : 30_000));
	expect(proposeSampling(times, 1)).toEqual({ rateHz: null, maxGapS: 60 });
});

it("does not bridge the outage of a device that reports every ten minutes", () => {
	const times = timesOf(500, (at) => (at === 200 ? 3 * 86_400_000 : 600_000));
	expect(proposeSampling(times)).toEqual({ rateHz: null, maxGapS: 1_800 });
});

it("keeps a set point known that changes twice a day, except at weekends", () => {
	const hours = [8, 16, 8, 16, 8, 16, 8, 16, 8, 64];
	expect(proposeSampling(timesOf(40, (at) => hours[at % 10]! * 3_600_000)).maxGapS).toBe(7 * 86_400);
});

it("uses the declared rate, or else a default gap, until there are enough samples", () => {
	for (const times of [new Float64Array(0), timesOf(1, () => 0)]) {
		expect(proposeSampling(times)).toEqual({ rateHz: null, maxGapS: 7_200 });
		expect(proposeSampling(times, 130)).toEqual({ rateHz: 130, maxGapS: 2 });
	}
	expect(
		proposeSampling(
			timesOf(500, () => 10),
			130,
		).rateHz,
	).toBe(100);
});

it("does not count a slower phase of a heart as lost beats", () => {
	const times = timesOf(740, (beat) => (beat > 210 && beat < 590 ? 940 + 110 * Math.sin(0.6 * beat) : 857));
	expect(proposeSampling(times).rateHz).toBeNull();
	expect(measuredRateHz(times)).toBeCloseTo((1_000 * 739) / (times.at(-1)! - times[0]!), 2);
});

it.each([100, 1_100])("follows a device that has slowed down from %d ms after three intervals", (ms) => {
	const proposal = (slow: number) =>
		proposeSampling(timesOf(8_000 + slow, (at) => (at < 8_000 ? ms : 12_000)));
	expect(proposal(2)).toEqual(proposal(0));
	expect(proposal(3)).toEqual({ maxGapS: 30, rateHz: null });
});
