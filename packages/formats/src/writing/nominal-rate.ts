import { type Sampling, WAVEFORM_HZ } from "./sample-grid.ts";
import { isTrigger } from "./triggers.ts";

/** Maximum difference between a measured rate and the nominal one at which it is written, as a fraction. */
const MAX_DEVIATION = 0.001;

/** The rates of an amplifier that is written at its nominal one, in Hz. */
export interface AmplifierRates {
	readonly nominalHz: number;
	readonly measuredHz: number;
}

/** An evenly sampled signal in a file. Its `rateHz` is the rate of its slots on the clock of the samples. */
export interface FileSampling extends Sampling {
	/** The rate that the file states. */
	readonly fileHz: number;
}

/** The time axis of a file with evenly sampled signals. */
export interface FileTiming {
	/** In the given order. */
	readonly samplings: readonly FileSampling[];
	/** The fastest waveform, if all waveforms are from one sensor. Events are placed on its samples. */
	readonly lead: FileSampling | undefined;
	/** Present if the file's time runs at another pace than the clock of the samples. */
	readonly rates: AmplifierRates | undefined;
	/** Seconds in the file per second on the clock of the samples. */
	readonly timeScale: number;
}

/**
 * Lets a file's time follow the crystal of its amplifier, so that all recordings of that model have the same rate. Every
 * time in the file is scaled alike, so its signals stay in step. Several amplifiers have no common crystal, and keep
 * their measured rates.
 */
export function fileTimingOf(found: readonly Sampling[]): FileTiming {
	const waveforms = found.filter(({ rateHz, signal }) => rateHz >= WAVEFORM_HZ && !isTrigger(signal));
	const isOne = new Set(waveforms.map(({ signal }) => signal.sensorId)).size === 1;
	const lead = isOne ? waveforms.reduce((a, b) => (b.rateHz > a.rateHz ? b : a)) : undefined;
	const rates = lead && ratesOf(lead);
	const timeScale = rates === undefined ? 1 : rates.measuredHz / rates.nominalHz;
	const samplings = found.map((sampling): FileSampling => {
		if (rates === undefined) return { ...sampling, fileHz: sampling.rateHz };
		const { firstMs, lastMs, maxShiftMs, measuredHz } = sampling;
		const scaledHz = measuredHz / timeScale;
		const nominalHz = sampling === lead ? rates.nominalHz : nominalRateOf(scaledHz, sampling);
		const fits = (hz: number): boolean => Math.abs(scaledHz / hz - 1) * (lastMs - firstMs) < maxShiftMs / 4;
		const isNominal = nominalHz !== undefined && fits(nominalHz);
		const fileHz = isNominal ? nominalHz : scaledHz;
		return { ...sampling, fileHz, rateHz: fileHz * timeScale, isDrifting: !isNominal };
	});
	const stated = timeScale === 1 ? undefined : rates;
	return { samplings, timeScale, rates: stated, lead: lead && samplings[found.indexOf(lead)] };
}

function ratesOf(lead: Sampling): AmplifierRates | undefined {
	// A file states the rate with these digits, from which an import restores the times.
	const measuredHz = Number(lead.measuredHz.toPrecision(9));
	const nominalHz = nominalRateOf(measuredHz, lead);
	return nominalHz === undefined ? undefined : { nominalHz, measuredHz };
}

/** Returns the nominal rate near a rate. An import stores the measured rate of a table, so the customary rates come first. */
function nominalRateOf(hz: number, { signal }: Sampling): number | undefined {
	// A watch crystal's 409.6 Hz are within the limit of 410 Hz, and must come before it.
	const binary = [1, 10].map((factor) => 2 ** Math.round(Math.log2(factor * hz)) / factor);
	const candidates = [...binary, 125, Number(hz.toPrecision(2)), signal.rateHz ?? 0];
	// A rate that is off by exactly the limit must pass, whatever its rounding.
	return candidates.find((each) => Math.abs(hz / each - 1) < 1.001 * MAX_DEVIATION);
}
