import type { FeedbackStatus } from "@sensocto/formulas";
import {
	type Feedback,
	type FeedbackPreset,
	keepsLevel,
	presetOfFeedback,
	unitSymbol,
} from "@sensocto/protocol";
import { type ShownUnit, shownUnit } from "../../text/shown-unit.ts";
import { word } from "../../text/word.ts";

/** The English name of each preset. */
export const PRESET_NAMES: Readonly<Record<FeedbackPreset, string>> = {
	alpha: "Raise alpha",
	muscle: "Relax a muscle",
	hand: "Warm a hand",
	skin: "Lower the skin conductance",
	pulse: "Lower the pulse",
};

const STATUS_TEXTS: Readonly<Record<FeedbackStatus, string>> = {
	baseline: "Measuring the baseline",
	reward: "On target",
	miss: "Off target",
	inhibited: "Artifact: keep still",
	gap: "No signal",
	railed: "Signal at its limit: check the electrodes",
	flat: "Flat signal: check the electrodes",
};

/** Returns the translated name of a feedback's preset, or a general one. */
export function feedbackName(feedback: Feedback): string {
	const preset = presetOfFeedback(feedback);
	return preset === null ? "Custom feedback" : word(PRESET_NAMES[preset]);
}

/** Returns a status in the user's language. */
export const statusText = (status: FeedbackStatus): string => word(STATUS_TEXTS[status]);

/** Returns the display unit of a feedback's level, given that of its signal. That of another expression is unknown. */
export function levelUnit(feedback: Feedback, unit: string | null | undefined): ShownUnit {
	if (keepsLevel(feedback.expression)) return shownUnit(unit ?? "");
	return { unit: presetOfFeedback(feedback) === null ? "" : unitSymbol(unit ?? ""), scale: 1, offset: 0 };
}
