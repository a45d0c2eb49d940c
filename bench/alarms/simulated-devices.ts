import type { Report } from "../../apps/server/src/domain/thresholds/testing/device-months.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, roundTo } from "../../packages/protocol/src/index.ts";

const MONTH_MS = 30 * DAY_MS;

/** Returns a number from 0 to 1. */
type Random = () => number;

interface Schedule {
	readonly intervalMs: number;
	/** Width of the range of intervals, as a fraction of the interval. */
	readonly jitter?: number;
	/** Share of the messages that are lost. */
	readonly loss?: number;
	readonly days?: number;
}

function periodic(random: Random, schedule: Schedule, valueAt: (at: number) => unknown): Report[] {
	const { days = 30, intervalMs, jitter = 0, loss = 0 } = schedule;
	const reports: Report[] = [];
	for (let at = 0; at < days * DAY_MS; at += intervalMs * (1 + jitter * (random() - 0.5)))
		if (random() >= loss) reports.push({ at: Math.round(at), value: valueAt(at) });
	return reports;
}

interface Activity {
	readonly lengthMs: number;
	readonly intervalMs: number;
	pauseMs(): number;
}

/** Returns periods of activity, each of which ends with a zero. */
function intermittent(
	random: Random,
	{ intervalMs, lengthMs, pauseMs }: Activity,
	value: () => number,
): Report[] {
	const reports: Report[] = [];
	for (let at = 0; at < MONTH_MS; at += pauseMs()) {
		for (const end = at + lengthMs; at < end; at += intervalMs * (1 + 0.05 * random()))
			reports.push({ at: Math.round(at), value: value() });
		reports.push({ at: Math.round(at), value: 0 });
	}
	return reports;
}

/** Keeps the readings that differ from the last report by `delta`, or follow it by `heartbeatMs`. */
function changes(
	readings: readonly Report[],
	delta: number,
	heartbeatMs = Number.POSITIVE_INFINITY,
): Report[] {
	const reports: Report[] = [];
	for (const reading of readings) {
		const last = reports.at(-1);
		const hasChanged = last === undefined || Math.abs(Number(reading.value) - Number(last.value)) >= delta;
		if (hasChanged || reading.at - last.at >= heartbeatMs) reports.push(reading);
	}
	return reports;
}

const dailyCycle = (at: number): number => Math.sin((2 * Math.PI * at) / DAY_MS);
const temperature = (random: Random) => (at: number) => roundTo(20 + 2 * dailyCycle(at) + 0.2 * random(), 1);
const isDaytime = ({ at }: Report): boolean => at % DAY_MS < 10 * HOUR_MS;

