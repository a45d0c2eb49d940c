import type { Signal } from "../recording/recording.ts";
import type { TrackSignal } from "../track/track-points.ts";

/** Numbers of the messages that are read. */
export const MESSAGES = {
	record: 20,
	event: 21,
	monitoring: 55,
	hrv: 78,
	hr: 132,
	fieldDescription: 206,
} as const;

/** Messages that only identify the file or its creator. */
export const IDENTIFYING: ReadonlySet<number> = new Set([0, 49, 207]);

/** Names of common messages that are not imported. */
export const MESSAGE_NAMES: Readonly<Record<number, string>> = {
	2: "device_settings",
	3: "user_profile",
	7: "zones_target",
	12: "sport",
	18: "session",
	19: "lap",
	21: "event",
	23: "device_info",
	34: "activity",
	55: "monitoring",
	101: "length",
	164: "gyroscope_data",
	165: "accelerometer_data",
	216: "time_in_zone",
	227: "stress_level",
};

/** Record fields with their signal and scale. Enhanced fields are listed later, so they take precedence. */
export const TRACK_FIELDS: readonly (readonly [field: number, signal: TrackSignal, scale: number])[] = [
	[3, "heartrate", 1],
	[4, "cadence", 1],
	[5, "distance", 100],
	[6, "speed", 1_000],
	[73, "speed", 1_000],
	[7, "power", 1],
	[13, "temperature", 1],
];

/** A field whose value is the stored number / scale − offset. */
export interface ScaledField {
	readonly signal: Signal;
	readonly scale: number;
	readonly offset?: number;
}

const field = (name: string, unit: string, scale: number, type = "numeric"): ScaledField => ({
	signal: { name, unit, type, rateHz: null },
	scale,
});

/** Record fields that only FIT has, by field number. */
export const OTHER_FIELDS: ReadonlyMap<number, ScaledField> = new Map([
	[9, field("Grade", "%", 100)],
	[29, field("Accumulated power", "W", 1)],
	[32, field("Vertical speed", "m/s", 1_000)],
	[33, field("Calories", "kcal", 1)],
	[39, field("Vertical oscillation", "mm", 10)],
	[40, field("Stance time percent", "%", 100)],
	[41, field("Stance time", "ms", 10)],
	[53, field("Fractional cadence", "/min", 128)],
	[54, field("Total haemoglobin", "g/dL", 100)],
	[57, field("Muscle oxygen saturation", "%", 10)],
	[83, field("Vertical ratio", "%", 100)],
	[84, field("Stance time balance", "%", 100)],
	[85, field("Step length", "mm", 10)],
	[108, field("Respiration rate", "/min", 100, "breathing_rate")],
	[139, field("Core temperature", "°C", 100, "temperature")],
]);

/** All record fields that are read: the above, position, altitude, packed speed and distance, and the timestamp. */
export const READ_FIELDS: ReadonlySet<number> = new Set([
	...TRACK_FIELDS.map(([number]) => number),
	...OTHER_FIELDS.keys(),
	0,
	1,
	2,
	78,
	8,
	253,
]);
