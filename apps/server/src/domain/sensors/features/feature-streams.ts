import {
	type AttributeType,
	isFeedbackSignal,
	NUMERIC,
	OTHER_NUMBER,
	type Range,
	rangeIn,
} from "@sensocto/protocol";
import type { NoveltyStream } from "../../../bio/novelty/novelty-stream.ts";
import type { Attribute } from "../../samples/attribute.ts";

/** Types whose values are not magnitudes: locations, angles that wrap around, cumulative counters and gaze. */
const UNWATCHED: ReadonlySet<string> = new Set([
	"geolocation",
	"heading",
	"current_direction",
	"euler",
	"quaternion",
	"eye_gaze",
	"steps",
	"calories",
	"distance",
	"uptime",
	"body_location",
	"color",
]);

/** Whether novelty detection applies to attributes of this type. */
export function isWatched(type: AttributeType): boolean {
	return type.shape !== "structured" && type.delivery !== "event" && !UNWATCHED.has(type.type);
}

/** Whether a device derives this attribute to rate its own signal, or for a feedback. Its jumps are not unusual measurements. */
export function isSourceState({ id, meta, type }: Attribute): boolean {
	const isState = type.type === "signal_quality" || isFeedbackSignal(id);
	return isState && meta.provenance === "derived" && meta.derivedFrom === null;
}

/** How a sample is reduced to one number: the value itself, a vector's magnitude, or its first component. */
export type Reading = "value" | "magnitude" | "first";

/**
 * Returns the {@link Reading} for a type. The first component is used if the components have different units, or if the
 * type accepts a bare number as its first component.
 */
export function readingOf(type: AttributeType): Reading {
	if (type.shape === "scalar") return "value";
	const mixed = type.fields.some(({ states, unit }) => states !== undefined || unit !== undefined);
	return mixed || type.bare ? "first" : "magnitude";
}

/** Returns the stream of an attribute's raw values. */
export function valueStream(sensorId: string, attribute: Attribute): NoveltyStream {
	const { meta, type } = attribute;
	const reading = readingOf(type);
	return {
		...about(sensorId, attribute),
		feature: reading,
		detectsOutliers: true,
		flatLine: meta.provenance !== "derived",
		plausible: plausibleIn(attribute),
		...(reading === "magnitude" && { least: 0 }),
	};
}

/** Returns an attribute's plausible range in its own unit, or null if it has none. */
function plausibleIn({ type, unit }: Attribute): Range | null {
	const isUnitUnknown = unit === null && type.unit !== null;
	return readingOf(type) === "magnitude" || isUnitUnknown ? null : (rangeIn(type, "plausible", unit) ?? null);
}

/** The per-second feature streams of a fast signal: strength, activity and peak. */
export interface FeatureStreams {
	/** Root mean square. */
	readonly rms: NoveltyStream;
	/** Sum of the absolute differences of consecutive samples, per second. */
	readonly lineLength: NoveltyStream;
	/** The value furthest from zero; null for types without a plausible range. */
	readonly peak: NoveltyStream | null;
}

/** Returns the feature streams of an attribute. */
export function featureStreams(sensorId: string, attribute: Attribute): FeatureStreams {
	const { meta, type } = attribute;
	const base = about(sensorId, attribute);
	const plausible = plausibleIn(attribute);
	const perSecond = base.unit === null ? null : `${base.unit}/s`;
	return {
		rms: {
			...base,
			feature: "rms",
			least: 0,
			label: type.waveform ? `${base.label} strength` : base.label,
			detectsOutliers: true,
			flatLine: false,
			plausible: null,
		},
		lineLength: {
			...base,
			feature: "line length",
			least: 0,
			label: `${base.label} activity`,
			unit: perSecond,
			digits: Math.max(0, base.digits - 1),
			step: 10 * base.step,
			detectsOutliers: true,
			flatLine: meta.provenance !== "derived",
			plausible: null,
		},
		peak: plausible && { ...base, feature: "peak", detectsOutliers: false, flatLine: false, plausible },
	};
}

function about(sensorId: string, { id, meta, type }: Attribute) {
	const field = readingOf(type) === "first" ? type.fields[0] : undefined;
	const digits = field?.digits ?? type.digits;
	return {
		sensorId,
		attributeId: id,
		derivedFrom: meta.derivedFrom,
		label: inSentence(meta.displayName ?? type.title),
		unit: field?.unit ?? meta.unit,
		digits,
		// Values of an unknown type can have any scale.
		step: type === NUMERIC || type === OTHER_NUMBER ? 0 : 10 ** -digits,
	};
}

/** Adapts a name for use inside a sentence: `Heart rate` becomes lower case, `ECG` is unchanged. */
function inSentence(name: string): string {
	const [first = "", second = ""] = name;
	return second === second.toLowerCase() ? first.toLowerCase() + name.slice(first.length) : name;
}
