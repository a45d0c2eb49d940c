/** The choices of the filter menu, as arguments of the expression. An empty one is off. */
export interface FilterSettings {
	readonly highpass: string;
	/** Frequencies of mains hum, separated by a space. */
	readonly notch: string;
	readonly lowpass: string;
	readonly mean: string;
}

/** The functions, in the order in which they are applied. */
const STAGES = ["highpass", "notch", "lowpass", "mean"] as const;

const NO_FILTER: FilterSettings = { highpass: "", notch: "", lowpass: "", mean: "" };

const MAINS_HZ = [50, 60];

/** A notch reaches this far to each side, in Hz. */
const NOTCH_REACH_HZ = 2;

/** The usual cutoff against the drift of electrodes, in Hz. */
const DRIFT_HZ = "0.5";

/** The usual cutoff against the harmonics of the hum, in Hz. */
const HARMONICS_HZ = "40";

/** Closer to twice that cutoff, the low-pass would take too long to settle. */
const MIN_LOWPASS_RATE_HZ = 82;

/** Returns the expression of some settings. It is empty if all are off. */
export function expressionOf(settings: FilterSettings): string {
	let expression = "x";
	for (const stage of STAGES)
		for (const argument of settings[stage].split(" ").filter(Boolean))
			expression = `${stage}(${expression}, ${argument})`;
	return expression === "x" ? "" : expression;
}

/** Returns the settings of an expression, or undefined if the menu cannot produce it. */
export function settingsOf(expression: string): FilterSettings | undefined {
	const compact = (text: string): string => text.replaceAll(/\s/g, "");
	const settings = { ...NO_FILTER };
	let rest = compact(expression) || "x";
	for (const stage of STAGES.toReversed()) {
		const call = new RegExp(String.raw`^${stage}\((.+),([\d.]+[a-z]*)\)$`);
		for (let match = call.exec(rest); match !== null; match = call.exec(rest)) {
			if (settings[stage] !== "" && stage !== "notch") return undefined;
			settings[stage] = `${match[2]} ${settings[stage]}`.trim();
			rest = match[1]!;
		}
	}
	return rest === "x" ? settings : undefined;
}

/** Returns whether a filter's results keep the signal's level, so that their unit can be converted: a high-passed 0 °C is not 32 °F. */
export const keepsLevel = (expression: string): boolean => settingsOf(expression)?.highpass === "";

/** Returns the mains frequencies that can be removed at a sampling rate. */
export const removableMains = (rateHz: number): number[] =>
	MAINS_HZ.filter((hz) => hz + NOTCH_REACH_HZ < rateHz / 2);

/** Returns the filter against an EEG's drift and hum. It removes both mains frequencies instead of guessing one. */
export function cleanEeg(rateHz: number): string {
	const notch = removableMains(rateHz).join(" ");
	const lowpass = rateHz >= MIN_LOWPASS_RATE_HZ ? HARMONICS_HZ : "";
	return expressionOf({ ...NO_FILTER, lowpass, notch, highpass: DRIFT_HZ });
}
