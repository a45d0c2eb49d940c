import { onDestroy, untrack } from "svelte";
import { router } from "../navigation/router.svelte.ts";
import { carriesInstant, readClockQuery, writeClockQuery } from "./clock-query.ts";
import { viewClock } from "./view-clock.svelte.ts";

/** Debounce delay for URL updates, in ms. Dragging a plot changes the frozen time on every frame. */
const DEBOUNCE_MS = 250;

/** Interval between URL updates during a replay, in ms. Browsers rate-limit history changes. */
const FOLLOW_MS = 1_000;

/** Options for syncing the clock with the URL. */
export interface ClockUrlOptions {
	/** Whether the page can show a window of this length in ms. */
	readonly isWindow: (ms: number) => boolean;
	/** Returns a page-specific default window. The global window is restored when the user leaves the page. */
	readonly ownMs?: () => number;
}

/**
 * Syncs the window and the frozen time with the URL, so that a copied link or a reload shows the same view.
 *
 * Call it during component initialisation.
 */
export function syncClockWithUrl({ isWindow, ownMs }: ClockUrlOptions): void {
	if (ownMs !== undefined) {
		untrack(() => viewClock.showWindow(ownMs()));
		onDestroy(() => viewClock.resetWindow());
	}
	// The page's default window depends on its signals. If the default changes, the current window stays in effect and
	// must be written to the URL.
	const suitedMs = $derived(ownMs?.());
	// This page stays mounted briefly during navigation to another page, and must ignore that page's URL.
	const page = router.match?.page;
	const isHere = (): boolean => router.match?.page === page;
	$effect(() => {
		router.arrivals;
		untrack(() => {
			if (!isHere()) return;
			const fromUrl = readClockQuery(router.query, isWindow, viewClock.latest());
			const windowMs = fromUrl.windowMs ?? suitedMs;
			if (windowMs !== undefined) viewClock.showWindow(windowMs);
			if (fromUrl.heldAt === undefined) return;
			viewClock.replay(fromUrl.speed ?? 0);
			viewClock.hold(fromUrl.heldAt);
		});
	});
	$effect(() => {
		router.arrivals;
		const { heldAt, replaySpeed, windowMs } = viewClock;
		const isDefault = ownMs === undefined ? viewClock.isDefault : windowMs === suitedMs;
		const write = (): void => {
			if (!untrack(isHere)) return;
			const at = heldAt === undefined ? undefined : viewClock.end();
			const change = writeClockQuery(at, { windowMs, isDefault }, replaySpeed);
			untrack(() => router.setQuery(change));
		};
		if (heldAt === undefined) return write();
		const timer = setTimeout(write, DEBOUNCE_MS);
		const following = replaySpeed > 0 ? setInterval(write, FOLLOW_MS) : undefined;
		return () => {
			clearTimeout(timer);
			clearInterval(following);
		};
	});
}

/**
 * Goes live on every navigation that neither specifies nor inherits a frozen time. Call it during app initialisation.
 */
export function goLiveOnNavigation(): void {
	$effect.pre(() => {
		router.arrivals;
		untrack(() => {
			const { cameFrom, match, query } = router;
			if (!query.has("at") && !carriesInstant(cameFrom, match, query)) viewClock.goLive();
		});
	});
}

/** Returns the clock's parameters as they are now. The URL follows them only after a delay. */
function currentClockQuery(): Record<string, string | null> {
	const { heldAt, replaySpeed, windowMs } = viewClock;
	return writeClockQuery(
		heldAt === undefined ? undefined : viewClock.end(),
		{ windowMs, isDefault: false },
		replaySpeed,
	);
}

/** Returns this page's URL with its window. The URL of a live view has no time, so it stays live. */
export function clockHref(): string {
	const entries = Object.entries({ ...Object.fromEntries(router.query), ...currentClockQuery() });
	return `${router.path}?${new URLSearchParams(entries.filter((entry): entry is [string, string] => entry[1] !== null))}`;
}

/** Lets Back return to the current window and time. Call it before changing them. */
export function addClockToHistory(): void {
	router.setQuery(currentClockQuery());
	router.addEntry();
}
