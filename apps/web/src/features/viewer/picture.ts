import type { Attachment } from "svelte/attachments";
import type { LineStyle } from "../../charts/trend/line-style.ts";
import { type Palette, PLOT_FONT, VALUE_AXIS_PX } from "../../charts/trend/plot-canvas.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { saveText } from "../../ui/save-text.ts";
import { paintElement } from "./paint-element.ts";
import type { ViewerState } from "./viewer-state.svelte.ts";

/** A line's name with its unit, and its style. */
export interface LegendEntry extends LineStyle {
	readonly name: string;
}

const MARGIN_PX = 36;
const LINE_PX = 20;
const TITLE_FONT = PLOT_FONT.replace("12px", "600 16px");

/** Safari's limits for a canvas, in pixels. */
const MAX_SIDE = 16_384;
const MAX_AREA = 4_096 * 4_096;

/** A lane that takes longer to load is drawn as it is. */
const MAX_WAIT_MS = 60_000;

const legends = new WeakMap<Element, () => readonly LegendEntry[]>();

/** Includes a row's canvas in pictures, below a legend. */
export function pictured(legend: () => readonly LegendEntry[]): Attachment {
	return (row) => void legends.set(row, legend);
}

/** Downloads a PNG of all lanes on the time axis, or of all cards of a dashboard, including those outside the screen. */
export async function savePicture(viewer: ViewerState, title: string): Promise<void> {
	viewer.drawsAll = true;
	try {
		await lanesDrawn(viewer);
		const canvas = (viewer.isDashboard ? drawDashboard : drawPicture)(viewer, title);
		const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve));
		const problem = "The picture is too large for this browser. Hide some lanes.";
		if (blob === null) throw new Error(problem);
		saveText(blob, `${title}.png`, blob.type);
	} finally {
		viewer.drawsAll = false;
	}
}

async function lanesDrawn({ readers }: ViewerState): Promise<void> {
	const endMs = performance.now() + MAX_WAIT_MS;
	// A new lane needs a frame to get its size, and another one to draw.
	let idleFrames = 0;
	while (idleFrames < 3 && performance.now() < endMs) {
		await new Promise(requestAnimationFrame);
		// A plot that loads its own data, such as a spectrogram, marks itself as busy.
		const isLoading =
			[...readers.values()].some(({ isBusy }) => isBusy) ||
			document.querySelector('.viewer-row [aria-busy="true"]');
		idleFrames = isLoading ? 0 : idleFrames + 1;
	}
}

function emptyPicture(width: number, height: number, palette: Palette): CanvasRenderingContext2D {
	const scale = Math.min(devicePixelRatio, MAX_SIDE / height, Math.sqrt(MAX_AREA / (width * height)));
	const canvas = document.createElement("canvas");
	canvas.width = width * scale;
	canvas.height = height * scale;
	const ctx = canvas.getContext("2d")!;
	ctx.scale(scale, scale);
	ctx.fillStyle = palette("--surface-0");
	ctx.fillRect(0, 0, width, height);
	return ctx;
}

function captionOf({ axis, timeline }: ViewerState): string {
	const dates = [axis.window.fromMs, axis.window.toMs].map((timeMs) => dateTimeText(timeMs));
	return timeline.mode === "clock" ? [...new Set(dates)].join(" – ") : "Since the start";
}

function drawDashboard(viewer: ViewerState, title: string): HTMLCanvasElement {
	const grid = document.querySelector(".viewer [data-lanes]")!;
	const { height, width, x, y } = grid.getBoundingClientRect();
	const ctx = emptyPicture(width + 2 * LINE_PX, height + 4 * LINE_PX, viewer.palette);
	ctx.translate(LINE_PX, 2 * LINE_PX);
	ctx.fillStyle = viewer.palette("--text-0");
	ctx.font = TITLE_FONT;
	ctx.fillText(title, 0, -12, width);
	ctx.fillStyle = viewer.palette("--text-1");
	ctx.font = PLOT_FONT;
	ctx.fillText(captionOf(viewer), 0, height + LINE_PX, width);
	ctx.translate(-Math.round(x), -Math.round(y));
	paintElement(ctx, grid);
	return ctx.canvas;
}

function drawPicture(viewer: ViewerState, title: string): HTMLCanvasElement {
	const { axis, palette, ticks } = viewer;
	const rows = [...document.querySelectorAll(".viewer-row")].flatMap((row) => {
		const legend = legends.get(row)?.() ?? [];
		const plot = row.querySelector("canvas");
		return plot && legend.length > 0 ? { legend, plot } : [];
	});
	const rowsPx = rows.reduce((sum, { legend, plot }) => sum + legend.length * LINE_PX + plot.clientHeight, 0);
	const width = VALUE_AXIS_PX + axis.widthPx + 2 * MARGIN_PX;
	const height = rowsPx + 5 * LINE_PX;
	const ctx = emptyPicture(width, height, palette);
	ctx.translate(MARGIN_PX + VALUE_AXIS_PX, 2 * LINE_PX);
	ctx.fillStyle = palette("--text-0");
	ctx.font = TITLE_FONT;
	ctx.fillText(title, 0, -10, axis.widthPx);
	ctx.font = PLOT_FONT;
	ctx.lineWidth = 2;
	for (const { legend, plot } of rows) {
		for (const { dash, name, token } of legend) {
			ctx.strokeStyle = palette(token);
			ctx.setLineDash([...dash]);
			ctx.beginPath();
			ctx.moveTo(0, 11);
			ctx.lineTo(24, 11);
			ctx.stroke();
			ctx.fillText(name, 30, 15, axis.widthPx - 30);
			ctx.translate(0, LINE_PX);
		}
		ctx.drawImage(plot, -VALUE_AXIS_PX, 0, plot.clientWidth, plot.clientHeight);
		ctx.translate(0, plot.clientHeight);
	}
	ctx.textAlign = "center";
	ctx.fillStyle = palette("--text-1");
	for (const { atMs, text } of ticks) ctx.fillText(text, axis.shareOf(atMs) * axis.widthPx, 16);
	ctx.fillText(captionOf(viewer), axis.widthPx / 2, 2 * LINE_PX);
	return ctx.canvas;
}
