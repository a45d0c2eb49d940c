import uPlot from "uplot";
import { significantText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import type { ValueRange } from "./data/settled-range.ts";
import type { TrendGap } from "./data/trend-segment.ts";
import type { PanelData } from "./panel-data.ts";
import { type Backdrop, drawBackdrop, type PlotCanvas, paint, VALUE_AXIS_PX } from "./plot-canvas.ts";
import { axisTicks, logTicks } from "./value-scale.ts";

/** One line of a plot. */
export interface TrendLine {
	readonly stroke: string;
	readonly dash: readonly number[];
	/** Index of its value axis. */
	readonly axis: number;
	/** The corners of steps are no samples, so they get no dots. */
	readonly isStepped: boolean;
}

/** A value axis. It has no range while its lines have no values. */
interface ValueAxis {
	readonly unit: string;
	readonly range: ValueRange | undefined;
	/** Whether the range and the values are decimal logarithms. */
	readonly isLog: boolean;
}

/** The contents of a plot. */
interface TrendFrame {
	readonly data: PanelData;
	readonly backdrop: Backdrop;
	/** The left axis, and optionally a right one. */
	readonly axes: readonly ValueAxis[];
	/** In the unit of the left axis. */
	readonly alarmLimits: readonly number[];
	/** Whether sparse lines are wider, for a dashboard that is read at a glance. */
	readonly isBold?: boolean;
}

/** Minimum width of a gap that gets a label. */
const GAP_TEXT_PX = 104;

/** Width of a line, and of a dense one. Browsers rasterise a line of one pixel several times faster. */
const LINE_PX = 1.3;
const BOLD_LINE_PX = 1.8;
const DENSE_LINE_PX = 1;

/** Samples that are at least this far apart get a dot. */
const DOT_SPACE_PX = 10;

/** Space above and below the value range, so that a line at a fixed limit is whole. */
const PADDING_PX = 2;

/**
 * The plot of a lane, drawn with uPlot: lines over the shared time axis, with shaded and labelled gaps.
 *
 * The lines and the size are fixed. Create a new instance when either changes.
 */
export class TrendPlot {
	readonly #plot: uPlot;
	#frame: TrendFrame | undefined;

	/** @param scale the scale of the backdrops that it will draw */
	constructor(host: HTMLElement, width: number, height: number, lines: readonly TrendLine[], scale = 1) {
		const fixed: uPlot.Scale = { time: false, auto: false, range: (_plot, min, max) => [min, max] };
		const options: uPlot.Options = {
			width,
			height,
			legend: { show: false },
			// All lanes share one cursor and one time axis, which the viewer draws.
			cursor: { show: false },
			axes: [{ show: false }, { show: false, scale: "y0" }],
			padding: [PADDING_PX * scale, 0, PADDING_PX * scale, VALUE_AXIS_PX * scale],
			scales: { x: fixed, y0: fixed, y1: fixed },
			series: [{}, ...lines.map(seriesOf)],
			hooks: {
				drawClear: [({ ctx }) => this.#paint(ctx, drawBehind)],
				draw: [
					({ ctx }) => (this.#frame?.axes.length === 2 ? this.#paint(ctx, drawRightAxis) : undefined),
					({ ctx }) => (this.#frame?.alarmLimits.length ? this.#paint(ctx, drawAlarmLimits) : undefined),
				],
			},
		};
		this.#plot = new uPlot(options, [[], ...lines.map(() => [])], host);
	}

	/** Draws a frame. */
	show(frame: TrendFrame): void {
		this.#frame = frame;
		const { axes, backdrop, data } = frame;
		const isDense = data.x.length > this.#plot.width * (frame.isBold ? 1.5 : 0.5);
		const sparsePx = frame.isBold ? BOLD_LINE_PX : LINE_PX;
		const linePx = (isDense ? DENSE_LINE_PX : sparsePx) * (backdrop.scale ?? 1);
		for (const series of this.#plot.series) series.width = linePx;
		this.#plot.batch(() => {
			this.#plot.setData([data.x, ...data.ys] as uPlot.AlignedData, false);
			this.#plot.setScale("x", { min: backdrop.window.fromMs, max: backdrop.window.toMs });
			for (const [index, { range }] of axes.entries()) {
				const [min, max] = range ?? [0, 1];
				this.#plot.setScale(`y${index}`, { min, max });
			}
		});
	}

	/** Removes the plot and releases its resources. */
	destroy(): void {
		this.#plot.destroy();
	}

	#paint(ctx: CanvasRenderingContext2D, draw: (canvas: PlotCanvas, frame: TrendFrame) => void): void {
		const frame = this.#frame;
		if (frame) paint(ctx, frame.backdrop, (canvas) => draw(canvas, frame));
	}
}

function seriesOf({ axis, dash, isStepped, stroke }: TrendLine): uPlot.Series {
	const hasDots = (plot: uPlot, _series: number, first: number, last: number): boolean =>
		!isStepped && last - first < plot.width / DOT_SPACE_PX;
	return {
		stroke,
		scale: `y${axis}`,
		auto: false,
		dash: dash.map((length) => length * devicePixelRatio),
		points: { size: 4, fill: stroke, show: hasDots, filter: isolatedPoints },
	};
}

/** Returns the points between two breaks, which no line would show. Null leaves the choice to `show`. */
function isolatedPoints(plot: uPlot, series: number, showsAll: boolean): number[] | null {
	const row = plot.data[series] as PanelData["ys"][number];
	if (showsAll || !row.includes(null)) return null;
	const own = [...row.keys()].filter((index) => row[index] !== undefined);
	const isValue = (at: number): boolean => typeof row[own[at] ?? -1] === "number";
	return own.filter((_, at) => isValue(at) && !isValue(at - 1) && !isValue(at + 1));
}

function yOf(value: number, [low, high]: ValueRange, height: number): number {
	return Math.round(PADDING_PX + ((high - value) / (high - low)) * (height - 2 * PADDING_PX));
}

function placedTicks(height: number, axis: ValueAxis | undefined): { y: number; text: string }[] {
	const range = axis?.range;
	if (range === undefined) return [];
	const ticks = (axis?.isLog ? logTicks : axisTicks)(range, Math.sqrt(height / 10));
	return ticks.map(({ text, value }) => ({ text, y: yOf(value, range, height) }));
}

/** Returns the position of a label, so that it lies within the canvas. */
const labelY = (y: number, height: number): number => Math.min(height - 6, Math.max(7, y));

function drawBehind(canvas: PlotCanvas, { axes, backdrop, data }: TrendFrame): void {
	const { ctx, height, palette, width } = canvas;
	drawBackdrop(canvas, backdrop);
	const ticks = placedTicks(height, axes[0]);
	ctx.fillStyle = palette("--line");
	ctx.globalAlpha = 0.4;
	for (const { y } of ticks) ctx.fillRect(-3, y, width + 3, 1);
	ctx.globalAlpha = 1;
	ctx.fillStyle = palette("--text-2");
	ctx.textAlign = "right";
	for (const { text, y } of ticks) ctx.fillText(text, -5, labelY(y, height), VALUE_AXIS_PX - 5);
	drawGaps(canvas, data.gaps);
}

/** Draws the second axis inside the plot, so that the time axis is as long as in the other lanes. */
function drawRightAxis({ ctx, height, palette, width }: PlotCanvas, { axes }: TrendFrame): void {
	ctx.textAlign = "right";
	ctx.setLineDash([]);
	ctx.lineWidth = 4;
	ctx.strokeStyle = palette("--surface-0");
	ctx.fillStyle = palette("--text-1");
	for (const { text, y } of placedTicks(height, axes[1])) {
		const label = `${text} ${axes[1]?.unit}`;
		ctx.strokeText(label, width - 3, labelY(y, height));
		ctx.fillText(label, width - 3, labelY(y, height));
	}
}

function drawGaps({ ctx, height, palette, xOf }: PlotCanvas, gaps: readonly TrendGap[]): void {
	ctx.textAlign = "center";
	ctx.fillStyle = palette("--stale");
	for (const gap of gaps) {
		const left = xOf(gap.from);
		const width = xOf(gap.to) - left;
		ctx.globalAlpha = 0.12;
		ctx.fillRect(left, 0, width, height);
		if (width < GAP_TEXT_PX) continue;
		ctx.globalAlpha = 1;
		ctx.fillText(`gap: ${word(gap.reason ?? "no samples")}`, left + width / 2, height / 2, width);
	}
}

/** Draws a dashed line at each limit within the axis. */
function drawAlarmLimits(
	{ ctx, height, palette, width }: PlotCanvas,
	{ alarmLimits, axes }: TrendFrame,
): void {
	const { isLog, range } = axes[0] ?? {};
	ctx.globalAlpha = 1;
	ctx.textAlign = "left";
	for (const limit of alarmLimits) {
		const value = isLog ? Math.log10(limit) : limit;
		if (range === undefined || !(value >= range[0] && value <= range[1])) continue;
		const y = yOf(value, range, height);
		const label = `${word("Alarm")} ${significantText(limit, 5)}`;
		const labelY = y < 16 ? y + 9 : y - 7;
		// A dense trace would hide the label.
		ctx.fillStyle = palette("--surface-1");
		ctx.fillRect(2, labelY - 7, ctx.measureText(label).width + 4, 14);
		ctx.fillStyle = palette("--warn");
		for (let x = 0; x < width; x += 10) ctx.fillRect(x, y, 6, 1);
		ctx.fillText(label, 4, labelY);
	}
}
