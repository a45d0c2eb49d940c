import type { Comparison, Measures } from "@sensocto/protocol/schemas";

type Phase = Comparison["sessions"][number]["phases"][number];

/** A phase, with its results in each session; undefined for a session without it. */
interface AlignedPhase {
	readonly name: string;
	readonly results: (
		| { readonly measures: Measures; readonly paced: boolean; readonly pacerRate: Phase["pacer_rate"] }
		| undefined
	)[];
}

/**
 * Matches the phases of sessions by name, in the order of the newest session. If a name repeats within a session, its
 * second use matches the second use in the others.
 */
export function alignByPhase(sessions: Comparison["sessions"]): AlignedPhase[] {
	const aligned = new Map<string, AlignedPhase>();
	for (const [number, { phases, results }] of [...sessions.entries()].reverse()) {
		const uses = new Map<string, number>();
		for (const [index, { name, paced, pacer_rate }] of phases.entries()) {
			const plain = name.toLowerCase();
			const use = (uses.get(plain) ?? 0) + 1;
			uses.set(plain, use);
			const key = JSON.stringify([plain, use]);
			const phase = aligned.get(key) ?? {
				name: use === 1 ? name : `${name} (${use})`,
				results: sessions.map(() => undefined),
			};
			phase.results[number] = { measures: results.phases[index]!, paced, pacerRate: pacer_rate };
			aligned.set(key, phase);
		}
	}
	return [...aligned.values()];
}
