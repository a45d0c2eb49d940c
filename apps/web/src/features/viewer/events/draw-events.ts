import { labelRows } from "../../../charts/label-rows.ts";
import { componentToken } from "../../../charts/series-color.ts";
import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import type { PlotCanvas } from "../../../charts/trend/plot-canvas.ts";

/** Events that are closer together on average, in CSS pixels, are drawn as their density. */
const DENSE_PX = 9;
const BAR_PX = 3;
const ROW_PX = 16;
const MARGIN_PX = 4;

/** The label of a mark may be this long even if it crosses the next mark. */
const MIN_LABEL_PX = 70;

/** A longer label is cut before it is measured. */
const MAX_CHARACTERS = 120;

/** Returns a colour token for each text of a span, in the order of their first occurrence. */
export function spanTokens(events: readonly SignalEvent[], token: string): Map<string, string> {
	const texts = new Set(events.filter((event) => isSpan(event) && !event.isOff).map(({ text }) => text));
	return new Map([...texts].map((text, index) => [text, componentToken(token, index)]));
}

const isSpan = ({ atMs, untilMs }: SignalEvent): boolean => untilMs !== null && untilMs > atMs;

/** Draws spans as bands, and other events as marks or as their density. The events are sorted, and in the window. */
export function drawEvents(
	canvas: PlotCanvas,
	events: readonly SignalEvent[],
	token: string,
	tokens: ReadonlyMap<string, string>,
): void {
	const { ctx, height, palette, width, xOf } = canvas;
	const spans = events.filter(isSpan);
	const points = events.filter((event) => !isSpan(event));
	drawBands(canvas, spans, tokens);
	ctx.fillStyle = palette(token);
	const isDense = points.length * DENSE_PX > width;
	if (isDense) drawDensity(canvas, points);
	else
		for (const { atMs } of points)
			ctx.fillRect(Math.round(xOf(atMs)) - 1, MARGIN_PX, 2, height - 2 * MARGIN_PX);
	drawLabels(canvas, isDense ? spans : events);
}

function drawBands(
	canvas: PlotCanvas,
	spans: readonly SignalEvent[],
	tokens: ReadonlyMap<string, string>,
): void {
	const { ctx, height, palette, xOf } = canvas;
	let previous = { left: Number.NEGATIVE_INFINITY, width: 0 };
	for (const { atMs, isOff, text, untilMs } of spans) {
		const left = Math.round(xOf(atMs));
		const width = Math.round(xOf(untilMs ?? atMs)) - left;
		// One band per pixel is enough, and a short "on" must not give way to an "off".
		if (width === 0 && (isOff || (previous.left === left && previous.width === 0))) continue;
		previous = { left, width };
		ctx.fillStyle = palette(tokens.get(text) ?? "--stale");
		ctx.globalAlpha = isOff ? 0.1 : 0.35;
		ctx.fillRect(left, MARGIN_PX, width, height - 2 * MARGIN_PX);
		ctx.globalAlpha = 1;
		if (!isOff) ctx.fillRect(left, MARGIN_PX, 1, height - 2 * MARGIN_PX);
	}
}

function drawDensity({ ctx, height, width, xOf }: PlotCanvas, points: readonly SignalEvent[]): void {
	const counts = new Uint32Array(Math.floor(width / BAR_PX) + 1);
	for (const { atMs } of points) counts[Math.floor(xOf(atMs) / BAR_PX)]!++;
	const most = Math.max(...counts);
	ctx.globalAlpha = 0.7;
	for (const [bar, count] of counts.entries()) {
		const length = Math.ceil((count / most) * (height - 2 * MARGIN_PX));
		ctx.fillRect(bar * BAR_PX, height - MARGIN_PX - length, BAR_PX - 1, length);
	}
	ctx.globalAlpha = 1;
}

function drawLabels({ ctx, height, palette, width, xOf }: PlotCanvas, events: readonly SignalEvent[]): void {
	const roomOf = (event: SignalEvent, next: SignalEvent | undefined): number => {
		if (isSpan(event)) return xOf(event.untilMs ?? 0) - xOf(event.atMs) - 2 * MARGIN_PX;
		const freePx = next === undefined ? width : xOf(next.atMs) - xOf(event.atMs) - 2 * MARGIN_PX;
		return Math.max(MIN_LABEL_PX, Math.min(width / 3, freePx));
	};
	const rooms = events.map((event, index) => ({ event, roomPx: roomOf(event, events[index + 1]) }));
	const candidates = rooms.filter(({ roomPx }) => roomPx > DENSE_PX).slice(0, width / DENSE_PX);
	const labels = candidates.map(({ event, roomPx }) => {
		const text = shortened(ctx, event.text, roomPx);
		const length = ctx.measureText(text).width;
		const x = xOf(event.atMs);
		const left = x + MARGIN_PX + length <= width ? x + MARGIN_PX : x - MARGIN_PX - length;
		return { text, left, right: left + length + 2 };
	});
	const rows = labelRows(labels, Math.floor(height / ROW_PX));
	const top = (height - Math.max(0, ...rows.map((row) => row ?? 0)) * ROW_PX) / 2;
	ctx.fillStyle = palette("--text-0");
	for (const [index, { left, text }] of labels.entries()) {
		const row = rows[index];
		if (row !== undefined) ctx.fillText(text, left, top + row * ROW_PX + 1);
	}
}

/** Cuts a text to a width. Returns "" if too little of it would remain. */
function shortened(ctx: CanvasRenderingContext2D, whole: string, roomPx: number): string {
	const text = whole.slice(0, MAX_CHARACTERS);
	const share = roomPx / ctx.measureText(text).width;
	if (share >= 1 && text === whole) return text;
	const length = Math.floor(text.length * Math.min(1, share)) - 2;
	// Labels often differ only at their end, as "Sleep stage 2" does.
	return length < 4 ? "" : `${text.slice(0, length - 2)}…${whole.slice(-2)}`;
}
