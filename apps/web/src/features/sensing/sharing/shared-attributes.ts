import type { AttributeDescription } from "@sensocto/client";
import { FEEDBACK_SIGNALS, FEEDBACK_STEP_MS } from "@sensocto/protocol";

const QUALITY = { attribute_type: "signal_quality", sampling_rate: 1, provenance: "derived" } as const;
const STATE = { attribute_type: "structured", sampling_rate: 1, provenance: "derived" } as const;
const FEEDBACK = {
	attribute_type: "numeric",
	sampling_rate: 1_000 / FEEDBACK_STEP_MS,
	provenance: "derived",
} as const;

/** Attribute metadata that this client declares to the server. A source can declare another sampling rate. */
export const DESCRIPTIONS = {
	accelerometer: { attribute_type: "accelerometer", sampling_rate: 10 },
	gyroscope: { attribute_type: "gyroscope", sampling_rate: 10 },
	euler: { attribute_type: "euler", sampling_rate: 10 },
	respiration: { attribute_type: "respiration", sampling_rate: 10, provenance: "derived" },
	ppg: { attribute_type: "ppg", sampling_rate: 30 },
	pulse: {
		attribute_type: "heartrate",
		sampling_rate: 1,
		display_name: "Heart rate by fingertip",
		provenance: "derived",
	},
	pulse_interval: {
		attribute_type: "rr",
		sampling_rate: 1,
		display_name: "Beat-to-beat interval by fingertip",
		provenance: "derived",
	},
	heartrate: { attribute_type: "heartrate", sampling_rate: 1 },
	rr: { attribute_type: "rr", sampling_rate: 1 },
	strap_pulse_interval: {
		attribute_type: "rr",
		sampling_rate: 1,
		display_name: "Beat-to-beat interval by armband",
	},
	ecg: { attribute_type: "ecg", sampling_rate: 130, unit: "mV" },
	breath_quality: { ...QUALITY, display_name: "Breathing signal quality" },
	fingertip_quality: { ...QUALITY, display_name: "Fingertip signal quality" },
	strap_quality: { ...QUALITY, display_name: "Chest strap signal quality" },
	breath_state: { ...STATE, display_name: "Breathing signal state" },
	fingertip_state: { ...STATE, display_name: "Fingertip signal state" },
	strap_state: { ...STATE, display_name: "Chest strap signal state" },
	[FEEDBACK_SIGNALS.level]: { ...FEEDBACK, display_name: "Feedback level" },
	[FEEDBACK_SIGNALS.target]: { ...FEEDBACK, display_name: "Feedback target" },
	[FEEDBACK_SIGNALS.onTarget]: { ...FEEDBACK, display_name: "Time on target", unit: "%" },
	[FEEDBACK_SIGNALS.baseline]: { ...FEEDBACK, sampling_rate: 1, display_name: "Feedback baseline" },
	[FEEDBACK_SIGNALS.state]: { ...STATE, display_name: "Feedback state" },
	[FEEDBACK_SIGNALS.channel]: { ...STATE, display_name: "Feedback channel" },
	geolocation: { attribute_type: "geolocation", sampling_rate: 1 },
	microphone: { attribute_type: "microphone", sampling_rate: 5 },
	battery: { attribute_type: "battery", sampling_rate: 1 / 60 },
} as const satisfies Readonly<Record<string, AttributeDescription>>;

/** An attribute that this client can send. */
export type SharedAttribute = keyof typeof DESCRIPTIONS;

/** Attributes that are downsampled while attention is low. */
export const DOWNSAMPLED: ReadonlySet<string> = new Set<SharedAttribute>([
	"accelerometer",
	"gyroscope",
	"euler",
]);
