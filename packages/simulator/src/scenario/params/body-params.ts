import { z } from "zod";
import { slowValue } from "./slow-value.ts";

/** Parameters of the generators of the heart, the breath and the brain. */
export const BODY_PARAMS = {
	ecg: z.strictObject({
		/** Mains frequency, Hz, and amplitude of the mains hum, mV. */
		mains_hz: z.number().min(0).max(400).default(50),
		mains_mv: z.number().min(0).max(5).default(0.006),
		/** Electrode and muscle noise, one standard deviation, mV. */
		noise_mv: z.number().min(0).max(5).default(0.01),
		/** Baseline wander caused by breathing and movement, mV. */
		wander_mv: z.number().min(0).max(5).default(0.04),
		/** Scale factor for the cardiac signal. */
		gain: z.number().positive().max(10).default(1),
	}),
	eeg: z.strictObject({}),
	eeg_eyes: z.strictObject({}),
	heartrate: z.strictObject({}),
	rr: z.strictObject({}),
	hrv: z.strictObject({
		/** Length of the window over which the statistics are computed, s. */
		window_s: z.number().min(10).max(150).default(60),
	}),
	ppg: z.strictObject({ noise: z.number().min(0).max(1).default(0.004) }),
	respiration: z.strictObject({
		/** Noise of the belt, one standard deviation, in percent of its range. */
		noise: z.number().min(0).max(20).default(0.25),
	}),
	spo2: slowValue({ mean: 97.4, spread: 0.5, sd: 0.6, tau_s: 45, min: 60, max: 100, digits: 1 }).extend({
		/** Drop in saturation caused by a held breath, %. */
		desaturation: z.number().min(0).max(30).default(3),
	}),
} as const;

/** Default sampling rates, Hz. */
export const BODY_RATES_HZ = {
	ecg: 250,
	eeg: 250,
	eeg_eyes: 1,
	heartrate: 1,
	rr: 10,
	hrv: 0.2,
	ppg: 64,
	respiration: 25,
	spo2: 1,
} as const satisfies Record<keyof typeof BODY_PARAMS, number>;
