import { z } from "zod";

/** Default parameters of a quantity that drifts around a mean. */
export interface SlowValueDefaults {
	mean: number;
	spread?: number;
	sd: number;
	tau_s: number;
	diurnal?: number;
	noise?: number;
	min?: number;
	max?: number;
	digits: number;
}

/** Returns the parameter schema of a drifting quantity, with the given defaults. */
export function slowValue(defaults: SlowValueDefaults) {
	const size = (value = 0) => z.number().min(0).default(value);
	return z.strictObject({
		/** Long-term mean, and its standard deviation between devices. */
		mean: z.number().default(defaults.mean),
		spread: size(defaults.spread),
		/** Size of the mean-reverting variation (one standard deviation) and its time constant in s. */
		sd: size(defaults.sd),
		tau_s: z.number().positive().max(1e7).default(defaults.tau_s),
		/** Amplitude of the daily cycle and the hour (UTC) of its maximum. */
		diurnal: z.number().default(defaults.diurnal ?? 0),
		peak_hour: z.number().min(0).max(24).default(14),
		/** Noise of each reading, one standard deviation. */
		noise: size(defaults.noise),
		min: z.number().default(defaults.min ?? -1e12),
		max: z.number().default(defaults.max ?? 1e12),
		digits: z.int().min(0).max(6).default(defaults.digits),
	});
}
