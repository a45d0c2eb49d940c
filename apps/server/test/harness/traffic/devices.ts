import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { SeededRng } from "@sensocto/testkit";
import { NOW } from "../../../src/web/payloads/testing.ts";

/** A measurement: its true time, the device's timestamp, and its value. */
interface Reading {
	readonly time: number;
	readonly timestamp: number;
	readonly value: number;
}

/** A channel's event, or an MQTT message if it has no `event`. */
interface Content {
	readonly event?: string;
	readonly payload: unknown;
}

/** What one device sends, and what the history should then contain. */
export interface Traffic {
	readonly name: string;
	readonly messages: readonly (Content & { readonly arrival: number; readonly reconnects: boolean })[];
	/** The `[time, value]` pairs in order. */
	readonly expected: readonly (readonly [number, number])[];
	/** The number of samples, including those that `expected` leaves open. */
	readonly measured: number;
	/** How far from its time a sample may be, in ms. */
	readonly slackMs: number;
	/** If set, each group of this many expected samples must keep its spacing. */
	readonly batchSize?: number;
}

interface Clock {
	/** Returns the timestamp at a number of ms since the start. */
	readonly stamp: (elapsedMs: number, rng: SeededRng) => number;
	/** The error that the history keeps, in ms. */
	readonly keptMs?: number;
	/** The number of first messages from which no server can tell the time. */
	readonly unclear?: number;
}

const seconds = (ms: number): number => Math.floor(ms / 1_000);

const CLOCKS: Record<string, Clock> = {
	"a correct clock": { stamp: (ms) => NOW + ms },
	"a clock with whole seconds": { stamp: (ms) => seconds(NOW + ms) * 1_000 },
	"Unix seconds": { stamp: (ms) => seconds(NOW + ms) },
	"a clock that is 40 s behind": { stamp: (ms) => NOW + ms - 40_000, keptMs: -40_000 },
	"a clock that is two hours ahead": { stamp: (ms) => NOW + ms + 2 * HOUR_MS, keptMs: 2 * HOUR_MS },
	"whole seconds that are two hours ahead": {
		stamp: (ms) => seconds(NOW + ms + 2 * HOUR_MS),
		keptMs: 2 * HOUR_MS,
	},
	"a clock that is three days ahead": { stamp: (ms) => NOW + ms + 3 * DAY_MS, keptMs: 3 * DAY_MS },
	"a clock that is three days behind": { stamp: (ms) => NOW + ms - 3 * DAY_MS, keptMs: -3 * DAY_MS },
	"a clock that starts in 2000": { stamp: (ms) => Date.UTC(2000, 0) + ms },
	"an uptime": { stamp: (ms) => 4_000 + ms },
	"an uptime in seconds": { stamp: (ms) => 4 + seconds(ms) },
	"an uptime that drifts": { stamp: (ms) => Math.round(DAY_MS + ms * 1.00005) },
	"an uptime of 17 days": { stamp: (ms) => 17 * DAY_MS + ms, unclear: 4 },
	"an uptime that wraps": { stamp: (ms) => (2 ** 32 - 400 + ms) % 2 ** 32 },
	"a board that sleeps": { stamp: (_, rng) => rng.int(3_000, 3_400) },
};

const WAYS: Record<string, (readings: readonly Reading[]) => Content> = {
	"a channel": (readings) => ({
		event: "measurements_batch",
		payload: readings.map(({ timestamp, value }) => ({ attribute_id: "level", payload: value, timestamp })),
	}),
	JSON: (readings) => ({ payload: readings.map(({ timestamp, value }) => ({ timestamp, level: value })) }),
	CSV: (readings) => ({
		payload: `timestamp,level\n${readings.map(({ timestamp, value }) => `${timestamp},${value}\n`).join("")}`,
	}),
	"line protocol": (readings) => ({
		payload: readings.map(({ timestamp, value }) => `tank level=${value} ${timestamp}`).join("\n"),
	}),
};

/** A message before it is written, with the time at which it leaves the device. */
type Batch = { readonly readings: readonly Reading[]; readonly at: number; readonly reconnects?: boolean };

