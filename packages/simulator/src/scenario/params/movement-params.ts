import { z } from "zod";
import { MOVEMENT_NAMES } from "../../pose/keyframes.ts";
import { RECORDED_TRACKS } from "../../recordings/recording-catalogue.ts";
import { TRAVEL_MODES } from "../../tracks/travel-modes.ts";

const speed = z.number().positive().max(300);
const accuracy = z.number().min(0).max(1_000);
const motion = z.strictObject({
	/** Scale factor for the typical sensor noise. */
	noise: z.number().min(0).max(100).default(1),
});
const none = z.strictObject({});

/** Parameters of the generators for device, body and eye movement. */
export const MOVEMENT_PARAMS = {
	imu: motion,
	accelerometer: motion,
	gyroscope: motion,
	magnetometer: motion,
	gravity: none,
	quaternion: none,
	euler: none,
	heading: motion,
	steps: z.strictObject({
		/** Steps per minute while walking. */
		cadence: z.number().min(30).max(220).default(105),
		/** Fraction of waking hours (06:00 to 22:00 UTC) spent walking. */
		walking: z.number().min(0).max(1).default(0.2),
	}),
	skeleton: z.strictObject({
		movements: z.array(z.enum(MOVEMENT_NAMES)).min(1).max(20).default(MOVEMENT_NAMES),
		/** Duration of each movement, s. */
		hold_s: z.number().min(2).max(3_600).default(8),
		/** Noise of each landmark, one standard deviation, as a fraction of the image size. */
		noise: z.number().min(0).max(0.1).default(0.002),
	}),
	eye_gaze: none,
	eye_aperture: none,
	eye_blink: none,
	eye_worn: none,
	geolocation: z.strictObject({
		mode: z.enum(Object.keys(TRAVEL_MODES) as [keyof typeof TRAVEL_MODES]).default("walk"),
		latitude: z.number().min(-85).max(85),
		longitude: z.number().min(-180).max(180),
		radius_m: z.number().min(20).max(200_000).optional(),
		speed: z.number().min(0).max(100).optional(),
		accuracy: accuracy.default(5),
	}),
	track: z.strictObject({
		recording: z.enum(Object.keys(RECORDED_TRACKS) as [string, ...string[]]),
		speed: speed.default(1.2),
		max_speed: speed.default(15),
		accuracy: accuracy.default(0),
	}),
} as const;

/** Default sampling rates, Hz. */
export const MOVEMENT_RATES_HZ = {
	imu: 50,
	accelerometer: 50,
	gyroscope: 50,
	magnetometer: 20,
	gravity: 20,
	quaternion: 20,
	euler: 10,
	heading: 5,
	steps: 1,
	skeleton: 10,
	eye_gaze: 60,
	eye_aperture: 30,
	eye_blink: 50,
	eye_worn: 1,
	geolocation: 1,
	track: 1,
} as const satisfies Record<keyof typeof MOVEMENT_PARAMS, number>;
