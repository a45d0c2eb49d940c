/** Limits of a time range's spectrum, in samples. */
export const SPECTRUM_LIMITS = {
	minSamples: 32,
	maxSamples: 1_000_000,
	/** A spectrogram of more than `maxSamples` is computed in slices. */
	maxSpectrogramSamples: 100_000_000,
	/** The supported lengths of a segment. */
	segments: [16, 32, 64, 128, 256, 512, 1_024, 2_048, 4_096, 8_192, 16_384, 32_768, 65_536],
} as const;
