/** An expression to start from. The user chooses a signal for each of its inputs. */
export interface Preset {
	readonly title: string;
	readonly expression: string;
	readonly unit?: string;
}

/** The dew point is the Magnus formula over water, with Sonntag's constants. */
export const PRESETS: readonly Preset[] = [
	{
		title: "Dew point",
		expression:
			/* @wc-ignore */ "g = ln(humidity / 100) + 17.62 * celsius / (243.12 + celsius);\n243.12 * g / (17.62 - g)",
		unit: "°C",
	},
	{ title: "Difference", expression: /* @wc-ignore */ "a - b" },
	{ title: "Magnitude of a vector", expression: /* @wc-ignore */ "sqrt(x^2 + y^2 + z^2)" },
	{ title: "Bipolar channel", expression: /* @wc-ignore */ "highpass(electrode - reference, 0.5)" },
	{ title: "Muscle tension", expression: /* @wc-ignore */ "rms(highpass(emg, 20), 200ms)" },
	{ title: "EEG band power", expression: /* @wc-ignore */ "bandpower(eeg, 8, 12, 2s)" },
	{ title: "Change over time", expression: /* @wc-ignore */ "x - ago(x, 5min)" },
];
