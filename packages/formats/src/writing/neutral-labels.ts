import { findAttributeType } from "@sensocto/protocol";

/** Words of study protocols and channel names, in English and German. None of them is a common personal name. */
const WORDS = new Set(
	`a b c r s t v w x y z n1 n2 n3 rem acc after and annotation artefact artifact axis bad baseline before begin block
	break breath breathing calibration ch channel closed condition control cool correct cue down end error event exercise
	exhale eyes feedback filtered fixation go hold incorrect inhale instruction label lap left marked marker markers
	meditation min movement neutral nogo off offset on onset open paced pause phase post practice pre rate raw recovery
	relax relaxation response rest resting right run segment session sitting sleep stage standard standing start state
	step stim stimulus stop stress supine target task test training trial trigger up value wake walk walking warm
	accel alpha analog aux beta cadence delta digital exg gamma gyro horizontal index mag nasal power range resistance
	sample theta vertical
	air ankle arm belt body chest data device energy finger flow foot force grip hand head heart hip knee leg level load
	log muscle plate recording room sensor signal skin strap study time torque watch water wrist
	at in settle mit ankommen ausgangsmessung geführte
	atmen atmung aufgabe belastung ende entspannung erholung reiz ruhe übung`.split(/\s+/),
);

/** Longer labels are prose. */
const MAX_LENGTH = 40;

/** More digits could be a date of birth or a patient number. */
const MAX_DIGITS = 3;

const SEPARATORS = /[\s_.,:/()-]+/;

/** Returns whether a word is a technical term. */
export const isKnown = (word: string): boolean =>
	WORDS.has(word.toLowerCase()) || findAttributeType(word) !== undefined;

/** Returns whether a label consists only of known technical words and small numbers, such as `Trial 3` or `EEG Fp1`. */
function isNeutral(label: string): boolean {
	if (label.length > MAX_LENGTH || label.replace(/\D/g, "").length > MAX_DIGITS) return false;
	if (isKnown(label)) return true;
	return label.split(SEPARATORS).every((word) => {
		const stem = word.replace(/\d+$/, "");
		return stem === "" || isKnown(word) || isKnown(stem) || /^[FOP]\d$/.test(word);
	});
}

/**
 * Returns a neutral name unchanged, and otherwise its known words, so that `Gyro_X_CAL` and `Gyro_Y_CAL` stay distinct.
 * Next to an unknown word, a number may be an age, and a letter other than an axis may be an initial.
 */
export function neutralPart(name: string): string {
	if (isNeutral(name)) return name;
	return name
		.split(SEPARATORS)
		.filter((word) => isKnown(word) && !/^[a-w]$/i.test(word))
		.join("_");
}

/** Returns a function that keeps neutral labels and replaces the others by codes. Equal labels get the same code. */
export function labelCoder(): (label: string) => string {
	const codes = new Map<string, string>();
	return (label) => {
		if (isNeutral(label)) return label;
		if (!codes.has(label)) codes.set(label, `coded${codes.size + 1}`);
		return codes.get(label)!;
	};
}
