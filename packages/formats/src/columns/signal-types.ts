import {
	findAttributeType,
	guessSignalType,
	isEcgLead,
	OTHER_NUMBER,
	phrase,
	relateUnits,
	unitSymbol,
} from "@sensocto/protocol";
import { isBeatInterval, typicalInterval } from "../recipe/beat-signals.ts";
import { splitName } from "../recipe/name-units.ts";
import { BEAT_NAME } from "../recipe/names.ts";
import {
	contradicts,
	isWaveform,
	MIN_WAVEFORM_HZ,
	type Siblings,
	suggestColumn,
} from "../recipe/suggest-column.ts";
import { baseName } from "../recording/base-name.ts";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { measuredRateHz } from "../time/measured-rate.ts";

/** Words that do not say what was measured. */
const GENERIC_WORDS =
	/(?:fp|int)?val(?:ues?|or|s)?|samples?|data|sig(?:nal)?|readings?|raw|adc|analog|sensor|avg|amp(?:litude)?|volt(?:a[gj]e|s)?|[mu]v|ch(?:an(?:nel)?)?|col(?:umn)?|lead|electrode|filt(?:ered)?|smooth(?:ed)?|original|bandpass|counts|output|green|^[a-hv](?![a-z])|^[opst](?=\d)|[\W\d_]/gi;

/** Names of files with beat intervals. */
const BEAT_FILE = /(?<![a-z])(?:rri?|nni?|ppi|ibi)(?![a-z])/i;

/** Returns a signal with the unit in its name. */
function withUnit(signal: Signal): Signal {
	if (signal.attributeId) return signal;
	const { unit = null } = suggestColumn(signal.name, { unit: signal.unit });
	return unit === signal.unit ? signal : { ...signal, unit };
}

/** Returns the type of waveform that the name of a file denotes. Unlike a column name, it often has further words. */
export function waveformOfFile(file: string, rateHz: number | null = null): string | undefined {
	const name = baseName(file).replace(/e[ck]g|ppg|(?:e[em]g|gsr)(?=data|log|sig|raw)/i, " $& ");
	if (BEAT_FILE.test(name)) return undefined;
	const names = [name, name.replace(/^.*(?=pulse)/i, "")];
	return names.map((text) => guessSignalType({ name: text, rateHz, unit: null })).find(isWaveform);
}

/** Returns whether the columns of a table suggest many samples per second, or seconds between samples. */
export function paceOf(
	columns: readonly { name: string; value: number | undefined }[],
	file: string,
): "fast" | "slow" | undefined {
	const names = columns.map(({ name }) => (/rms|envelope/i.test(name) ? "summary" : name));
	const types = names.map((name) =>
		guessSignalType({ name: isGeneric(name) ? baseName(file) : name, rateHz: null, unit: null }),
	);
	if (types.some((type) => /^(?:e[cem]g|ppg)$/.test(type ?? ""))) return "fast";
	if (names.filter((name) => /^(?:[agm]|acc.*|gyr.*)[-_ ]?[xyz]$/i.test(name)).length > names.length / 2)
		return "fast";
	const isSlow = (type: string | undefined, at: number): boolean =>
		type !== undefined && !isWaveform(type) && !contradicts(type, Float64Array.of(columns[at]!.value ?? 0));
	return types.length > 0 && types.every(isSlow) ? "slow" : undefined;
}

const isGeneric = (name: string): boolean => name.replace(GENERIC_WORDS, "") === "";

/** Returns whether a column with this name is likely to be a voltage if its table has one. */
export const mayBeVoltage = (name: string): boolean =>
	isGeneric(name) || /^e.g$/.test(findAttributeType(name)?.type ?? "");

/** Returns whether values ascend like sample numbers or times. */
const isCounter = (values: Float64Array): boolean =>
	(values.length >= 10 || values[0]! <= 1) &&
	values.filter((value, at) => !(value <= values[at - 1]!)).length > 0.9 * values.length;

