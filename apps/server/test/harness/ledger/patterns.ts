import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { Device } from "./device.ts";
import type { Reading } from "./ledger.ts";

/** Messages of a device whose clock is right. They are sent at an interval, and none before its last reading. */
export interface Upload {
	readonly messages: readonly (readonly Reading[])[];
	readonly intervalMs?: number;
}

/** How far the server may move samples that share a timestamp, to space them. */
const SPACING_MS = 5_000;

/** The patterns of timestamps. */
export const PATTERNS = {
	"250 Hz": (device) => ({ messages: split(readingsAt(device, steps(nextMs(), 100, 4)), 25) }),

	"several kHz": (device) => {
		const times = steps(nextMs(), 240, device.rng.pick([0.5, 0.25, 0.125]));
		return { messages: split(readingsAt(device, times), 80) };
	},

	bursts: (device) => {
		const times = [nextMs()];
		while (times.length < 45) times.push(times.at(-1)! + device.rng.pick([0.125, 0.25, 0.5, 1, 7, 40]));
		return { messages: split(readingsAt(device, times), 15) };
	},

	"one timestamp for many samples": (device) => {
		const start = nextMs();
		const size = device.rng.pick([3, packetSize(device)]);
		const times = steps(start, 3, device.rng.pick([1, 100])).flatMap((time) => steps(time, size, 0));
		return { messages: split(readingsAt(device, times, SPACING_MS), size) };
	},

	"a backlog at once": (device) => ({ messages: [backlog(device, 20, MINUTE_MS, hoursAgo(device))] }),

	"a backlog of days": (device) => {
		const readings = backlog(device, 16, 10 * MINUTE_MS, device.rng.int(2, 5) * DAY_MS + hoursAgo(device));
		// A short message of this age would be a live one from a clock that is days behind.
		return { messages: split(readings, 8).filter((message) => message.length === 8), intervalMs: 100 };
	},

	// Unix seconds then advance about as fast as a counter of milliseconds would.
	"a backlog, one by one": (device) => ({
		messages: split(backlog(device, 4, 5 * MINUTE_MS, device.rng.int(1, 90) * MINUTE_MS), 1),
		intervalMs: 300,
	}),

	// Only a send time distinguishes this from the live samples of a slow clock. It is older than the other backlogs,
	// because two uploads that have the same delay by chance would overrule the send time.
	"a backlog at the pace of its samples": (device) => ({
		messages: split(backlog(device, 5, 600, 7 * HOUR_MS + hoursAgo(device)), 1),
		intervalMs: 600,
	}),

	"a backlog, newest first": (device) => ({
		messages: split(backlog(device, 20, MINUTE_MS, MINUTE_MS), 5).reverse(),
		intervalMs: 100,
	}),

	"live values and a backlog": (device) => {
		const old = split(backlog(device, 15, MINUTE_MS, hoursAgo(device)), 5);
		const start = nextMs();
		return {
			messages: old.flatMap((message, index) => [readingsAt(device, [start + 200 * index]), message]),
		};
	},

	"messages out of order": (device) => ({
		messages: device.rng.shuffle(split(backlog(device, 30, 1_000, device.rng.int(0, 2) * MINUTE_MS), 6)),
	}),

	"overlapping windows": (device) => {
		const readings = backlog(device, 16, MINUTE_MS, device.rng.pick([0, hoursAgo(device)]));
		const windows = [0, 4, 8].map((first) => readings.slice(first, first + 8));
		// A message that only repeats the newest sample is a new sample from a coarse clock.
		return { messages: windows.filter(({ length }) => length > 1) };
	},

	"repeated points": (device) => {
		const readings = backlog(device, 3, 10 * MINUTE_MS, device.rng.pick([0, hoursAgo(device)]));
		return { messages: readings.flatMap((reading) => [[reading], [reading], [reading]]) };
	},

	"points of earlier steps": ({ ledger }) => {
		const unchanged = ledger.samples.filter(
			({ edits, isHidden, reading, signal, time }) =>
				signal === "level" && edits === 0 && !isHidden && time === reading.time,
		);
		// Whether a fraction is stored depends on a point's neighbours, so a repetition among others may get another time.
		const isExact = ({ slackMs, time }: Reading) => slackMs === undefined && Number.isInteger(time);
		const exact = unchanged.map(({ reading }) => reading).filter(isExact);
		return { messages: [exact.slice(0, 10), exact.slice(-1)] };
	},

	"the times of edited samples": (device) => {
		const { ledger } = device;
		const levels = ledger.within({ from: Date.now() - 20 * HOUR_MS, to: Date.now() }, "level");
		const byTime = Map.groupBy(levels, ({ time }) => Math.floor(time));
		const times = [...byTime].filter(([, samples]) =>
			samples.every(({ edits, isHidden }) => edits > 0 && !isHidden),
		);
		const chosen = times.slice(0, 8).map(([time]) => time);
		const newest = Math.floor(Math.max(...levels.map(({ reading }) => reading.time)));
		// The server spaces a sample that has the timestamp of the last late sample, or of the newest one, and those just after it.
		const readingAt = (time: number): Reading => {
			const mayBeSpaced = time < Math.min(...chosen) + 2 * SPACING_MS || time >= newest;
			return { ...level(device, time), ...(mayBeSpaced && { slackMs: SPACING_MS }) };
		};
		return { messages: [chosen.sort((a, b) => a - b).map(readingAt)] };
	},

	"points that are corrected, retried and taken back": (device) => {
		const { ledger, rng, startMs } = device;
		const totals = ledger.within({ from: 0, to: startMs - HOUR_MS }, "total");
		const hidden = new Set(totals.filter(({ isHidden }) => isHidden).map(({ time }) => time));
		const known = rng.shuffle(totals.map(({ time }) => time)).slice(0, 4);
		const times = new Set([...steps(startMs - rng.int(6, 9) * HOUR_MS, 3, 2 * HOUR_MS), ...known]);
		// A single line replaces the newest sample too, whichever way in has created the sensor.
		const newest = Math.max(...times, ...totals.map(({ time }) => time));
		const chosen = rng.chance(0.3) ? [newest] : [...times];
		const write = (): Reading[] =>
			chosen
				.filter((time) => !hidden.has(time))
				.map((time) => ({ signal: "total", time, value: device.nextValue() }));
		const first = write();
		const messages = [first, first, write(), first.map((reading) => ({ ...reading }))];
		return { messages: messages.slice(0, rng.int(1, messages.length)) };
	},
} satisfies Record<string, (device: Device) => Upload>;

