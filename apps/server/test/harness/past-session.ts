import { queryDatabase } from "./query-database.ts";

/** The plan of the sessions that {@link breathingPerson} takes part in. */
export const PLAN = [
	{ name: "Baseline", duration_s: 120 },
	{ name: "Slow breathing", duration_s: 360, paced: true },
	{ name: "Rest", duration_s: 120 },
];

/** What a simulated person shares. */
export type Shared = "rr" | "heartrate" | "respiration";

/**
 * Returns a CSV file of a person who follows {@link PLAN}. They breathe at about `restingRate` per minute, and at about 6
 * with everyone else while paced. Their heart beats about 70 times a minute, and 64 times while paced.
 */
export function breathingPerson(startMs: number, restingRate: number, shared: readonly Shared[]): string {
	const lines = [`time,${shared}`];
	const add = (seconds: number, values: Partial<Record<Shared, number>>): void => {
		const cells = shared.map((name) => values[name]?.toFixed(1) ?? "");
		if (cells.join("") !== "") lines.push(`${Math.round(startMs + 1_000 * seconds)},${cells}`);
	};
	let [turns, beat, interval] = [0, -59.95, 850];
	for (let tick = -600; tick <= 6_100; tick++) {
		const seconds = tick / 10;
		const isPaced = seconds >= 120 && seconds < 480;
		// The rates wander, because the synchrony test cannot tell steady rhythms from chance.
		const pacer = seconds / 10 + 0.3 * Math.sin(seconds / 13) + 0.3 * Math.sin(seconds / 31);
		if (isPaced) turns += 0.01 + 0.03 * Math.sin(2 * Math.PI * (pacer - turns));
		else turns += (restingRate / 600) * (1 + 0.08 * Math.sin((seconds * restingRate) / 97));
		const chest = Math.sin(2 * Math.PI * turns);
		if (beat < seconds) {
			add(beat, { rr: interval, heartrate: 60_000 / interval });
			interval = Math.round(isPaced ? 940 - (170 - 5 * restingRate) * chest : 857 - 22 * chest);
			beat += interval / 1_000;
		}
		add(seconds, { respiration: 50 + 30 * chest });
	}
	return lines.join("\n");
}

/** Returns a CSV file of a person who breathes at `restingRate`, and at `rate` in the paced phase of {@link PLAN}. */
export function steadyPerson(
	startMs: number,
	{ rate, restingRate = 13, untilS = 610 }: { rate: number; restingRate?: number; untilS?: number },
	shared: "rr" | "respiration",
): string {
	const lines = [`time,${shared}`];
	for (let [ms, turns] = [-60_000, 0]; ms < 1_000 * untilS;) {
		const isPaced = ms >= 120_000 && ms < 480_000;
		const chest = Math.sin(2 * Math.PI * turns);
		const drift = 25 * Math.sin(ms / 6_000) + 15 * Math.sin(ms / 1_100);
		const stepMs = shared === "rr" ? Math.round(900 - (isPaced ? 70 : 20) * chest + drift) : 100;
		turns += ((isPaced ? rate : restingRate) * stepMs) / 60_000;
		ms += stepMs;
		lines.push(`${startMs + ms},${shared === "rr" ? stepMs : (50 + 30 * chest).toFixed(1)}`);
	}
	return lines.join("\n");
}

/** The pacer rates of a resonance test, for 2 minutes each. */
export const RESONANCE_RATES = [6.5, 6, 5.5, 5, 4.5];

/** Returns a CSV file of a person whose intervals follow {@link RESONANCE_RATES}, with one amplitude in ms per rate. */
export function resonatingPerson(startMs: number, amplitudes: readonly number[]): string {
	const lines = ["time,rr"];
	for (let [ms, turns] = [-60_000, 0]; ms < 610_000;) {
		const phase = Math.min(4, Math.max(0, Math.floor(ms / 120_000)));
		const interval = Math.round(900 + amplitudes[phase]! * Math.sin(2 * Math.PI * turns) + 10 * Math.sin(ms));
		turns += (RESONANCE_RATES[phase]! * interval) / 60_000;
		ms += interval;
		lines.push(`${startMs + ms},${interval}`);
	}
	return lines.join("\n");
}

/** Moves a session of 10 minutes into the past, and sets its sensors and optionally its stored phases. */
export async function backdate(
	dataDir: string,
	id: string,
	startMs: number,
	sensors: string[],
	phases?: readonly object[],
): Promise<void> {
	await queryDatabase(
		dataDir,
		`update recordings set from_at = to_timestamp(${startMs / 1_000}), to_at = to_timestamp(${startMs / 1_000 + 600}),
			sensors = '${JSON.stringify(sensors)}' ${phases ? `, phases = '${JSON.stringify(phases)}'` : ""} where id = '${id}'`,
	);
}
