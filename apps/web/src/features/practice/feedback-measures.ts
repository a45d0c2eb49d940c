import { type Feedback, keepsLevel, presetOfFeedback, unitSymbol } from "@sensocto/protocol";
import type { FeedbackResults, Trained } from "@sensocto/protocol/schemas";
import { feedbackName } from "../feedback/feedback-text.ts";
import type { ProgressMeasure } from "./progress-measures.ts";

const feedbackOf = ({ direction, expression, signal_type }: Trained): Feedback => ({
	signal_type,
	expression,
	direction,
	outputs: [],
});

/** Names a trained feedback. One that is no preset is named by its expression. */
export const trainedName = (trained: Trained): string =>
	presetOfFeedback(feedbackOf(trained)) === null ? trained.expression : feedbackName(feedbackOf(trained));

/** Returns the measures of a feedback in the user's language. A typical level gives their digits. */
export function feedbackMeasures(
	trained: Trained,
	typical: number | null | undefined,
): Record<"baseline" | "mean" | "onTarget" | "target", ProgressMeasure<keyof FeedbackResults>> {
	const hasUnit = keepsLevel(trained.expression) || presetOfFeedback(feedbackOf(trained)) !== null;
	const size = Math.abs(typical || 1);
	// A hand's temperature changes by fractions of a degree.
	const significant = trained.signal_type === "temperature" ? 4 : 3;
	const level = {
		unit: hasUnit ? unitSymbol(trained.unit ?? "") : "",
		digits: Math.min(12, Math.max(0, significant - 1 - Math.floor(Math.log10(size)))),
		scale: size / 10,
	};
	return {
		mean: { key: "feedback_mean", title: "Mean level", ...level },
		baseline: { key: "feedback_baseline", title: "Baseline", ...level },
		target: { key: "feedback_target", title: "Mean target", ...level },
		onTarget: {
			key: "feedback_on_target",
			title: "Time on target",
			unit: "%",
			digits: 0,
			scale: [0, 50, 100],
		},
	};
}
