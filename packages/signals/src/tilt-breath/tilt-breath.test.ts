import { SeededRng } from "@sensocto/testkit";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { TimedBreaths } from "../breath-rhythm/timed-breaths.ts";
import { lyingPerson, type Moment } from "./testing/lying-person.ts";
import { TiltBreath, type TiltBreathReading } from "./tilt-breath.ts";
import { upFromAngles, type Vector } from "./vector.ts";

const PEOPLE = 12;
/** Time allowed for learning the breathing amplitude and polarity. */
const SETTLED_MS = 60_000;

const rounded = (value: number, step: number): number => Math.round(value / step) * step;

/** The ways in which phones report the up vector. */
const PHONES: Readonly<Record<string, (moment: Moment) => Vector>> = {
	"full precision": ({ force }) => force,
	"angles in steps of 0.1°, force in steps of 0.1 m/s²": ({ beta, force, gamma }) => {
		const weight = Math.hypot(...force.map((value) => rounded(value, 0.1)));
		const [x, y, z] = upFromAngles(rounded(beta, 0.1), rounded(gamma, 0.1));
		return [x * weight, y * weight, z * weight];
	},
};

function correlation(pairs: readonly (readonly [number, number])[]): number {
	const mean = (side: 0 | 1): number => pairs.reduce((sum, pair) => sum + pair[side], 0) / pairs.length;
	const [a, b] = [mean(0), mean(1)];
	const sum = (term: (x: number, y: number) => number): number =>
		pairs.reduce((total, [x, y]) => total + term(x - a, y - b), 0);
	return sum((x, y) => x * y) / Math.sqrt(sum((x) => x * x) * sum((_, y) => y * y));
}

const percent = (reading: TiltBreathReading): number =>
	reading.state === "breathing" ? reading.percent : Number.NaN;

/** Feeds samples at 60 Hz for `seconds` and returns the readings. */
function feed(breath: TiltBreath, fromMs: number, seconds: number, up: (seconds: number) => Vector) {
	const readings: TiltBreathReading[] = [];
	for (let i = 0; i < seconds * 60; i++) {
		const reading = breath.push(fromMs + (i * 1000) / 60, up(i / 60));
		if (reading !== undefined) readings.push(reading);
	}
	return readings;
}

/** A belly that tilts the phone by one degree, 15 times per minute. */
const breathing = (s: number): Vector => upFromAngles(Math.sin((2 * Math.PI * s) / 4), 0);

describe("TiltBreath", () => {
	it.each(Object.keys(PHONES))("tracks the breathing of people lying down, with %s", (phone) => {
		for (let person = 0; person < PEOPLE; person++) {
			const chance = new SeededRng(person);
			const perMinute = 8 + 12 * chance.next();
			const breath = new TiltBreath();
			const rate = new TimedBreaths();
			const pairs: [number, number][] = [];
			const rates: number[] = [];
			let readings = 0;
			for (const moment of lyingPerson(chance, perMinute, 3)) {
				const reading = breath.push(moment.timeMs, PHONES[phone]!(moment));
				if (reading === undefined) continue;
				rate.push(moment.timeMs, percent(reading));
				if (moment.timeMs < SETTLED_MS) continue;
				readings++;
				if (rate.rate !== undefined) rates.push(rate.rate);
				if (reading.state === "breathing") pairs.push([moment.breath, reading.percent]);
			}
			const who = `person ${person} at ${perMinute.toFixed(1)}/min`;
			// A positive correlation means that inhalation is up.
			expect(correlation(pairs), who).toBeGreaterThan(0.6);
			expect(pairs.length / readings, who).toBeGreaterThan(0.9);
			expect(Math.abs(rates.toSorted((a, b) => a - b)[rates.length >> 1]! - perMinute), who).toBeLessThan(2);
		}
	});

	it("returns ten readings per second at any sampling rate, also after a pause", () => {
		for (const rateHz of [10, 60, 100]) {
			const breath = new TiltBreath();
			const count = (fromMs: number): number => {
				let readings = 0;
				for (let i = 0; i < 10 * rateHz; i++)
					if (breath.push(fromMs + (i * 1000) / rateHz, breathing(i / rateHz))) readings++;
				return readings;
			};
			expect(Math.abs(count(0) - 100)).toBeLessThanOrEqual(1);
			expect(Math.abs(count(60_000) - 100)).toBeLessThanOrEqual(1);
		}
	});

	it("detects no breathing for a phone on a table", () => {
		const chance = new SeededRng(1);
		const noisy = (): Vector => [
			0.03 * chance.normal(),
			0.03 * chance.normal(),
			9.81 + 0.03 * chance.normal(),
		];
		const readings = feed(new TiltBreath(), 0, 60, noisy);
		expect(new Set(readings.map(({ state }) => state))).toEqual(new Set(["still"]));
	});

	it("reports movement and resumes a second later", () => {
		const breath = new TiltBreath();
		feed(breath, 0, 30, breathing);
		const turned = (s: number): Vector => upFromAngles(40 + Math.sin((2 * Math.PI * s) / 4), 20);
		const states = feed(breath, 30_000, 10, turned).map(({ state }) => state);
		expect(states.slice(0, 10)).toContain("moving");
		expect(new Set(states.slice(15))).toEqual(new Set(["breathing"]));
	});

	it("keeps the wave continuous while estimating the polarity", () => {
		for (const began of [0, 0.2, 0.4, 0.6, 0.8]) {
			// Inhalation takes a third of each 4 s breath.
			const lying = (s: number): Vector => {
				const phase = (s / 4 + began) % 1;
				const swing = Math.cos(Math.PI * (phase < 1 / 3 ? 3 * phase : 1 + (phase - 1 / 3) * 1.5));
				return upFromAngles(10 - swing, 0);
			};
			const percents = feed(new TiltBreath(), 0, 60, lying).flatMap((reading) =>
				reading.state === "breathing" ? percent(reading) : [],
			);
			const steps = percents.slice(1).map((value, i) => Math.abs(value - percents[i]!));
			expect(percents.length).toBeGreaterThan(500);
			expect(Math.max(...steps), `begun at ${began}`).toBeLessThan(12);
		}
	});

	it("inverts the wave permanently on request", () => {
		const [own, turned] = [new TiltBreath(), new TiltBreath()];
		feed(own, 0, 30, breathing);
		feed(turned, 0, 30, breathing);
		turned.turn();
		const before = feed(own, 30_000, 20, breathing).map(percent);
		const after = feed(turned, 30_000, 20, breathing).map(percent);
		after.forEach((value, i) => {
			expect(value + before[i]!).toBeCloseTo(100, 6);
		});
	});

	it("returns a percentage from 0 to 100 for any input", async () => {
		const number = fc.double({ min: -1e6, max: 1e6 });
		const samples = fc.array(fc.tuple(fc.nat(500), fc.tuple(number, number, number)), { maxLength: 300 });
		await fc.assert(
			fc.property(samples, (steps) => {
				const breath = new TiltBreath();
				let time = 0;
				for (const [wait, up] of steps) {
					time += wait;
					const reading = breath.push(time, up);
					if (reading?.state !== "breathing") continue;
					expect(reading.percent).toBeGreaterThanOrEqual(0);
					expect(reading.percent).toBeLessThanOrEqual(100);
				}
			}),
			{ numRuns: 300 },
		);
	});
});
