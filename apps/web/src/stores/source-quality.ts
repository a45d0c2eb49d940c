import { type AttributeSummary, isRecord, type SensorSummary } from "@sensocto/protocol";

/** Whether a source measures reliably ("good"), has contact but no reliable values ("weak"), or measures nothing. */
export type SignalQuality = "good" | "weak" | "none";

/**
 * The attribute in which a browser sends the quality of each body source. Its samples are ordinary ones, so they reach
 * exactly the people who may see the signal.
 */
export const QUALITY_ATTRIBUTES = {
	breath: "breath_quality",
	pulse: "fingertip_quality",
	belt: "strap_quality",
} as const;

/** Causes of a source's state other than its contact with the body. */
const SOURCE_REASONS = ["slow", "hidden", "interrupted", "paused", "offline", "ended", "rate_only"] as const;

export type SourceReason = (typeof SOURCE_REASONS)[number];

/** The attribute in which a browser sends `{ reason }` along with the quality, while there is one. */
export const REASON_ATTRIBUTES = {
	breath: "breath_state",
	pulse: "fingertip_state",
	belt: "strap_state",
} as const;

/** A source that measures the body continuously. */
export type BodySource = keyof typeof QUALITY_ATTRIBUTES;

/** The body signals that a device can share with a room. */
export const BODY_SOURCES = Object.keys(QUALITY_ATTRIBUTES) as readonly BodySource[];

/** The value that is sent for each quality. */
export const QUALITY_PERCENT: Readonly<Record<SignalQuality, number>> = { good: 100, weak: 50, none: 0 };

/** A source whose quality is this much older than that of the sensor's other sources has been turned off, in ms. */
const TURNED_OFF_MS = 5_000;

/** A body source of a sensor. */
export interface SharedSource {
	readonly source: BodySource;
	readonly sensorId: string;
	readonly attributeId: string;
	/** The quality in the directory, which can be several seconds old. */
	readonly quality: SignalQuality;
	/** The reason that was sent with that quality. */
	readonly reason: SourceReason | undefined;
}

/** Returns the quality for a received value. */
export function qualityOf(percent: unknown): SignalQuality {
	if (percent === QUALITY_PERCENT.good) return "good";
	return percent === QUALITY_PERCENT.weak ? "weak" : "none";
}

const lastTime = ({ last_value }: AttributeSummary): number => last_value?.timestamp ?? 0;

function reasonOf({ last_value }: AttributeSummary): SourceReason | undefined {
	const payload = last_value?.payload;
	return SOURCE_REASONS.find((reason) => isRecord(payload) && payload.reason === reason);
}

/** Returns the body sources that a sensor is sharing. Only browsers report them. */
export function sharedSources({ attributes, sensor_id }: SensorSummary): SharedSource[] {
	const reported = attributes.filter(({ attribute_type }) => attribute_type === "signal_quality");
	const newest = Math.max(...reported.map(lastTime));
	return BODY_SOURCES.flatMap((source) => {
		const attributeId = QUALITY_ATTRIBUTES[source];
		const attribute = reported.find(({ attribute_id }) => attribute_id === attributeId);
		if (attribute === undefined || newest - lastTime(attribute) > TURNED_OFF_MS) return [];
		const state = attributes.find(({ attribute_id }) => attribute_id === REASON_ATTRIBUTES[source]);
		const reason = state && lastTime(state) >= lastTime(attribute) ? reasonOf(state) : undefined;
		return {
			source,
			sensorId: sensor_id,
			attributeId,
			quality: qualityOf(attribute.last_value?.payload),
			reason,
		};
	});
}