/** A minute of heart rates that ends now. The values are exact in 32 bits. */
export function heartRates({ rng }: Device): Upload {
	const values = rng.shuffle(steps(50, 200, 0.25));
	const times = steps(nextMs() - MINUTE_MS, 61, 1_000);
	return { messages: [times.map((time, index) => ({ signal: "heartrate", time, value: values[index]! }))] };
}

/** The patterns that only certain seeds send. */
export const FIXED_PATTERNS = {
	"a large batch": largeBatch,

	"a fraction, and then its whole millisecond": (device) => {
		const time = nextMs();
		return { messages: [[level(device, time + 0.5)], [level(device, time)]] };
	},

	"two samples of one millisecond, a second apart": (device) => {
		const time = nextMs();
		return { messages: [[level(device, time)], [level(device, time + 0.5)]], intervalMs: 1_000 };
	},

	"overlapping packets, a second apart": (device) => {
		const times = steps(nextMs(), 3, 1).flatMap((time) => steps(time, packetSize(device), 0));
		return { messages: split(readingsAt(device, times, SPACING_MS), packetSize(device)), intervalMs: 1_000 };
	},
} satisfies Record<string, (device: Device) => Upload>;

/** After a first packet, the server measures the signal's rate. At 3 Hz, it would spread 60 samples over 20 s. */
function packetSize({ ledger }: Device): number {
	return ledger.samples.some(({ reading }) => reading.slackMs === SPACING_MS) ? 3 : 60;
}

/** More samples than the server stores in one step. The clock counts seconds, and `level` is read three times in each. */
function largeBatch(device: Device): Upload {
	const start = device.startMs - 14 * HOUR_MS - 30_000;
	const wave = steps(start, 13_000, 4).map(
		(time): Reading => ({ signal: "emg", time, value: device.nextValue() }),
	);
	const times = steps(start, 52, 1_000).flatMap((time) => [time, time, time]);
	const readings = [...wave, ...readingsAt(device, times, SPACING_MS)];
	return { messages: [readings.sort((a, b) => a.time - b.time)] };
}

function nextMs(): number {
	return Date.now() + 1;
}

function hoursAgo({ rng }: Device): number {
	return rng.int(1, 6) * HOUR_MS;
}

function steps(first: number, count: number, step: number): number[] {
	return Array.from({ length: count }, (_, index) => first + index * step);
}

function split(readings: readonly Reading[], size: number): Reading[][] {
	return steps(0, Math.ceil(readings.length / size), size).map((first) =>
		readings.slice(first, first + size),
	);
}

function backlog(device: Device, count: number, stepMs: number, agoMs: number): Reading[] {
	return readingsAt(device, steps(device.startMs - agoMs - count * stepMs, count, stepMs));
}

/** Leaves out the times near earlier samples, because a device does not measure twice at one time. */
function readingsAt(device: Device, times: readonly number[], slackMs?: number): Reading[] {
	const margin = slackMs ?? 1;
	const taken = device.ledger.within({ from: times[0]! - margin, to: times.at(-1)! + margin }, "level");
	const isFree = (time: number): boolean =>
		taken.every((sample) => sample.time < time - 1 || sample.time > time + margin);
	// The server may keep a sample 1 ms from one that was sent with its timestamp, even if a shift has moved that one.
	const levels = device.ledger.samples.filter(({ signal }) => signal === "level");
	const sent = new Set(levels.map(({ reading }) => reading.time));
	return times.filter(isFree).map((time) => {
		const slack = slackMs ?? (sent.has(time) ? 2 : undefined);
		return { ...level(device, time), ...(slack && { slackMs: slack }) };
	});
}

function level(device: Device, time: number): Reading {
	return { signal: "level", time, value: device.nextValue() };
}
