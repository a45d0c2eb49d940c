import { DAY_S } from "@sensocto/protocol";
import { deriveSeed } from "../random/hash.ts";
import { meanReverting } from "../random/mean-reverting.ts";
import type { ToneNoise } from "../random/tone-noise.ts";

const HOUR_S = 3_600;

/** Daylight and cloud parameters of a location. */
export interface SkyOptions {
	/** Hour (UTC) at which the sun is highest. */
	peakHour: number;
	/** Time from sunrise to sunset, h. */
	daylightHours: number;
	/** Cloudiness: 0 for a clear day, 1 for dense and broken clouds. */
	clouds: number;
}

/** Sun and clouds as a function of time. */
export class Sky {
	readonly #options: SkyOptions;
	readonly #slow: ToneNoise;
	readonly #fast: ToneNoise;

	constructor(seed: number, options: SkyOptions) {
		this.#options = options;
		this.#slow = meanReverting(deriveSeed(seed, "cloud cover"), 1, 5_400);
		this.#fast = meanReverting(deriveSeed(seed, "single clouds"), 1, 90);
	}

	/** Returns the sun's elevation as a fraction of its maximum; 0 at night. */
	sunAt(timeS: number): number {
		const { daylightHours, peakHour } = this.#options;
		const hours = (((timeS / HOUR_S - peakHour + 12) % 24) + 24) % 24;
		return (
			Math.max(0, Math.cos((Math.PI * (hours - 12)) / daylightHours)) *
			Number(Math.abs(hours - 12) < daylightHours / 2)
		);
	}

	/** Returns the fraction of sunlight that passes through the clouds, in (0, 1]. */
	clearnessAt(timeS: number): number {
		const cover = this.#options.clouds * (0.75 + 0.5 * this.#slow.at(timeS) + 0.35 * this.#fast.at(timeS));
		return Math.exp(-1.6 * Math.max(0, cover));
	}
}

/** Returns a daily cycle between −1 and 1 that peaks at the given hour (UTC). */
export function dailyCurve(timeS: number, peakHour: number): number {
	return Math.cos((2 * Math.PI * ((timeS - peakHour * HOUR_S) % DAY_S)) / DAY_S);
}
