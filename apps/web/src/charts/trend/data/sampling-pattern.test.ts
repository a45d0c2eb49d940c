import { expect, it } from "vitest";
import { declaredPattern, observedPattern } from "./sampling-pattern.ts";

const MINUTE = 60_000;
const attribute = (attribute_type: string, attribute_id = "a") => ({ attribute_type, attribute_id });
const series = (length: number, at: (index: number) => number) =>
	Array.from({ length }, (_, index) => at(index));

function patternOf(type: string, minutes: number[], value = (index: number, _minute: number) => index % 2) {
	const times = [0];
	for (const step of minutes) times.push(times.at(-1)! + step);
	return observedPattern(attribute(type), {
		length: times.length,
		time: (index) => times[index]! * MINUTE,
		value: (index) => value(index, times[index]!),
	});
}

it("holds a set point from its first sample", () => {
	expect(declaredPattern(attribute("numeric", "heating_setpoint"))?.breakMs).toBe(Number.POSITIVE_INFINITY);
	expect(declaredPattern(attribute("temperature"))).toBeUndefined();
});

it("gives a signal without a period steps, unless it changes continuously", () => {
	const minutes = [60, 400, 10, 240, 900, 120];
	expect(patternOf("numeric", minutes)).toEqual({ isStepped: true, breakMs: 9_000 * MINUTE });
	for (const type of ["geolocation", "heartrate", "altitude"])
		expect(patternOf(type, minutes)?.isStepped).toBe(false);
});

it("distinguishes omitted values from recurring outages, and keeps a rare long silence as a gap", () => {
	const minutes = [...series(200, (index) => (index % 20 === 0 ? 120 : 10)), 840];
	expect(patternOf("temperature", minutes)).toEqual({ isStepped: true, breakMs: 240 * MINUTE });
	expect(patternOf("temperature", minutes, (_, minute) => minute)).toBeUndefined();
	const lamp = (index: number) => (index % 20 === 0 ? 0 : 80 + (index % 2));
	expect(patternOf("light", minutes, lamp)?.isStepped).toBe(true);
});

it("finds no pattern in one outage, a change of rate or too few samples", () => {
	for (const minutes of [[], [5], [1, 1, 90, 1], series(100, (index) => (index < 60 ? 1 : 2))])
		expect(patternOf("temperature", minutes)).toBeUndefined();
});