/** Healthy devices, by name. Every alarm for one of them is false. */
export const SIMULATED_DEVICES: Readonly<Record<string, (random: Random) => Report[]>> = {
	"Tasmota, every 5 minutes": (random) =>
		periodic(random, { intervalMs: 5 * MINUTE_MS, jitter: 0.01, loss: 0.002 }, temperature(random)),
	"433 MHz, every 57 s, 20 % lost": (random) =>
		periodic(random, { intervalMs: 57_000, loss: 0.2, days: 7 }, temperature(random)),
	"LoRa, hourly, 10 % lost": (random) =>
		periodic(random, { intervalMs: HOUR_MS, jitter: 0.02, loss: 0.1 }, temperature(random)),
	"Zigbee thermometer, changes and a heartbeat": (random) => {
		const readings = periodic(random, { intervalMs: 2 * MINUTE_MS }, temperature(random));
		return changes(readings, 0.5, 55 * MINUTE_MS).filter(() => random() > 0.03);
	},
	"smoke detector, daily": (random) =>
		periodic(random, { intervalMs: DAY_MS, jitter: 0.05, days: 60 }, () => false),
	"backup job, daily": (random) =>
		periodic(random, { intervalMs: DAY_MS, jitter: 0.16, days: 60 }, () => 100 + random()),
	"washing machine, changes": (random) => {
		const pauseMs = () => (2 + 3 * random()) * DAY_MS;
		return intermittent(random, { lengthMs: 90 * MINUTE_MS, intervalMs: 10_000, pauseMs }, () =>
			Math.round(50 + 2_000 * random()),
		);
	},
	"kettle, changes": (random) => {
		const pauseMs = () => (1 + 12 * random()) * HOUR_MS;
		return intermittent(random, { lengthMs: 3 * MINUTE_MS, intervalMs: 5_000, pauseMs }, () =>
			Math.round(2_000 + 50 * random()),
		);
	},
	"fridge plug, changes": (random) => {
		const pauseMs = () => (25 + 20 * random()) * MINUTE_MS;
		return intermittent(random, { lengthMs: 15 * MINUTE_MS, intervalMs: MINUTE_MS, pauseMs }, () =>
			roundTo(70 + 5 * random(), 1),
		);
	},
	"motion sensor": (random) => {
		const pauseMs = () => (random() < 0.1 ? 9 : 2 * random()) * HOUR_MS;
		const reports = intermittent(
			random,
			{ lengthMs: 10 * MINUTE_MS, intervalMs: MINUTE_MS, pauseMs },
			() => 1,
		);
		return reports.map(({ at, value }) => ({ at, value: value === 1 }));
	},
	door: (random) => {
		const pauseMs = () => (random() < 0.05 ? 48 : 6 * random()) * HOUR_MS;
		const reports = intermittent(random, { lengthMs: 1, intervalMs: 9_000, pauseMs }, () => 1);
		return reports.map(({ at, value }) => ({ at, value: value === 1 ? "open" : "closed" }));
	},
	"solar inverter, by day": (random) =>
		periodic(random, { intervalMs: 5 * MINUTE_MS, jitter: 0.02 }, () => Math.round(3_000 * random())).filter(
			isDaytime,
		),
	"job, in office hours": (random) => {
		const reports = periodic(random, { intervalMs: 10 * MINUTE_MS, jitter: 0.01 }, () => 1);
		return reports.filter(isDaytime).filter(({ at }) => Math.floor(at / DAY_MS) % 7 < 5);
	},
	"rain gauge, changes": (random) => {
		const pauseMs = () => 5 * DAY_MS * random();
		const reports = intermittent(random, { lengthMs: 2 * HOUR_MS, intervalMs: MINUTE_MS, pauseMs }, () => 1);
		return reports.filter(() => random() < 0.85).map(({ at }, tips) => ({ at, value: (tips + 1) / 5 }));
	},
	"battery level, changes": (random) =>
		periodic(
			random,
			{ intervalMs: 20 * HOUR_MS, jitter: 1, days: 60 },
			(at) => 100 - Math.floor(at / (20 * HOUR_MS)),
		),
	"phone tracker, while moving": (random) => {
		const pauseMs = () => (random() < 0.3 ? 13 * HOUR_MS : 8 * HOUR_MS * random() + MINUTE_MS);
		return intermittent(random, { lengthMs: 25 * MINUTE_MS, intervalMs: 30_000, pauseMs }, () =>
			roundTo(50 * random(), 1),
		);
	},
	"ESPHome thermometer, changes": (random) => {
		let drift = 0;
		const readings = periodic(random, { intervalMs: MINUTE_MS }, (at) => {
			const isHeating = at % DAY_MS > 7 * HOUR_MS && at % DAY_MS < 7.3 * HOUR_MS;
			drift = 0.99 * drift + 0.06 * (random() - 0.5) + (isHeating ? 0.25 : 0);
			return 20 + dailyCycle(at) + drift;
		});
		return changes(readings, 0.2);
	},
	"light sensor, changes": (random) => {
		const lux = (at: number) => Math.max(0, Math.round(800 * dailyCycle(at) * (0.8 + 0.2 * random())));
		return changes(periodic(random, { intervalMs: MINUTE_MS, days: 14 }, lux), 5);
	},
};
