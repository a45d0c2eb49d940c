import type { TimeRange } from "./trend-axis.svelte.ts";

/** Width of the value axis. It is the same in every lane, so that the time axes line up. */
export const VALUE_AXIS_PX = 46;

/** The cursor reads an event or a first sample that is at most this far away. */
export const REACH_PX = 6;

/** The font of labels on a plot. */
export const PLOT_FONT = '12px "Inter Variable", ui-sans-serif, system-ui, sans-serif';

/** Returns the colour of a token in the current theme. */
export type Palette = (token: string) => string;

/** Everything that all lanes draw behind their data. */
export interface Backdrop {
	readonly window: TimeRange;
	readonly ticks: readonly { readonly atMs: number }[];
	/** The times of sparse events. */
	readonly marks: readonly number[];
	readonly palette: Palette;
	/** The factor by which the labels and the value axis are enlarged, on a large screen. */
	readonly scale?: number;
}

/** A lane's canvas. Its context is scaled to CSS pixels, and its origin is at the left edge of the time axis. */
export interface PlotCanvas {
	readonly ctx: CanvasRenderingContext2D;
	readonly width: number;
	readonly height: number;
	readonly palette: Palette;
	/** Returns the position of a time, limited to the plot. */
	readonly xOf: (timeMs: number) => number;
}

/** Calls `draw` with a lane's canvas, and restores its context afterwards. */
export function paint(
	ctx: CanvasRenderingContext2D,
	{ palette, scale = 1, window }: Backdrop,
	draw: (canvas: PlotCanvas) => void,
): void {
	const ratio = devicePixelRatio * scale;
	const width = ctx.canvas.width / ratio - VALUE_AXIS_PX;
	const height = ctx.canvas.height / ratio;
	const pixelMs = (window.toMs - window.fromMs) / width;
	const xOf = (timeMs: number): number => Math.min(width, Math.max(0, (timeMs - window.fromMs) / pixelMs));
	ctx.save();
	ctx.scale(ratio, ratio);
	ctx.translate(VALUE_AXIS_PX, 0);
	ctx.font = PLOT_FONT;
	ctx.textBaseline = "middle";
	draw({ ctx, width, height, palette, xOf });
	ctx.restore();
}

/** Draws the grid of the time axis, and a dashed line at each sparse event. */
export function drawBackdrop({ ctx, height, palette, xOf }: PlotCanvas, { marks, ticks }: Backdrop): void {
	ctx.fillStyle = palette("--line");
	ctx.globalAlpha = 0.6;
	for (const { atMs } of ticks) ctx.fillRect(Math.round(xOf(atMs)), 0, 1, height);
	ctx.fillStyle = palette("--text-2");
	for (const atMs of marks) {
		for (let y = 0; y < height; y += 6) ctx.fillRect(Math.round(xOf(atMs)), y, 1, 3);
	}
	ctx.globalAlpha = 1;
}
