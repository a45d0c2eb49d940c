import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import type { RangeSpectrum } from "@sensocto/protocol/schemas";
import { roundedText } from "../../../text/number-text.ts";

/** Explains why a time range has no spectrum. */
export function spectrumProblem(
	reason: NonNullable<RangeSpectrum["problem"]>,
	count: number,
	segment = 0,
	maxSamples: number = SPECTRUM_LIMITS.maxSamples,
): string {
	if (reason === "too_few_samples")
		return `A spectrum needs at least ${Math.max(SPECTRUM_LIMITS.minSamples, segment)} stored samples, but this range has ${count}.`;
	if (reason === "too_many_samples")
		return `A spectrum can use at most ${roundedText(maxSamples)} samples, but this range has ${roundedText(count)}.`;
	if (reason === "gaps") return "The parts between the gaps are too short for a spectrum.";
	if (reason === "irregular") return "The samples are irregular. A spectrum needs evenly spaced samples.";
	if (reason === "constant") return "The signal is constant in this range.";
	return "Samples in this range have expired. Only their summaries remain.";
}
