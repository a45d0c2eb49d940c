import type { ViewContent } from "@sensocto/protocol";
import { untrack } from "svelte";
import { viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";

/** Removes the viewer's time range from the URL and from the clock. */
export function clearRange(): void {
	viewClock.goLive();
	router.setQuery({ window: null, at: null, speed: null, time: null });
}

/** Returns the viewer to its saved view's time range, which it opens after a navigation to a URL without one. */
export function openSavedRange(): void {
	clearRange();
	router.navigate(location.pathname + location.search, { replace: true });
}

/** Moves the viewer whenever a saved view's time range changes. Call it during component initialisation. */
export function followSavedRange(saved: () => ViewContent): void {
	const range = $derived(JSON.stringify([saved().window_ms, saved().at, saved().time]));
	let opened = untrack(() => range);
	$effect.pre(() => {
		if (range !== opened) untrack(openSavedRange);
		opened = range;
	});
}
