import type { Attachment } from "svelte/attachments";
import type { TrendAxis } from "../../../charts/trend/trend-axis.svelte.ts";

/** A pointer that moves less than this between press and release is a click. */
const CLICK_PX = 4;

/** A wheel doubles the window over this distance. One event counts for at most half of it. */
const WHEEL_DOUBLING_PX = 100;
const WHEEL_LINE_PX = 16;

/** From this window on, a pointer cannot resolve fractions of a millisecond. */
const WHOLE_MS_WINDOW = 500;

/** Returns the pixels per unit of a wheel event's deltas. */
export const wheelUnitPx = ({ deltaMode }: WheelEvent): number =>
	deltaMode === WheelEvent.DOM_DELTA_PIXEL ? 1 : WHEEL_LINE_PX;

type Gesture =
	| { readonly kind: "press" | "select"; readonly x: number; readonly anchorMs: number }
	| { readonly kind: "pan" | "pinch" };

/**
 * Handles the pointer and the wheel on all plots in an element, because the two fingers of a pinch can be on
 * different lanes. A plain wheel and a vertical swipe are left to the page.
 */
export function plotGestures(axis: TrendAxis): Attachment<HTMLElement> {
	return (host) => {
		/** The horizontal position of each pressed pointer. */
		const pointers = new Map<number, number>();
		let gesture: Gesture | undefined;

		const plotOf = ({ target }: Event): Element | null =>
			target instanceof Element ? target.closest("[data-plot]") : null;
		/** The plots of a dashboard differ in width. */
		const areaOf = (plot: Element): DOMRect =>
			plot.querySelector(":scope > [data-time-area]")!.getBoundingClientRect();
		const pixelMs = (plot: Element): number => axis.windowMs / areaOf(plot).width;

		function timeAt(plot: Element, clientX: number): number {
			const { left, width } = areaOf(plot);
			const timeMs = axis.window.fromMs + Math.min(1, Math.max(0, (clientX - left) / width)) * axis.windowMs;
			// Statistics must belong to exactly the times that are shown with them.
			return axis.windowMs >= WHOLE_MS_WINDOW ? Math.round(timeMs) : timeMs;
		}

		function press(event: PointerEvent, plot: Element): void {
			if (event.button !== 0) return;
			if (event.isPrimary) pointers.clear();
			plot.setPointerCapture(event.pointerId);
			pointers.set(event.pointerId, event.clientX);
			const anchorMs = timeAt(plot, event.clientX);
			gesture = pointers.size > 1 ? { kind: "pinch" } : { kind: "press", x: event.clientX, anchorMs };
		}

		function pinch(plot: Element, id: number, before: number, now: number): void {
			const other = [...pointers].find(([each]) => each !== id)?.[1];
			if (other === undefined) return;
			const distance = (x: number): number => Math.max(5 * CLICK_PX, Math.abs(x - other));
			axis.zoom(distance(before) / distance(now), timeAt(plot, other));
		}

		function move({ clientX, pointerId, shiftKey }: PointerEvent, plot: Element): void {
			const before = pointers.get(pointerId);
			if (gesture === undefined || before === undefined) {
				axis.point(timeAt(plot, clientX));
				return;
			}
			if (gesture.kind === "press") {
				if (Math.abs(clientX - gesture.x) <= CLICK_PX) return;
				gesture = shiftKey || axis.isSelecting ? { ...gesture, kind: "select" } : { kind: "pan" };
			}
			pointers.set(pointerId, clientX);
			axis.point(undefined);
			if (gesture.kind === "select") axis.select(gesture.anchorMs, timeAt(plot, clientX));
			else if (gesture.kind === "pan") axis.pan((before - clientX) * pixelMs(plot));
			else pinch(plot, pointerId, before, clientX);
		}

		function click(timeMs: number): void {
			const { selected } = axis;
			// A click into the selection only chooses the lane to measure.
			const isInSelection = selected !== undefined && selected.fromMs < timeMs && timeMs < selected.toMs;
			axis.point(timeMs);
			if (!axis.live && !isInSelection) axis.select(timeMs, timeMs);
		}

		function release({ pointerId, type }: PointerEvent): void {
			pointers.delete(pointerId);
			if (gesture?.kind === "press" && type === "pointerup") click(gesture.anchorMs);
			if (gesture?.kind === "select") axis.isSelecting = false;
			if (pointers.size === 0) gesture = undefined;
		}

		function wheel(event: WheelEvent, plot: Element): void {
			const unitPx = wheelUnitPx(event);
			const doublings = Math.min(0.5, Math.max(-0.5, (event.deltaY * unitPx) / WHEEL_DOUBLING_PX));
			const isSideways = event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY);
			if (event.ctrlKey || event.metaKey) axis.zoom(2 ** doublings, timeAt(plot, event.clientX));
			else if (isSideways) axis.pan((event.deltaX || event.deltaY) * unitPx * pixelMs(plot));
			else return;
			event.preventDefault();
		}

		const listeners = new AbortController();
		function on<Name extends keyof HTMLElementEventMap>(
			name: Name,
			handle: (event: HTMLElementEventMap[Name], plot: Element) => void,
		): void {
			const listener = (event: HTMLElementEventMap[Name]): void => {
				const plot = plotOf(event);
				if (plot !== null) handle(event, plot);
			};
			host.addEventListener(name, listener, { signal: listeners.signal, passive: false });
		}
		on("pointerdown", press);
		on("pointermove", move);
		on("pointerup", release);
		on("pointercancel", release);
		on("pointerout", ({ pointerType }) => pointerType === "mouse" && axis.point(undefined));
		on("wheel", wheel);
		return () => listeners.abort();
	};
}
