import { onDestroy, untrack } from "svelte";
import { router } from "../shell/router.svelte.ts";
import { carriesInstant, readClockQuery, writeClockQuery } from "./clock-query.ts";
import { session } from "./session.svelte.ts";
import { viewClock } from "./view-clock.svelte.ts";

/** Dragging a plot moves the held instant with every frame; the address follows once it rests, ms. */
const REST_MS = 250;

/** While the past is played the address follows this often, ms: browsers limit how often it may change. */
const FOLLOW_MS = 1_000;

/** How a page keeps the clock in its address. */
export interface ClockAddress {
	/** Whether the page can show a window of this length in ms. */
	readonly isWindow: (ms: number) => boolean;
	/** The window that suits what the page shows, where that is not the one of all pages; they get theirs back after it. */
	readonly ownMs?: () => number;
}

/**
 * Keeps window and held instant in the address of the page, so that a copied link or a reload shows the same.
 *
 * Call it while a component is set up.
 */
export function keepClockInAddress({ isWindow, ownMs }: ClockAddress): void {
	if (ownMs !== undefined) {
		untrack(() => viewClock.showWindow(ownMs()));
		onDestroy(() => viewClock.resetWindow());
	}
	// It changes with the signals on the page; the address then has to name the window that stays.
	const suitedMs = $derived(ownMs?.());
	// On the way to another page this one is still there for a moment.
	const page = router.match?.page;
	const isHere = (): boolean => router.match?.page === page;
	$effect(() => {
		router.arrivals;
		untrack(() => {
			if (!isHere()) return;
			const asked = readClockQuery(router.query, isWindow, session.serverNow());
			const windowMs = asked.windowMs ?? suitedMs;
			if (windowMs !== undefined) viewClock.showWindow(windowMs);
			if (asked.heldAt === undefined) return;
			viewClock.replay(asked.speed ?? 0);
			viewClock.hold(asked.heldAt);
		});
	});
	$effect(() => {
		router.arrivals;
		const { heldAt, replaySpeed, windowMs } = viewClock;
		const isUsual = ownMs === undefined ? viewClock.isUsual : windowMs === suitedMs;
		const write = (): void => {
			if (!untrack(isHere)) return;
			const at = heldAt === undefined ? undefined : viewClock.end();
			const change = writeClockQuery(at, { windowMs, isUsual }, replaySpeed);
			untrack(() => router.setQuery(change));
		};
		if (heldAt === undefined) return write();
		const timer = setTimeout(write, REST_MS);
		const following = replaySpeed > 0 ? setInterval(write, FOLLOW_MS) : undefined;
		return () => {
			clearTimeout(timer);
			clearInterval(following);
		};
	});
}

/** Goes live at every address that neither names a held instant nor takes one over. Call it while the app is set up. */
export function goLiveOnArrival(): void {
	$effect.pre(() => {
		router.arrivals;
		untrack(() => {
			const { cameFrom, match, query } = router;
			if (!query.has("at") && !carriesInstant(cameFrom, match, query)) viewClock.goLive();
		});
	});
}
