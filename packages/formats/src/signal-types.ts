import { findAttributeType, guessSignalType, isEcgLead, OTHER_NUMBER, phrase } from "@sensocto/protocol";
import { baseName } from "./base-name.ts";
import { BEAT_NAME, typicalInterval } from "./heart/beat-signals.ts";
import { measuredRateHz } from "./measured-rate.ts";
import type { Reading, SampleBlock, Signal } from "./recording.ts";

/** Column names that do not say what was measured. */
const GENERIC_NAME =
	/^(?:(?:raw|adc|sensor|avg)[-_ ]?)?(?:values?|(?:fp|int)?val|samples?|data|signal|reading|raw|adc|amplitude|voltage|mv)$/i;

/** A unit that ends a name, as in `voltage_mV`. Units that are also words or axes, such as `g` and `C`, are excluded. */
const UNIT_SUFFIX = /(?<=.)[-_ ](?:[muµ][Vv]|(?<=[Vv]oltage.)[Vv]|[uµ]S|bpm|BPM|mmHg|[hk]Pa)$/;

/** Names of a heart rate that the catalogue does not list. */
const HEART_RATE_NAME =
	/^(?:(?:avg|average|mean|inst(?:ant(?:aneous)?)?)[-_ ]?)?(?:hr|pulse?|(?:heart|pulse|ecg|ppg)[-_ ]?rate)(?:[-_ ]?(?:avg|average|mean|value|bpm))?$/i;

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

/** Returns a signal with the unit that ends its name, and the name without that unit. */
function splitUnit(signal: Signal): [Signal, string] {
	const suffix = signal.unit === null && !signal.attributeId && UNIT_SUFFIX.exec(signal.name);
	if (!suffix) return [signal, signal.name];
	const unit = suffix[0].slice(1).replace("v", "V").replace("u", "µ").replace("BPM", "bpm");
	return [{ ...signal, unit }, signal.name.slice(0, suffix.index)];
}

/** Returns the type of waveform that the name of a file denotes. Unlike a column name, it often has further words. */
export function waveformOfFile(file: string, rateHz: number | null = null): string | undefined {
	const name = baseName(file);
	if (/(?<![a-z])(?:rri|nni?|ppi)(?![a-z])/i.test(name)) return undefined;
	const guess = (text: string) => guessSignalType({ name: text, rateHz, unit: null });
	return guess(name) ?? guess(name.replace(/^.*(?=pulse)/i, ""));
}

/** Returns whether values ascend like sample numbers or times. */
const isCounter = (values: Float64Array): boolean =>
	values.filter((value, at) => !(value <= values[at - 1]!)).length > 0.9 * values.length;

/** Guesses the type of a signal from the name of its file. */
function typeOfFile(file: string, values: Float64Array, rateHz: number | null): string | undefined {
	if (isCounter(values)) return undefined;
	const name = baseName(file);
	const isHeartRate =
		/heart.?rate|(?<![a-z])(?:hr|bpm|pulse?)(?![a-z])/i.test(name) && !/variab|hrv|zone/i.test(name);
	if ((rateHz ?? 0) >= MIN_WAVEFORM_HZ) return waveformOfFile(file, rateHz);
	return isHeartRate && !contradicts("heartrate", values) ? "heartrate" : undefined;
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
		reading.hasLeads ||= isEcgLead(name);
		if (!isNumeric || signal.type !== undefined) return signal;
		const hz = rateHz ?? measuredRateHz(times);
		const isUnlisted = !signal.attributeId && findAttributeType(name.replaceAll(" ", "_")) === undefined;
		const isHeartRate =
			isUnlisted && HEART_RATE_NAME.test(bare) && /^(?:bpm|.*min)?$/i.test(signal.unit ?? "");
		const named =
			guessSignalType({ ...signal, name: bare, rateHz: hz }, reading.hasLeads) ??
			(isHeartRate ? "heartrate" : undefined);
		const isMisnamed = signal.unit === null && !signal.attributeId && contradicts(named ?? name, values);
		if (isMisnamed)
			reading.note("type_assumed", phrase`${file}: the values of "${name}" do not fit its name.`);
		// People also call the raw signal of a heart rate sensor "heart rate".
		const isRaw = isMisnamed && findAttributeType(named ?? name)?.type === "heartrate";
		// A column without a header is named after its file.
		const isUntitled =
			(named === undefined || (name !== baseName(file) && isCounter(values))) &&
			isUnlisted &&
			name.replace(/ \d+$/, "") === baseName(file);
		const isVague = isMisnamed ? isRaw : isUntitled || GENERIC_NAME.test(bare);
		const type = isVague ? typeOfFile(file, values, hz) : isMisnamed ? undefined : named;
		if (type === undefined && (isVague || isUnlisted) && (hz ?? 0) >= MIN_WAVEFORM_HZ) unknown.add(name);
		if (type === undefined) return isMisnamed ? { ...signal, type: OTHER_NUMBER.type } : signal;
		if (name.toLowerCase() !== type) guesses.add(`${name} (${type})`);
		return { ...signal, type };
	};
	try {
		for await (const block of blocks) {
			if (block.times.length > 0 && !signals.has(block.signal)) signals.set(block.signal, typed(block));
			yield { ...block, signal: signals.get(block.signal) ?? block.signal };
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
