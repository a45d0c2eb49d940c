import type { ExportedSignal } from "@sensocto/formats";
import type { PacedResults } from "@sensocto/protocol/schemas";
import { phaseCoherence } from "./coherence-results.ts";
import { type EndedPhase, rangeOf } from "./ended-phase.ts";
import { measure } from "./measures.ts";
import { pacedResults } from "./paced-results.ts";
import { pausesOf, withoutPauses } from "./pauses.ts";
import { beatSourceOf, readTracks } from "./tracks.ts";

/** The result of {@link mainResults}. */
export interface MainResults {
	readonly results: PacedResults;
	/** Whether the beats come from a pulse wave. */
	readonly isPulse: boolean;
}

/**
 * Returns the main results of one sensor's signals, as a report has them: the means of the paced phases, or of all phases
 * if none is paced. Undefined without a signal of the heart or of breathing.
 */
export async function mainResults(
	signals: readonly ExportedSignal[],
	phases: readonly EndedPhase[],
): Promise<MainResults | undefined> {
	const tracks = await readTracks(signals);
	if (tracks.length === 0) return undefined;
	const pauses = pausesOf({ phases });
	const results = phases.map((phase): PacedResults => {
		const { beats, measures } = measure(...withoutPauses(tracks, rangeOf(phase), pauses), {
			timeDomainOnly: true,
		});
		const { coherence, heart_swing } = phaseCoherence(beats, measures.sdnn);
		return { ...measures, coherence, heart_swing };
	});
	const allPaced = phases.map((phase) => ({ ...phase, paced: true }));
	const means = pacedResults(phases, results) ?? pacedResults(allPaced, results);
	return means && { results: means, isPulse: beatSourceOf(tracks) === "ppg" };
}
