import {
	findAttributeType,
	guessSignalType,
	isEcgLead,
	isShortElectrode,
	OTHER_NUMBER,
	phrase,
	unitSymbol,
} from "@sensocto/protocol";
import { baseName } from "./base-name.ts";
import { BEAT_NAME, isBeatInterval, typicalInterval } from "./heart/beat-signals.ts";
import { measuredRateHz } from "./measured-rate.ts";
import type { Reading, SampleBlock, Signal } from "./recording.ts";

/** Words that do not say what was measured. */
const GENERIC_WORDS =
	/(?:fp|int)?val(?:ues?|or|s)?|samples?|data|sig(?:nal)?|readings?|raw|adc|analog|sensor|avg|amp(?:litude)?|volt(?:a[gj]e|s)?|[mu]v|ch(?:an(?:nel)?)?|col(?:umn)?|lead|electrode|filt(?:ered)?|smooth(?:ed)?|original|bandpass|counts|output|green|^[a-hv](?![a-z])|^[opst](?=\d)|[\W\d_]/gi;

/** A unit that ends a name, as in `voltage_mV`. Units that are also words or axes, such as `g` and `C`, need a context. */
const UNIT_SUFFIX =
	/(?<=.)[-_ /]([muµ]v|(?<=(?:volt|val|sig|out|bat|e[cm]g)[a-z]*_|voltage.)v|(?<=(?:eda|gsr|conduct).*)[uµ]s|bpm|mmHg|[hk]Pa|ppm|pct|percent|dps|(?<=(?:acc.*|^a.?[xyz]).)g)$|(?<=temp(?:eratur[ea]?)?|temp.*[-_ ])((?:deg)?[cf]|celsius|fahrenheit)$/i;

/** A unit within a name, as in `Temp, °C (S/N 1234)`. */
const INNER_UNIT = /[°º][CF]|℃|(?<=[-_ ])[uµ]S$|(?<=\D)%|(?<=[[(])(?:[muµμ][VS]|bpm|ppm)(?=[\])])/;

/** Names of files with beat intervals. */
const BEAT_FILE = /(?<![a-z])(?:rri?|nni?|ppi|ibi)(?![a-z])/i;

/** Number of characters of a name that are examined. */
const MAX_NAME_LENGTH = 200;

/** Minimum rate of a waveform in Hz. Wristbands sample skin conductance at 4 Hz. */
const MIN_WAVEFORM_HZ = 3.5;

/** Returns whether values without a unit are far from the range of a type, such as a heart rate of 500. */
function contradicts(name: string, values: Float64Array): boolean {
	const { fields, plausible, shape, waveform } = findAttributeType(name) ?? OTHER_NUMBER;
	if (plausible === undefined || shape !== "scalar" || waveform === true || BEAT_NAME.test(name))
		return false;
	const typical = typicalInterval(values.filter((value) => !fields[0]?.unknown?.includes(value)));
	return typical < plausible[0] || typical > plausible[1];
}

/** Returns a signal with the unit in its name, and the name without a final unit. */
function splitUnit(signal: Signal): [Signal, string] {
	// An acceleration is not measured in gauss.
	if (signal.unit === "G" && !signal.attributeId && /acc|grav/i.test(signal.name))
		return [{ ...signal, unit: "g" }, signal.name];
	if (signal.unit !== null || signal.attributeId) return [signal, signal.name];
	const name = signal.name.slice(0, MAX_NAME_LENGTH);
	const suffix = UNIT_SUFFIX.exec(name);
	const unit =
		suffix?.[1]?.toLowerCase().replace(/^[uµ]s$/, "µS") ?? suffix?.[2] ?? INNER_UNIT.exec(name)?.[0];
	return [unit ? { ...signal, unit: unitSymbol(unit) } : signal, name.slice(0, suffix?.index)];
}

/** Returns whether a type is a continuously sampled signal. */
export const isWaveform = (type: string | undefined): boolean =>
	type === "eda" || findAttributeType(type ?? "")?.waveform === true;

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

/** Records what the name of a channel implies for the other channels of its recording. */
export function noteChannel(name: string, reading: Reading): void {
	reading.hasLeads ||= isEcgLead(name);
	reading.hasElectrodes ||= !/eeg/i.test(name) && findAttributeType(name)?.type === "eeg";
}

