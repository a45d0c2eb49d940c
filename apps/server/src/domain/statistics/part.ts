import type { Base } from "../../part.ts";
import { readSpectrogram, readSpectrum, readSummary } from "./measure-range.ts";
import { readStatistics } from "./read-statistics.ts";

/** Statistics, summaries and spectra of a signal that has been opened for a caller. */
export function statisticsPart({ parts }: Base) {
	return parts.make({}, { readSpectrogram, readSpectrum, readStatistics, readSummary });
}

export type StatisticsPart = ReturnType<typeof statisticsPart>;
