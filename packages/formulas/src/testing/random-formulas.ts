import type { SeededRng } from "@sensocto/testkit";
import type { TimeRange } from "../samples.ts";
import type { Row, TestInput } from "./evaluate.ts";

export const START_MS = Date.UTC(2025, 0);
export const SPAN_MS = 240_000;

const randomValue = (rng: SeededRng): number =>
	rng.chance(0.02) ? Number.NaN : Math.round(rng.normal(20, 5) * 4) / 4;

function randomHidden(rng: SeededRng): TimeRange[] {
	return Array.from({ length: rng.pick([0, 0, 1, 3]) }, () => {
		const from = START_MS + 50 * rng.int(0, SPAN_MS / 50);
		return { from, until: from + rng.pick([50, 500, 20_000]) };
	});
}

function randomRows(rng: SeededRng, intervalMs: () => number): Row[] {
	const rows: Row[] = [];
	for (let ms = rng.int(0, 5) * 1_000; ms < SPAN_MS; ms += intervalMs())
		rows.push([START_MS + ms, randomValue(rng)]);
	return rows;
}

/** Returns a waveform at 20 Hz, with jitter and with pauses that exceed its maximum gap. */
export function randomWaveform(rng: SeededRng, name: string): TestInput {
	const rows = randomRows(rng, () =>
		rng.chance(0.002) ? rng.pick([2_000, 9_000]) : rng.pick([49.7, 50, 50.3]),
	);
	return { name, maxGapS: 2, rateHz: 20, rows, hidden: randomHidden(rng) };
}

/** Returns readings at irregular times, of which many coincide with ticks, expiries and the ends of windows. */
export function randomReadings(rng: SeededRng, name: string): TestInput {
	const intervals = [0.25, 137, 500, 1_000, 1_000, 3_000, 4_000];
	const rows = randomRows(rng, () => (rng.chance(0.03) ? 40_000 : rng.pick(intervals)));
	return { name, maxGapS: rng.pick([1, 4, 30]), rows, hidden: randomHidden(rng) };
}

/** Returns the inputs `a` and `b`, of which `a` may lead. */
export const randomInputs = (rng: SeededRng, hasLead: boolean): TestInput[] => [
	hasLead ? randomWaveform(rng, "a") : randomReadings(rng, "a"),
	randomReadings(rng, "b"),
];

const WINDOWS = ["mean", "sd", "median", "lowest", "highest", "rms", "ago", "slope"];

/** Returns a valid expression in `a` and `b`, without filters. */
export function randomExpression(rng: SeededRng, depth = 3): string {
	if (depth === 0) return rng.pick(["a", "b"]);
	const inner = (): string => randomExpression(rng, rng.int(0, depth - 1));
	if (rng.chance(0.6))
		return `${rng.pick(WINDOWS)}(${inner()}, ${rng.pick(["300ms", "1s", "7s", "20s", "70s"])})`;
	if (rng.chance(0.2)) return `if(${inner()} > 20, ${inner()}, 1)`;
	return `(${inner()} ${rng.pick(["+", "-", "*", "/", "<", "or", "and"])} ${inner()})`;
}