/** Guesses a type from the name of a file. Most quantities require that the signal is its only one. */
function typeOfFile(
	file: string,
	signal: Signal,
	values: Float64Array,
	isSingle: boolean,
): string | undefined {
	const [name, { rateHz, unit }] = [baseName(file), signal];
	if (/^°[CF]$/.test(unitSymbol(unit ?? ""))) return "temperature";
	if (isCounter(values)) return undefined;
	const typical = typicalInterval(values);
	const isSlow = (rateHz ?? 0) < MIN_WAVEFORM_HZ;
	if (isSlow && isSingle && BEAT_FILE.test(name) && [typical, typical * 1_000].some(isBeatInterval))
		return "rr";
	const waveform = waveformOfFile(file, rateHz);
	if (waveform !== undefined && (!isSlow || waveform === "eda")) return waveform;
	const isHeart =
		/heart.?rate|(?<![a-z])(?:hr|bpm|pulse?)(?![a-z])/i.test(name) && !/variab|hrv|zone/i.test(name);
	const type = guessSignalType({ name: isHeart ? "hr" : name, rateHz: null, unit });
	if (type === undefined || isWaveform(type) || (unit === null && contradicts(type, values)))
		return undefined;
	return (type === "heartrate" ? isSlow : isSingle || unit !== null) ? type : undefined;
}

/** Suggests the types and units of one recording's signals, and reports its guesses. */
export class SignalSuggestions {
	readonly #file: string;
	readonly #reading: Reading;
	readonly #guessed = new Set<string>();
	readonly #untyped = new Set<string>();
	#siblings: Siblings | undefined;

	constructor(file: string, reading: Reading) {
		this.#file = file;
		this.#reading = reading;
	}

