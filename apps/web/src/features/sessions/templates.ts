import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import type { PlannedPhase } from "@sensocto/protocol/schemas";
import { numberText } from "../../text/number-text.ts";
import { PRESETS } from "../rooms/surfaces/pacer/rhythms.ts";

/** The rates of Lehrer's protocol for finding the resonance rate, per minute. */
const RESONANCE_RATES = [6.5, 6, 5.5, 5, 4.5];
/** Faster than any rate that a report evaluates, so that the warm-up is no trial. */
const WARM_UP_RATE = 8;

/** A plan that a host can start from. */
export interface Template {
	readonly title: string;
	readonly plan: readonly PlannedPhase[];
}

const phase = (name: string, minutes: number | null, paced = false): PlannedPhase => ({
	name,
	duration_s: minutes === null ? null : minutes * 60,
	paced,
});

const training = (name: string): PlannedPhase => ({ ...phase(name, 10), feedback: FEEDBACK_PRESETS.alpha });

/** Returns the phases of a resonance test in the user's language. */
export function resonancePlan(): PlannedPhase[] {
	const paced = (name: string, rate: number): PlannedPhase => ({
		...phase(name, 2, true),
		rhythm: { ...PRESETS.Even, rate },
	});
	const trials = RESONANCE_RATES.map((rate) => paced(`Breathing at ${numberText(rate, 1)}/min`, rate));
	const withRests = trials.flatMap((trial, index) => (index === 0 ? trial : [phase("Rest", 1), trial]));
	return [paced("Warm-up", WARM_UP_RATE), ...withRests];
}

/** Returns the built-in templates in the user's language. */
export function builtInTemplates(): Template[] {
	return [
		{
			title: "Paced breathing, 14 min",
			plan: [phase("Baseline", 2), phase("Paced breathing", 10, true), phase("Rest", 2)],
		},
		{
			title: "Paced breathing, 30 min",
			plan: [phase("Baseline", 5), phase("Paced breathing", 20, true), phase("Rest", 5)],
		},
		{
			title: "Find the resonance rate, 16 min",
			plan: resonancePlan(),
		},
		{
			title: "Feedback, 22 min",
			plan: [training("Training 1"), phase("Rest", 2), training("Training 2")],
		},
		{ title: "Resting measurement, 6 min", plan: [phase("Settle in", 1), phase("Rest", 5)] },
		{ title: "Free: start each phase yourself", plan: [phase("Baseline", null)] },
	];
}
