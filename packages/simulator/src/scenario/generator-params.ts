import { z } from "zod";
import { RECORDED_WAVEFORMS } from "../recordings/recording-catalogue.ts";
import { BODY_PARAMS, BODY_RATES_HZ } from "./params/body-params.ts";
import { MOVEMENT_PARAMS, MOVEMENT_RATES_HZ } from "./params/movement-params.ts";
import { SURROUNDINGS_PARAMS, SURROUNDINGS_RATES_HZ } from "./params/surroundings-params.ts";

/**
 * Parameter schemas with defaults, by generator name.
 *
 * An attribute uses the generator named after its type unless it specifies another.
 */
export const GENERATOR_PARAMS = {
	...BODY_PARAMS,
	...SURROUNDINGS_PARAMS,
	...MOVEMENT_PARAMS,
	recording: z.strictObject({ recording: z.enum(Object.keys(RECORDED_WAVEFORMS) as [string, ...string[]]) }),
} as const;

/** Name of a generator. */
export type GeneratorName = keyof typeof GENERATOR_PARAMS;

/** Validated parameters of a generator. */
export type GeneratorParams<Name extends GeneratorName> = z.infer<(typeof GENERATOR_PARAMS)[Name]>;

/** Event-driven generators. Their rate is the rate at which they poll for events. */
const IRREGULAR: ReadonlySet<GeneratorName> = new Set([
	"rr",
	"button",
	"tap",
	"eye_blink",
	"eye_worn",
	"greenhouse_mist",
]);

/** Returns whether a generator sends samples at a regular rate, as opposed to on events. */
export function isRegular(name: GeneratorName): boolean {
	return !IRREGULAR.has(name);
}

/** Names of all generators. */
export const GENERATOR_NAMES = Object.keys(GENERATOR_PARAMS) as GeneratorName[];

/** A generator name with its validated parameters. */
export type GeneratorSpec = {
	[Name in GeneratorName]: { name: Name; params: GeneratorParams<Name> };
}[GeneratorName];

/** Default sampling rates by generator, Hz. */
export const DEFAULT_RATES_HZ: Readonly<Record<Exclude<GeneratorName, "recording">, number>> = {
	...BODY_RATES_HZ,
	...SURROUNDINGS_RATES_HZ,
	...MOVEMENT_RATES_HZ,
};
