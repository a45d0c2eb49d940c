import { BatteryGenerator, readBatteryState } from "../generators/battery-generator.ts";
import { ButtonGenerator } from "../generators/button-generator.ts";
import { EcgGenerator } from "../generators/ecg-generator.ts";
import { EegEyesGenerator, EegGenerator } from "../generators/eeg-generator.ts";
import { EYE_VIEWS, EyeGenerator, type EyeView } from "../generators/eye-generator.ts";
import { GasGenerator } from "../generators/gas-generator.ts";
import type { Generator } from "../generators/generator.ts";
import { GeolocationGenerator } from "../generators/geolocation-generator.ts";
import { ClimateGenerator, GreenhouseControlGenerator } from "../generators/greenhouse-generators.ts";
import { HeartRateGenerator } from "../generators/heart-rate-generator.ts";
import { HrvGenerator } from "../generators/hrv-generator.ts";
import { LightGenerator } from "../generators/light-generator.ts";
import { MOTION_VIEWS, MotionGenerator, type MotionView } from "../generators/motion-generator.ts";
import { PpgGenerator } from "../generators/ppg-generator.ts";
import { RecordingGenerator } from "../generators/recording-generator.ts";
import { RespirationGenerator } from "../generators/respiration-generator.ts";
import { RrGenerator } from "../generators/rr-generator.ts";
import { SEA_QUANTITIES, SeaGenerator, type SeaQuantity } from "../generators/sea-generator.ts";
import { SkeletonGenerator } from "../generators/skeleton-generator.ts";
import { SlowValueGenerator } from "../generators/slow-value-generator.ts";
import { SoundLevelGenerator } from "../generators/sound-level-generator.ts";
import { Spo2Generator } from "../generators/spo2-generator.ts";
import { StepsGenerator } from "../generators/steps-generator.ts";
import { TapGenerator } from "../generators/tap-generator.ts";
import type { GreenhouseControl } from "../greenhouse/greenhouse.ts";
import { RECORDED_WAVEFORMS } from "../recordings/recording-catalogue.ts";
import type { RecordingStore } from "../recordings/recording-store.ts";
import type { GeneratorName, GeneratorParams } from "../scenario/generator-params.ts";
import type { Subject } from "../subject/subject.ts";
import { ProceduralTrack } from "../tracks/procedural-track.ts";
import { readTrackState } from "../tracks/track.ts";
import { TrackPlayback } from "../tracks/track-playback.ts";

export interface GeneratorContext {
	/** Seed of the attribute. */
	seed: number;
	subject: Subject;
	recordings: RecordingStore;
	/** Signal time at the start of the run, seconds since the simulation's epoch. */
	startS: number;
	/** Time of the attribute's sample 0, seconds since the simulation's epoch. */
	originS: number;
	/** State saved by an earlier run. */
	saved?: unknown;
}

/** Creates a generator from validated parameters. */
export type GeneratorFactory<Name extends GeneratorName> = (
	params: GeneratorParams<Name>,
	context: GeneratorContext,
) => Generator | Promise<Generator>;

const slow = (params: GeneratorParams<"numeric">, { seed }: GeneratorContext): Generator =>
	new SlowValueGenerator(seed, params);

const gas = (params: GeneratorParams<"gas">, { seed }: GeneratorContext): Generator =>
	new GasGenerator(seed, params);

const greenhouseControl =
	(name: GreenhouseControl) =>
	(_: object, { saved, subject }: GeneratorContext): Generator =>
		new GreenhouseControlGenerator(subject.greenhouse, name, saved);

/**
 * Builds one factory per view. A view is one of several attributes that derive from one model, such as gaze and blinks.
 */
function views<View extends string, Params>(
	names: readonly View[],
	make: (view: View, params: Params, context: GeneratorContext) => Generator,
): Record<View, (params: Params, context: GeneratorContext) => Generator> {
	const factories = names.map((view) => [
		view,
		(params: Params, context: GeneratorContext) => make(view, params, context),
	]);
	return Object.fromEntries(factories) as Record<
		View,
		(params: Params, context: GeneratorContext) => Generator
	>;
}

