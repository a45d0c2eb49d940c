import { session } from "../../stores/session.svelte.ts";
import { viewClock } from "../../stores/view-clock.svelte.ts";
import { LONGEST_MS, SHORTEST_MS } from "./trend-window.ts";

/** Played samples are read so long before they are shown, ms. */
const PLAYED_AHEAD_MS = 3_000;

/** A stretch of server time, epoch ms. */
export interface Stretch {
	readonly fromMs: number;
	readonly toMs: number;
}

/**
 * The time axis that all trends of a page share: window, right edge and pointed instant, in server time.
 *
 * Follows the page-wide clock, so freeze, scroll and window reach every panel in the same frame.
 */
export class TrendAxis {
	#cursor = $state<number | undefined>(undefined);
	#selected = $state.raw<Stretch | undefined>(undefined);
	/** Whether dragging a plot selects a stretch to zoom to, instead of scrolling; it ends with the next one. */
	isSelecting = $state(false);

	/** The instant the pointer or the arrow keys are on, epoch ms; the same in every panel. */
	get cursorMs(): number | undefined {
		return this.#cursor;
	}

	/** Points at an instant in every panel, or at none. */
	point(timeMs: number | undefined): void {
		this.#cursor = timeMs;
	}

	/** Length of the window, ms. */
	get windowMs(): number {
		return viewClock.windowMs;
	}

	/** Whether the right edge moves with time. */
	get live(): boolean {
		return viewClock.mode === "live";
	}

	/** The window as it is now, whole epoch ms. */
	span(): Stretch {
		const toMs = Math.round(viewClock.end());
		return { fromMs: toMs - viewClock.windowMs, toMs };
	}

	/** How far beyond the window samples will be needed soon, ms: while the past is played it moves on. */
	get aheadMs(): number {
		const toNow = Math.max(0, session.serverNow() - viewClock.end());
		return Math.min(toNow, viewClock.replaySpeed * PLAYED_AHEAD_MS);
	}

	/** Moves the window by some ms (negative: into the past), holding it. Reaching now goes live again. */
	pan(deltaMs: number): void {
		this.#endAt(viewClock.end() + deltaMs);
	}

	/** Shows a stretch; one that is too short or too long keeps its middle. */
	show({ fromMs, toMs }: Stretch): void {
		const windowMs = Math.round(Math.min(LONGEST_MS, Math.max(SHORTEST_MS, toMs - fromMs)));
		viewClock.setWindow(windowMs);
		this.#endAt((fromMs + toMs + windowMs) / 2);
	}

	/** Makes the window so many times as long, around the pointed instant or its middle; while live it ends now. */
	zoom(factor: number): void {
		const { fromMs, toMs } = this.span();
		const around = this.#cursor ?? (this.live ? toMs : (fromMs + toMs) / 2);
		this.show({ fromMs: around - (around - fromMs) * factor, toMs: around + (toMs - around) * factor });
	}

	/** The stretch that is being selected, in every panel. */
	get selected(): Stretch | undefined {
		return this.#selected;
	}

	/** Selects from one instant to another, in either direction; what is selected does not move away meanwhile. */
	select(anchorMs: number, timeMs: number): void {
		viewClock.freeze();
		this.#selected = { fromMs: Math.min(anchorMs, timeMs), toMs: Math.max(anchorMs, timeMs) };
	}

	/** Ends the selection, and zooms to it if `isMeant`. */
	endSelection(isMeant: boolean): void {
		const selected = this.#selected;
		this.#selected = undefined;
		if (!isMeant || selected === undefined) return;
		this.isSelecting = false;
		this.show(selected);
	}

	#endAt(target: number): void {
		if (target >= session.serverNow()) viewClock.goLive();
		else viewClock.seek(target);
	}
}
