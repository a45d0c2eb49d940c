import { cursor } from "../stores/cursor.svelte.ts";
import { viewClock } from "../stores/view-clock.svelte.ts";

/** Arrow keys step the common cursor through the window; Escape puts it away. */
function stepCursor(event: KeyboardEvent): void {
	if (event.key === "Escape") cursor.point(undefined);
	const direction = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
	// With these keys the arrows go back and forward in the browser.
	if (direction === undefined || event.altKey || event.metaKey) return;
	event.preventDefault();
	const end = viewClock.end();
	const at = (cursor.at ?? end) + (direction * viewClock.windowMs) / (event.shiftKey ? 10 : 100);
	cursor.point(Math.min(end, Math.max(end - viewClock.windowMs, at)));
}

const putAway = (): void => cursor.point(undefined);

/** Handlers for the link of a tile or card, by which the keyboard reads its plots. */
export const cursorKeys = { onclick: putAway, onkeydown: stepCursor, onblur: putAway };