/** Guesses a type from the name of a signal. */
function typeOfName(
	signal: Signal,
	bare: string,
	values: Float64Array,
	{ hasElectrodes, hasLeads }: Reading,
): string | undefined {
	if (hasElectrodes && isShortElectrode(bare)) return "eeg";
	const type = guessSignalType({ ...signal, name: bare }, hasLeads) ?? guessSignalType(signal, hasLeads);
	const listed = findAttributeType(signal.name)?.type;
	if (type === undefined || listed === undefined || isWaveform(type)) return type;
	// The catalogue lists `heartbeat` as an ECG, but people also use it for a heart rate.
	const isRate =
		signal.unit !== null || ((signal.rateHz ?? 0) < MIN_WAVEFORM_HZ && !contradicts(type, values));
	return type !== listed && isRate ? type : undefined;
}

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

/** Gives each numeric signal of a recording its type: the user's, else the file's, else a guess from its name. */
export async function* withTypes(
	blocks: AsyncIterable<SampleBlock>,
	file: string,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const signals = new Map<Signal, Signal>();
	const [guesses, unknown] = [new Set<string>(), new Set<string>()];
	const typed = ({ signal: read, times, values }: SampleBlock): Signal => {
		const [signal, bare] = values instanceof Float64Array ? splitUnit(read) : [read, read.name];
		const { fields, name, rateHz } = signal;
		const chosen = reading.correctionOf(name)?.type;
		const isNumeric = values instanceof Float64Array && fields === undefined;
		if (chosen !== undefined && isNumeric) return { ...signal, type: chosen };
		if (chosen !== undefined)
			reading.note("option_unused", phrase`${file}: "${name}" is not numeric, so its type was not changed.`);
		noteChannel(name, reading);
		if (!isNumeric || signal.type !== undefined) return signal;
		const hz = rateHz ?? measuredRateHz(times);
		const isUnlisted = !signal.attributeId && findAttributeType(name.replaceAll(" ", "_")) === undefined;
		// A column without a header is named after its file.
		const isIndex = !reading.isSingle && values[1] === 1 && isCounter(values);
		const isUntitled = (name !== baseName(file) || isIndex) && name.replace(/ \d+$/, "") === baseName(file);
		const measured = { ...signal, rateHz: hz };
		const named = isUntitled ? undefined : typeOfName(measured, bare, values, reading);
		const isMisnamed = signal.unit === null && !signal.attributeId && contradicts(named ?? name, values);
		if (isMisnamed)
			reading.note("type_assumed", phrase`${file}: the values of "${name}" do not fit its name.`);
		// People also call the raw signal of a heart rate sensor "heart rate".
		const isRaw = isMisnamed && findAttributeType(named ?? name)?.type === "heartrate";
		const isPlain = isUntitled || (isUnlisted && (isGeneric(bare) || name === baseName(file)));
		// Breathing and skin conductance are also recorded as a force, a flow or a resistance.
		const isIndirect = /rate|level|heart|^.$/i.test(bare) || /resp|eda/.test(waveformOfFile(file) ?? "");
		const isSole = reading.isSingle && isUnlisted && isIndirect;
		const isVague = isMisnamed ? isRaw : named === undefined && (isPlain || isSole);
		// The name of the only signal can still contradict that of its file, as `quality` does in `ecg.csv`.
		const source = isPlain || isRaw ? file : `${baseName(file)} ${bare}.csv`;
		const type = isVague
			? typeOfFile(source, measured, values, reading.isSingle)
			: isMisnamed
				? undefined
				: named;
		if (type === undefined && (isVague || isUnlisted) && (hz ?? 0) >= MIN_WAVEFORM_HZ) unknown.add(name);
		if (type === undefined)
			return isMisnamed || (isUntitled && !isUnlisted) ? { ...signal, type: OTHER_NUMBER.type } : signal;
		if (name.toLowerCase() !== type) guesses.add(`${name} (${type})`);
		return { ...signal, type };
	};
	try {
		for await (const block of blocks) {
			if (block.times.length > 0 && !signals.has(block.signal)) signals.set(block.signal, typed(block));
			const signal = signals.get(block.signal) ?? block.signal;
			const { fields, type } = findAttributeType(signal.type ?? signal.name) ?? OTHER_NUMBER;
			const code =
				type === "rr" ? undefined : fields[0]?.unknown?.find((each) => block.values.includes(each));
			if (code !== undefined)
				reading.note(
					"type_assumed",
					phrase`${file}: "${signal.name}" contains ${code}, which devices write if they have no value.`,
				);
			yield { ...block, signal };
		}
	} finally {
		// A preview stops reading early, and needs the note too.
		const [guessed, untyped] = [guesses, unknown].map((names) => [...names].slice(0, 100).join(", "));
		if (guessed)
			reading.note("type_assumed", phrase`${file}: these types were guessed from names: ${guessed}.`);
		if (untyped)
			reading.note(
				"type_assumed",
				phrase`${file}: these signals have no type, which an analysis needs: ${untyped}.`,
			);
	}
}
