import { DAY_MS, HOUR_MS, MINUTE_MS, roundTo } from "@sensocto/protocol";
import type { SeededRng } from "@sensocto/testkit";

const DAYS = 30;
const MONTH_MS = DAYS * DAY_MS;

/** A device's message, with its time in ms from the start of the month. */
export interface Report {
	readonly at: number;
	readonly value: unknown;
}

/** Returns a number between -1 and 1. */
function noise(rng: SeededRng): number {
	return rng.int(-1_000, 1_000) / 1_000;
}

/** A door that is tried out at a steady pace, and then used by day, except for some weekends and a trip of five days. */
export function* door(rng: SeededRng): Generator<Report> {
	for (let k = 0; k < 12; k++) yield { at: k * 1_000, value: k % 2 === 0 ? "open" : "closed" };
	const tripDay = rng.int(1, 22);
	for (let day = 0; day < DAYS; day++) {
		const isOnTrip = day >= tripDay && day < tripDay + 5;
		const isNearTrip = Math.abs(day - tripDay - 2) <= 4;
		if (isOnTrip || (day % 7 >= 5 && !isNearTrip && rng.chance(0.5))) continue;
		const minutes = new Set(Array.from({ length: rng.int(2, 30) }, () => rng.int(7 * 60, 22 * 60)));
		for (const minute of [...minutes].sort((a, b) => a - b)) {
			const at = day * DAY_MS + minute * MINUTE_MS;
			yield { at, value: "open" };
			yield { at: at + rng.int(2_000, 30_000), value: "closed" };
		}
	}
}

/** A room's temperature, measured every 10 s: a daily cycle and a drift, which is calmer at night. */
function* roomTemperature(rng: SeededRng): Generator<{ at: number; value: number }> {
	const phaseMs = rng.int(0, DAY_MS);
	let drift = 0;
	for (let at = 0; at < MONTH_MS; at += 10_000) {
		const cycle = Math.sin((2 * Math.PI * (at + phaseMs)) / DAY_MS);
		drift = 0.999 * drift + (cycle > 0 ? 0.06 : 0.015) * noise(rng);
		yield { at, value: roundTo(20 + 2 * cycle + drift, 1) };
	}
}

/** A thermometer that reports only when its value has changed by 0.3 degrees. */
export function* thermometer(rng: SeededRng): Generator<Report> {
	let reported = Number.NEGATIVE_INFINITY;
	for (const report of roomTemperature(rng)) {
		if (Math.abs(report.value - reported) < 0.25) continue;
		reported = report.value;
		yield report;
	}
}

/** A sensor that reports changes of 0.5 degrees, and repeats its value after 55 minutes or for another of its signals. */
export function* heartbeatSensor(rng: SeededRng): Generator<Report> {
	let last = { at: 0, value: Number.NEGATIVE_INFINITY };
	for (const { at, value } of roomTemperature(rng)) {
		const hasChanged = Math.abs(value - last.value) > 0.45;
		const isRepeated = at - last.at >= HOUR_MS - 5 * MINUTE_MS || rng.chance(0.004);
		if (!hasChanged && !isRepeated) continue;
		last = { at, value: hasChanged ? value : last.value };
		yield last;
	}
}

/** A board whose interval of 5 minutes varies by half, and which loses 5 % of its messages, but never two in a row. */
export function* jitteryBoard(rng: SeededRng): Generator<Report> {
	let isLost = false;
	for (let at = 0; at < MONTH_MS; at += 5 * MINUTE_MS * (1 + noise(rng) / 2)) {
		isLost = !isLost && rng.chance(0.05);
		if (!isLost) yield { at: Math.round(at), value: -18 + noise(rng) };
	}
}