/** Factories by generator name. */
export const GENERATOR_FACTORIES: { readonly [Name in GeneratorName]: GeneratorFactory<Name> } = {
	ecg: (params, { seed, subject }) => new EcgGenerator(subject.person, seed, params),
	eeg: (_, { seed, subject }) => new EegGenerator(subject.seed, seed),
	eeg_eyes: (_, { subject }) => new EegEyesGenerator(subject.seed),
	heartrate: (_, { subject }) => new HeartRateGenerator(subject.person),
	rr: (_, { subject }) => new RrGenerator(subject.person),
	hrv: (params, { subject }) => new HrvGenerator(subject.person, params),
	ppg: (params, { seed, subject }) => new PpgGenerator(subject.person, seed, params),
	respiration: (params, { seed, subject }) => new RespirationGenerator(subject.person, seed, params),
	spo2: (params, { seed, subject }) => new Spo2Generator(subject.person, seed, params),
	temperature: slow,
	humidity: slow,
	pressure: slow,
	numeric: slow,
	nitrate: slow,
	phosphate: slow,
	ammonia: slow,
	alkalinity: slow,
	light: (params, { seed }) => new LightGenerator(seed, params),
	sound_level: (params, { seed }) => new SoundLevelGenerator(seed, params),
	gas,
	air_quality: gas,
	button: (params, { seed }) => new ButtonGenerator(seed, params),
	tap: (params, { seed }) => new TapGenerator(seed, params),
	steps: (params, { seed }) => new StepsGenerator(seed, params),
	skeleton: (params, { seed }) => new SkeletonGenerator(seed, params),
	...views(MOTION_VIEWS, (view: MotionView, params: { noise?: number }, { seed, subject }) => {
		return new MotionGenerator(subject.body, view, seed, { noise: params.noise ?? 1 });
	}),
	...views(EYE_VIEWS, (view: EyeView, _: object, { subject }) => new EyeGenerator(subject.eyes, view)),
	...views(Object.keys(SEA_QUANTITIES) as SeaQuantity[], (quantity, _: object, { subject }) => {
		return new SeaGenerator(subject.sea, quantity);
	}),
	greenhouse_temperature: (_, { seed, subject }) =>
		new ClimateGenerator(subject.greenhouse, "temperature", seed),
	greenhouse_humidity: (_, { seed, subject }) => new ClimateGenerator(subject.greenhouse, "humidity", seed),
	greenhouse_fan: greenhouseControl("fan"),
	greenhouse_vent: greenhouseControl("vent"),
	greenhouse_shade: greenhouseControl("shade"),
	greenhouse_mist: greenhouseControl("mist"),
	battery: (params, { saved, startS }) => {
		const fresh = { level: params.start, charging: false, at_s: startS };
		return new BatteryGenerator(params, readBatteryState(saved) ?? fresh);
	},
	geolocation: ({ accuracy, radius_m, speed, ...where }, { saved, seed, subject }) => {
		const track = new ProceduralTrack({
			...where,
			seed: subject.seed,
			saved: readTrackState(saved),
			...(radius_m === undefined ? {} : { radiusM: radius_m }),
			...(speed === undefined ? {} : { speedMps: speed }),
		});
		return new GeolocationGenerator(track, seed, accuracy);
	},
	recording: async ({ recording }, { originS, recordings }) => {
		const rateHz = RECORDED_WAVEFORMS[recording]!.rateHz;
		return new RecordingGenerator(await recordings.waveform(recording), rateHz, originS);
	},
	track: async ({ accuracy, max_speed, recording, speed }, { saved, recordings, seed }) => {
		const points = await recordings.track(recording);
		const options = { speedMps: speed, maxSpeedMps: max_speed, saved: readTrackState(saved) };
		return new GeolocationGenerator(new TrackPlayback(points, options), seed, accuracy);
	},
};
