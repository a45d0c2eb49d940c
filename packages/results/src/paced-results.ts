import type { Measurement, PacedResults } from "@sensocto/protocol/schemas";
import { type EndedPhase, rangeOf } from "./ended-phase.ts";
import { found } from "./measures.ts";

/** Returns the length of a phase without its pauses, in ms. */
export function activeMsOf(phase: EndedPhase): number {
	const [whole, ...pauses] = [phase, ...(phase.paused ?? [])].map(rangeOf).map(({ from, to }) => to - from);
	return pauses.reduce((rest, pause) => rest - pause, whole!);
}

/** Averages a person's results over the paced phases, weighted by their lengths. Undefined if no phase was paced. */
export function pacedResults(
	phases: readonly EndedPhase[],
	results: readonly PacedResults[],
): PacedResults | undefined {
	const paced = phases.flatMap((phase, index) => (phase.paced ? { phase, results: results[index]! } : []));
	return paced.length === 0 ? undefined : meanResults(paced);
}

/** Averages a person's results over at least one phase, weighted by their lengths. */
export function meanResults(phases: readonly { phase: EndedPhase; results: PacedResults }[]): PacedResults {
	const weighted = phases
		.map(({ phase, results }) => ({ weight: activeMsOf(phase), results }))
		.sort((a, b) => b.weight - a.weight);
	const mean = (key: keyof PacedResults): Measurement => {
		const known = weighted.filter(({ results }) => results[key].value !== null);
		if (known.length === 0) return weighted[0]!.results[key];
		const total = known.reduce((sum, { weight }) => sum + weight, 0);
		return found(known.reduce((sum, { results, weight }) => sum + (results[key].value! * weight) / total, 0));
	};
	return {
		coherence: mean("coherence"),
		heart_swing: mean("heart_swing"),
		heart_rate: mean("heart_rate"),
		rmssd: mean("rmssd"),
		breathing_rate: mean("breathing_rate"),
	};
}
