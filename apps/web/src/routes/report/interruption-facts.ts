import type { Interruption, Pacing } from "@sensocto/protocol/schemas";
import { duration } from "../../text/duration.ts";
import type { Fact } from "./headline.ts";

/** Whether the phone's states alone can explain a missing coherence, which needs three quarters of the time. */
export function isExplainedByPhone({ duration_s, interruptions = [] }: Pacing): boolean {
	return interruptions.reduce((sum, { seconds }) => sum + seconds, 0) > duration_s / 4;
}

/** Returns a statement for each state of a person's phone that cost them results. */
export function interruptionFacts(interruptions: readonly Interruption[] = []): Fact[] {
	return interruptions.map(({ cause, seconds }) => {
		const time = duration(1_000 * seconds);
		const texts = {
			slow: {
				text: `The phone was too slow for ${time}, and missed camera frames.`,
				short: "Phone too slow",
			},
			hidden: {
				text: `The page was in the background, or the phone was locked, for ${time}.`,
				short: "Page hidden",
			},
			interrupted: {
				text: `A call, another app or the lock screen took the camera for ${time}.`,
				short: "Interrupted",
			},
		};
		return { tone: "warning", ...texts[cause] };
	});
}
