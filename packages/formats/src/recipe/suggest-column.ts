import { findAttributeType, guessSignalType, isShortElectrode, OTHER_NUMBER } from "@sensocto/protocol";
import { typicalInterval } from "./beat-signals.ts";
import { listedWithUnit, splitName } from "./name-units.ts";
import { BEAT_NAME, typeNamed } from "./names.ts";
import type { RecipeColumn, Source } from "./recipe.ts";

/** Minimum rate of a waveform in Hz. Wristbands sample skin conductance at 4 Hz. */
export const MIN_WAVEFORM_HZ = 3.5;

/** Properties of a recording that resolve the ambiguous names of its signals. */
export interface Siblings {
	/** Whether there is an ECG lead, so that names such as `I` and `V1` are leads too. */
	hasLeads: boolean;
	/** Whether there is an EEG channel, so that names such as `F3` are electrodes. */
	hasElectrodes: boolean;
}

/** The properties of a column or field besides its name. */
export interface ColumnSample {
	/** The unit that a header, a value or a neighbour states. */
	readonly unit?: string | null | undefined;
	/** The first values. */
	readonly values?: Float64Array;
	readonly rateHz?: number | null;
	readonly siblings?: Siblings;
}

/** Suggests the type and unit of a file's column or a message's field. Without a type, the catalogue decides by the name. */
export function suggestColumn(
	name: string,
	sample: ColumnSample = {},
	source: Source = "file",
): RecipeColumn {
	const stated = sample.unit ?? undefined;
	const { bare, unit } =
		stated === undefined ? splitName(name) : { bare: name, unit: unitMeant(stated, name) };
	const type = typeOfName(name, bare, { ...sample, unit }, source);
	if (type === undefined) {
		const listed = listedWithUnit(name);
		if (listed !== undefined && (unit ?? listed.unit) === listed.unit) return listed;
		return { type: isTemperature(name, unit) ? "temperature" : undefined, unit };
	}
	return { type, unit };
}

/** An acceleration is not measured in gauss. */
const unitMeant = (unit: string, name: string): string =>
	unit === "G" && /acc|grav/i.test(name) ? "g" : unit;

function typeOfName(name: string, bare: string, sample: ColumnSample, source: Source): string | undefined {
	const { rateHz = null, siblings, unit = null, values = new Float64Array(0) } = sample;
	if (siblings?.hasElectrodes && isShortElectrode(bare)) return "eeg";
	const guess = (text: string) => guessSignalType({ name: text, rateHz, unit }, siblings?.hasLeads);
	const type = guess(bare) ?? guess(name);
	const listed = typeNamed(name)?.type;
	if (type === undefined || listed === undefined || isWaveform(type)) return type;
	// The catalogue lists `heartbeat` as an ECG, but people also use it for a heart rate.
	const isRate = unit !== null || ((rateHz ?? 0) < MIN_WAVEFORM_HZ && !contradicts(type, values));
	return source === "file" && type !== listed && isRate ? type : undefined;
}

/** Returns whether only its unit shows that a signal is a temperature. */
export const isTemperature = (name: string, unit: string | undefined): boolean =>
	(unit === "°C" || unit === "°F") && !typeNamed(name) && !/diff|delta/i.test(name);

/** Returns whether a type is a continuously sampled signal. */
export const isWaveform = (type: string | undefined): boolean =>
	type === "eda" || findAttributeType(type ?? "")?.waveform === true;

/** Returns whether values without a unit are far from the range of a type, such as a heart rate of 500. */
export function contradicts(name: string, values: Float64Array): boolean {
	const { fields, plausible, shape, waveform } = findAttributeType(name) ?? OTHER_NUMBER;
	if (plausible === undefined || shape !== "scalar" || waveform === true || BEAT_NAME.test(name))
		return false;
	const typical = typicalInterval(values.filter((value) => !fields[0]?.unknown?.includes(value)));
	return typical < plausible[0] || typical > plausible[1];
}