	/** Returns the signal of a first block with its type: the user's, else the file's, else the stored one, else a guess. */
	suggest({ signal: read, times, values }: SampleBlock): Signal {
		const stored = this.#reading.storedOf(read);
		const signal = values instanceof Float64Array && stored === undefined ? withUnit(read) : read;
		const chosen = this.#reading.correctionOf(signal.name)?.type;
		const siblings = this.#addSibling(signal.name);
		if (!(values instanceof Float64Array) || signal.fields !== undefined) {
			if (chosen && chosen !== "structured")
				this.#reading.note(
					"option_unused",
					phrase`${this.#file}: "${signal.name}" is not numeric, so its type was not changed.`,
				);
			return signal;
		}
		if (chosen) return { ...signal, type: chosen };
		if (signal.type !== undefined) return signal;
		// Beat intervals get their type later, together with their order and scale.
		if (stored?.type === "rr" && BEAT_NAME.test(signal.name)) return signal;
		if (stored !== undefined) return { ...signal, type: stored.type };
		const rateHz = signal.rateHz ?? measuredRateHz(times);
		const type = this.#guess({ ...signal, rateHz }, read.unit, values, siblings);
		if (type === OTHER_NUMBER.type || (type === undefined && isUnlisted(signal))) {
			if ((rateHz ?? 0) >= MIN_WAVEFORM_HZ && !isMotionChannel(signal)) this.#untyped.add(signal.name);
		} else if (type !== undefined && type !== signal.name.toLowerCase())
			this.#guessed.add(`${signal.name} (${type})`);
		return type === undefined ? signal : { ...signal, type };
	}

	/** Adds the notes about all signals so far. */
	report(): void {
		const [guessed, untyped] = [this.#guessed, this.#untyped].map((names) =>
			[...names].slice(0, 100).join(", "),
		);
		if (guessed)
			this.#reading.note(
				"type_assumed",
				phrase`${this.#file}: these types were guessed from names: ${guessed}.`,
			);
		if (untyped)
			this.#reading.note(
				"type_assumed",
				phrase`${this.#file}: these signals have no type, which an analysis needs: ${untyped}.`,
			);
	}

	#addSibling(name: string): Siblings {
		const names = this.#siblings === undefined ? [name, ...(this.#reading.table.fields ?? [])] : [name];
		this.#siblings ??= { hasLeads: false, hasElectrodes: false };
		this.#siblings.hasLeads ||= names.some(isEcgLead);
		this.#siblings.hasElectrodes ||= names.some(
			(each) => !/eeg/i.test(each) && findAttributeType(each)?.type === "eeg",
		);
		return this.#siblings;
	}

	/** Tries the name of the signal, and then that of the file. */
	#guess(
		signal: Signal,
		stated: string | null,
		values: Float64Array,
		siblings: Siblings,
	): string | undefined {
		const file = this.#file;
		const { name } = signal;
		const isSingle = this.#reading.table.isSingle === true;
		const ofFile = (text: string): string | undefined => typeOfFile(text, signal, values, isSingle);
		const isUntitled = lacksTitle(name, file, values, isSingle);
		const sample = { siblings, values, rateHz: signal.rateHz, unit: stated };
		// Beat intervals get their type later, together with their order and scale.
		const named = isUntitled || BEAT_NAME.test(name) ? undefined : suggestColumn(name, sample).type;
		const bare = stated === null ? splitName(name).bare : name;
		// A listed quantity with several units has no range to compare with.
		const hasRange = named !== undefined || findAttributeType(name)?.hasOneUnit === true;
		if (signal.unit === null && !signal.attributeId && hasRange && contradicts(named ?? name, values)) {
			this.#reading.note("type_assumed", phrase`${file}: the values of "${name}" do not fit its name.`);
			// People also call the raw signal of a heart rate sensor "heart rate".
			const raw = findAttributeType(named ?? name)?.type === "heartrate" ? ofFile(file) : undefined;
			return raw ?? OTHER_NUMBER.type;
		}
		if (named !== undefined) return named;
		if (!isUnlisted(signal)) return isUntitled ? (ofFile(file) ?? OTHER_NUMBER.type) : undefined;
		if (isUntitled || isGeneric(bare) || name === baseName(file)) return ofFile(file);
		// The name of the only signal can still contradict that of its file, as `quality` does in `ecg.csv`.
		return isSingle && mayBeIndirect(bare, file) ? ofFile(`${baseName(file)} ${bare}.csv`) : undefined;
	}
}

const isUnlisted = ({ attributeId, name }: Signal): boolean =>
	!attributeId && findAttributeType(name.replaceAll(" ", "_")) === undefined;

/** Names of an inertial sensor's channels, such as `Accel X`, `userAcceleration`, `gyro_z` and `ax`. */
const MOTION_NAME = /accel|gyro|magnetom|(?<![a-z])(?:(?:acc|gyr|mag)[xyz]?|[agm][-_ ]?[xyz])(?![a-z])/i;

/** Units of the motion types. */
const MOTION_UNITS: readonly string[] = ["m/s²", "rad/s", "µT"];

/** Returns whether a signal is one channel of a motion sensor. Only a vector of three channels has a type. */
const isMotionChannel = ({ name, unit }: Signal): boolean =>
	MOTION_NAME.test(name) || MOTION_UNITS.some((each) => typeof relateUnits(unit ?? "", each) === "object");

/** Breathing and skin conductance are also recorded as a force, a flow or a resistance. */
const mayBeIndirect = (name: string, file: string): boolean =>
	/rate|level|heart|^.$/i.test(name) || /resp|eda/.test(waveformOfFile(file) ?? "");

/** Returns whether a signal is one of several columns without a header, which are named after their file. */
function lacksTitle(name: string, file: string, values: Float64Array, isSingle: boolean): boolean {
	if (name.replace(/ \d+$/, "") !== baseName(file)) return false;
	return name !== baseName(file) || (!isSingle && values[1] === 1 && isCounter(values));
}