/** Each changes the messages of a device that sends as soon as it has a batch. */
const HABITS: Record<string, (batches: readonly Batch[]) => readonly Batch[]> = {
	"without a fault": (batches) => batches,
	"with retries": (batches) =>
		batches.flatMap((batch, k) =>
			k % 4 === 3 ? [batch, { ...batch, at: batch.at + 60, reconnects: true }] : batch,
		),
	"with a backlog after an outage": (batches) =>
		batches.map((batch, k) =>
			k < 6 || k > 11 ? batch : { ...batch, at: batches[11]!.at + k, reconnects: k === 6 },
		),
	"with messages out of order": (batches) =>
		batches.with(7, { ...batches[8]! }).with(8, { ...batches[7]!, at: batches[8]!.at + 5 }),
	"with overlapping windows": (batches) =>
		batches.map((batch, k) => ({
			...batch,
			readings: [...(batches[k - 1]?.readings ?? []), ...batch.readings],
		})),
};

/** Generates the traffic of a device with a random clock, way in, pace and habit. */
export function generateTraffic(rng: SeededRng): Traffic {
	const [clockName, { keptMs = 0, stamp, unclear = 0 }] = rng.pick(Object.entries(CLOCKS));
	const [wayName, write] = rng.pick(Object.entries(WAYS));
	const [habitName, habit] = rng.pick(Object.entries(HABITS));
	const stepMs = rng.pick([250, 1_000, 6_000, 5 * MINUTE_MS]);
	const size = clockName === "a board that sleeps" ? 1 : rng.pick([1, 1, 3, 40]);
	const isSwitch = rng.chance(0.3);
	const readings = Array.from({ length: 16 * size }, (_, k): Reading => {
		const elapsedMs = k * stepMs;
		return { time: NOW + elapsedMs, timestamp: stamp(elapsedMs, rng), value: isSwitch ? k % 2 : k };
	});
	const batches = [...Map.groupBy(readings, (_, k) => Math.floor(k / size)).values()];
	const sent = habit(batches.map((batch) => ({ readings: batch, at: batch.at(-1)!.time + rng.int(5, 40) })));
	return {
		name: `${clockName} by ${wayName} ${habitName}: ${size} ${isSwitch ? "states" : "values"} at ${stepMs} ms`,
		messages: sent.map(({ at, readings, reconnects = false }) => ({
			...write(readings),
			arrival: at,
			reconnects,
		})),
		expected: readings.slice(unclear * size).map(({ time, value }) => [time + keptMs, value]),
		measured: readings.length,
		slackMs: 1_500,
	};
}

/** Each returns how long a board needs to join the network for its k-th upload, in ms. */
const JOINS: Record<string, (k: number, rng: SeededRng) => number> = {
	"a constant delay": (_, rng) => rng.int(5, 40),
	"a delay of every second batch": (k, rng) => (k % 2) * 3_000 + rng.int(5, 40),
	"a varying delay": (_, rng) => rng.int(5, 4_000),
};

/** Generates the traffic of a board that uploads batches, and stamps them with an uptime that may drift. */
export function generateUploads(rng: SeededRng): Traffic {
	const [wayName, write] = rng.pick(Object.entries(WAYS));
	const [joinName, joinMs] = rng.pick(Object.entries(JOINS));
	const [habitName, habit] = rng.pick(Object.entries(HABITS).slice(0, 3));
	const unitMs = rng.pick([1_000, 1_000, 1]);
	const stepMs = rng.pick([2_000, 10_000, MINUTE_MS]);
	// If the delay varies by more than a step, every release overlaps two batches by chance.
	if (joinName === "a varying delay" && stepMs === 2_000) return generateUploads(rng);
	const size = rng.pick([3, 10, 30]);
	const drift = rng.pick([0, 0.002, -0.002, 0.01, -0.01]);
	const readings = Array.from({ length: 16 * size }, (_, k): Reading => {
		const time = NOW + Math.round(k * stepMs * (1 - drift));
		return { time, timestamp: (2 * HOUR_MS + k * stepMs) / unitMs, value: k };
	});
	const batches = [...Map.groupBy(readings, (_, k) => Math.floor(k / size)).values()];
	const sent = habit(
		batches.map((batch, k) => ({ readings: batch, at: batch.at(-1)!.time + joinMs(k, rng) })),
	);
	return {
		name: `an uptime in steps of ${unitMs} ms with drift ${drift} and ${joinName} by ${wayName} ${habitName}: ${size} values at ${stepMs} ms`,
		messages: sent.map(({ at, readings, reconnects = false }) => ({
			...write(readings),
			arrival: at,
			reconnects,
		})),
		// The first batches show the unit and the least delay.
		expected: readings.slice(3 * size).map(({ time, value }) => [time, value]),
		measured: readings.length,
		// A delay of up to 5 s cannot be distinguished from drift.
		slackMs: 5_100 + Math.abs(drift) * size * stepMs,
		batchSize: size,
	};
}
