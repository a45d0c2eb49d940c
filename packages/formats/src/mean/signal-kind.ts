import { turnOf, typeOfAttribute } from "@sensocto/protocol";

/** What a signal's values are, which decides their mean. A numeric marker is a trigger code. */
export type SignalKind = "level" | "angle" | "state" | "marker";

/** The properties of a signal that decide its kind. */
export interface DescribedSignal {
	readonly attributeId: string;
	readonly attributeType: string;
	readonly unit: string | null;
	readonly rateHz: number | null;
	readonly precision: 32 | 64 | "json";
	/** Whether the user has chosen to treat the numbers as trigger codes. */
	readonly isTrigger?: boolean | undefined;
}

/** Minimum rate of a trigger channel, which is sampled continuously with an amplifier's other channels. In Hz. */
export const MIN_CHANNEL_HZ = 10;

/** No stream of events has this many codes per second. */
const MAX_CODES_HZ = 100;

/** Number of leading values from which a curve is recognised. */
const CURVE_SAMPLES = 10_000;

/** These match whole names or their last word, because `trigger_count` is a level. */
const CODE_NAME = /(^|[^a-z])(markers?|triggers?|trig|stim|sti|stimulus|event[ _-]?codes?)[ _-]?\d*$/i;
const LABEL_NAME = /(^|[^a-z])(annotations?|events?)$/i;

/** Returns the kind of a signal, or of one field of a vector. */
export function kindOf(signal: DescribedSignal, field = 0): SignalKind {
	const { attributeId, attributeType, precision, rateHz } = signal;
	const { fields, tile, type, unit } = typeOfAttribute({
		attribute_id: attributeId,
		attribute_type: attributeType,
	});
	if (type === "button" || type === "tap") return "marker";
	if (precision === "json")
		return CODE_NAME.test(attributeId) || LABEL_NAME.test(attributeId) ? "marker" : "state";
	// BioSemi's trigger channel is named Status. A slow signal of that name is a level.
	const isStatus = attributeId.toLowerCase() === "status" && (rateHz ?? 0) >= MIN_CHANNEL_HZ;
	if (signal.isTrigger || isStatus || (fields.length === 1 && CODE_NAME.test(attributeId))) return "marker";
	if (tile === "event" || tile === "text" || fields[field]?.states !== undefined) return "state";
	return turnOf(fields[field]?.unit ?? signal.unit ?? unit) === undefined ? "level" : "angle";
}

/** Whether a signal with a trigger's name is a curve, such as a photodiode's: most values differ, and cannot all be codes. */
export function isCurve(values: ArrayLike<number>, rateHz: number): boolean {
	if (rateHz < MIN_CHANNEL_HZ) return false;
	const count = Math.min(values.length, CURVE_SAMPLES);
	let [changes, hasFractions] = [0, false];
	for (let index = 1; index < count; index++) {
		if (!Object.is(values[index], values[index - 1])) changes++;
		hasFractions ||= Math.abs(values[index]! % 1) > 0;
	}
	return 2 * changes > count && (hasFractions || rateHz >= MAX_CODES_HZ);
}
