import type { RangeSpectrogram } from "@sensocto/protocol/schemas";

export type Spectrogram = NonNullable<RangeSpectrogram["spectrogram"]>;

/** The colours from the lowest to the highest density. Their lightness rises steadily, so they also work without colour vision. */
export const RAMP = [
	[12, 10, 40],
	[40, 60, 130],
	[30, 140, 150],
	[130, 205, 90],
	[255, 245, 130],
] as const;

/** The shares of the densities that get the first and the last colour. */
const CLIPPED = { low: 0.1, high: 0.002 } as const;

/** Without a limit, the rounding errors beside a pure tone would take most of the colours. */
const MAX_DB = 60;

/** Returns one pixel for each column and each bin up to `lastBin`, the highest frequency first, and the colours' range in dB. */
export function spectrogramImage(
	{ columns }: Spectrogram,
	lastBin: number,
): { image: HTMLCanvasElement; lowDb: number; highDb: number } {
	const levels = new Float64Array(columns.length * (lastBin + 1));
	for (const [column, { density }] of columns.entries())
		for (let bin = 0; bin <= lastBin; bin++)
			levels[(lastBin - bin) * columns.length + column] = 10 * Math.log10(density[bin] || Number.MIN_VALUE);
	const sorted = levels.toSorted();
	const highDb = Math.ceil(sorted[Math.floor((1 - CLIPPED.high) * sorted.length)]!);
	const lowDb = Math.max(highDb - MAX_DB, Math.floor(sorted[Math.floor(CLIPPED.low * sorted.length)]!) - 1);
	const pixels = new ImageData(columns.length, lastBin + 1);
	for (const [pixel, level] of levels.entries()) {
		const place = Math.min(1, Math.max(0, (level - lowDb) / (highDb - lowDb))) * (RAMP.length - 1);
		const stop = Math.min(RAMP.length - 2, Math.floor(place));
		for (const [channel, from] of RAMP[stop]!.entries())
			pixels.data[4 * pixel + channel] = from + (RAMP[stop + 1]![channel]! - from) * (place - stop);
		pixels.data[4 * pixel + 3] = 255;
	}
	const image = document.createElement("canvas");
	image.width = pixels.width;
	image.height = pixels.height;
	image.getContext("2d")?.putImageData(pixels, 0, 0);
	return { image, lowDb, highDb };
}
