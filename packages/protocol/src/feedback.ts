/** The ways in which a feedback can reach a person. `video` is the volume and brightness of the room's video. */
export const FEEDBACK_OUTPUTS = ["bar", "tone", "chime", "video"] as const;

/** One of {@link FEEDBACK_OUTPUTS}. */
export type FeedbackOutput = (typeof FEEDBACK_OUTPUTS)[number];

/** Duration of the usable signal from which a feedback takes its target and its limits. */
export const FEEDBACK_BASELINE_MS = 30_000;

/** A feedback. It names no sensor, so that each person can train with their own. */
export interface Feedback {
	/** An attribute type of the catalogue, such as `eeg`. */
	readonly signal_type: string;
	/** The attribute id of a channel, such as `O1`. Without it, any signal of the type fits. */
	readonly channel?: string | undefined;
	/** The level, as an expression in `x`. */
	readonly expression: string;
	/** Whether the level earns the reward above or below the target. */
	readonly direction: "up" | "down";
	/** A condition in `x` that withholds the reward. In it, `baseline(y)` is the median of `y` during the baseline. */
	readonly inhibit?: string | undefined;
	readonly outputs: FeedbackOutput[];
	/** A fixed target, in the unit of the level. Without it, the baseline sets the target. */
	readonly target?: number | undefined;
}

const WITHOUT_HUM = "notch(notch(x, 50), 60)";

/** A clenched jaw raises the power above 25 Hz, and movement that below 4 Hz. Both would also raise the alpha band. */
const EEG_ARTIFACTS = `clean = ${WITHOUT_HUM};
muscle = bandpower(clean, 25, 45, 250ms);
movement = mean(bandpass(clean, 1, 4, 2)^2, 250ms);
highest(muscle > 4 * baseline(muscle) or movement > 10 * baseline(movement), 500ms)`;

const outputs: FeedbackOutput[] = ["bar", "tone"];

/** The ready-made feedbacks. Each level has the unit of its signal. */
export const FEEDBACK_PRESETS = {
	alpha: {
		signal_type: "eeg",
		expression: `rms(bandpass(${WITHOUT_HUM}, 8, 12, 2), 250ms)`,
		direction: "up",
		inhibit: EEG_ARTIFACTS,
		outputs,
	},
	muscle: {
		signal_type: "emg",
		expression: `rms(highpass(${WITHOUT_HUM}, 20), 250ms)`,
		direction: "down",
		outputs,
	},
	hand: { signal_type: "temperature", expression: "mean(x, 2s)", direction: "up", outputs },
	skin: { signal_type: "eda", expression: "mean(x, 1s)", direction: "down", outputs },
	pulse: { signal_type: "heartrate", expression: "mean(x, 5s)", direction: "down", outputs },
} as const satisfies Record<string, Feedback>;

/** A key of {@link FEEDBACK_PRESETS}. */
export type FeedbackPreset = keyof typeof FEEDBACK_PRESETS;

/** Returns the preset with the same signal type, expression and direction, or null. */
export function presetOfFeedback({ direction, expression, signal_type }: Feedback): FeedbackPreset | null {
	const matches = ([, preset]: [string, Feedback]): boolean =>
		preset.signal_type === signal_type && preset.expression === expression && preset.direction === direction;
	return (Object.entries(FEEDBACK_PRESETS).find(matches)?.[0] as FeedbackPreset | undefined) ?? null;
}
