import { roundTo } from "@sensocto/protocol";
import { deriveSeed, noiseAt } from "../random/hash.ts";
import type { GeneratorParams } from "../scenario/generator-params.ts";
import { Sky } from "../sky/sky.ts";
import type { Generator } from "./generator.ts";

/** Generates daylight in lux from the sun's elevation, the cloud cover and a night-time minimum. */
export class LightGenerator implements Generator {
	readonly #params: GeneratorParams<"light">;
	readonly #sky: Sky;
	readonly #noiseSeed: number;

	constructor(seed: number, params: GeneratorParams<"light">) {
		const { clouds, daylight_hours, peak_hour } = params;
		this.#params = params;
		this.#sky = new Sky(seed, { clouds, daylightHours: daylight_hours, peakHour: peak_hour });
		this.#noiseSeed = deriveSeed(seed, "reading");
	}

	sample(index: number, timeS: number): number {
		const { night_lux, noise, peak_lux } = this.#params;
		// Light from a low sun passes through more atmosphere.
		const sun = this.#sky.sunAt(timeS) ** 1.3;
		const lux = night_lux + peak_lux * sun * this.#sky.clearnessAt(timeS);
		const reading = Math.max(0, lux * (1 + noise * noiseAt(this.#noiseSeed, index)));
		return roundTo(reading, reading < 10 ? 1 : 0);
	}
}
