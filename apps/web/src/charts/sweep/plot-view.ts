/** Colours and line style of a plot. */
export interface PlotStyle {
	background: string;
	/** Line colours, one per drawn field. */
	lines: readonly string[];
	lineWidth: number;
	gap: string;
	/** Colours of the minor and major grid lines of ECG paper. */
	paper?: { minor: string; major: string };
}

/** ECG paper with the standard speed and gain: 25 mm/s and 10 mm/mV. */
export const PAPER = {
	/** CSS pixels per millimetre. */
	pxPerMm: 4,
	mmPerSecond: 25,
	mmPerUnit: 10,
	/** Millimetres between major grid lines. */
	major: 5,
} as const;

/** Paper speed, in CSS pixels per millisecond. */
export const PAPER_PX_PER_MS = (PAPER.pxPerMm * PAPER.mmPerSecond) / 1000;

/** The clock, shared by all panels, that determines a plot's visible time range. */
export interface PlotClock {
	/** Server time at the right edge, milliseconds. */
	end(): number;
	/** Whether the right edge follows the current time. */
	readonly live: boolean;
	/** Duration that the full width represents, in milliseconds. */
	readonly windowMs: number;
}

/** Draws the millimetre grid of a strip. `phase` is the absolute index of the pixel column at x = 0. */
export function drawPaper(
	context: CanvasRenderingContext2D,
	strip: { left: number; width: number; height: number },
	phase: number,
	mm: number,
	style: { minor: string; major: string },
): void {
	const { left, width, height } = strip;
	const firstColumn = Math.ceil((phase + left) / mm);
	const lastColumn = Math.floor((phase + width) / mm);
	for (const strong of [false, true]) {
		context.fillStyle = strong ? style.major : style.minor;
		for (let column = firstColumn; column <= lastColumn; column++) {
			if ((column % PAPER.major === 0) === strong) context.fillRect(column * mm - phase, 0, 1, height);
		}
		for (let row = 0; row * mm <= height; row++) {
			if ((row % PAPER.major === 0) === strong) context.fillRect(left, row * mm, width - left, 1);
		}
	}
}

/** Draws a gap as a dashed line at half height, labelled with its reason if the label fits. */
export function drawGap(
	context: CanvasRenderingContext2D,
	span: { from: number; to: number },
	view: { height: number; ratio: number; color: string },
	reason: string,
): void {
	const { height, ratio, color } = view;
	const from = span.from + 3 * ratio;
	const to = span.to - 3 * ratio;
	if (to - from < 6 * ratio) return;
	context.strokeStyle = color;
	context.lineWidth = ratio;
	context.setLineDash([3 * ratio, 4 * ratio]);
	context.beginPath();
	context.moveTo(from, height / 2);
	context.lineTo(to, height / 2);
	context.stroke();
	context.setLineDash([]);
	context.font = `${12 * ratio}px "Inter Variable", sans-serif`;
	const text = `gap: ${reason}`;
	const width = context.measureText(text).width;
	if (width + 4 * ratio > to - from) return;
	context.fillStyle = color;
	context.fillText(text, from + (to - from - width) / 2, height / 2 - 6 * ratio);
}

/** Extends the last value as a fainter horizontal line while the next sample is not yet due. */
export function drawHeld(
	context: CanvasRenderingContext2D,
	span: { from: number; to: number },
	y: number,
	color: string,
): void {
	context.globalAlpha = 0.6;
	context.strokeStyle = color;
	context.beginPath();
	context.moveTo(span.from, y);
	context.lineTo(span.to, y);
	context.stroke();
	context.globalAlpha = 1;
}
