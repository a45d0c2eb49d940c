import type { RouteMatch } from "../navigation/route-match.ts";
import { SPEEDS } from "./speeds.ts";

/** Maximum time in ms by which a URL's frozen time may be ahead of the server. This app never generates later times. */
const AHEAD_MS = 60_000;

/** Clock settings from the URL. Missing parameters are undefined. */
export interface ClockQuery {
	/** Length of the window, ms. */
	readonly windowMs: number | undefined;
	/** The frozen time, as server time in epoch ms. */
	readonly heldAt: number | undefined;
	/** Replay speed from that time on. */
	readonly speed: number | undefined;
}

/** Parses the `window`, `at` and `speed` parameters. Ignores unsupported windows and times that are not in the past. */
export function readClockQuery(
	query: URLSearchParams,
	isWindow: (ms: number) => boolean,
	serverNow: number,
): ClockQuery {
	const windowMs = Number(query.get("window"));
	const heldAt = Number(query.get("at"));
	return {
		windowMs: isWindow(windowMs) ? windowMs : undefined,
		heldAt: Number.isSafeInteger(heldAt) && heldAt > 0 && heldAt < serverNow + AHEAD_MS ? heldAt : undefined,
		speed: SPEEDS.find((speed) => speed === Number(query.get("speed"))),
	};
}

/**
 * Returns the URL parameters for the clock. Null removes a parameter.
 *
 * While live, the default window is omitted, so that the recipient of a link sees their own default. A frozen view
 * always includes its window, so that it looks the same to everyone.
 */
export function writeClockQuery(
	heldAt: number | undefined,
	window: { readonly windowMs: number; readonly isDefault: boolean },
	speed = 0,
): Record<string, string | null> {
	const at = heldAt === undefined ? null : String(Math.round(heldAt));
	return {
		at,
		window: at === null && window.isDefault ? null : String(window.windowMs),
		speed: speed === 0 ? null : String(speed),
	};
}

/**
 * Whether a link without a time inherits the frozen time. It does if it leads to another lens or to a detail view of
 * the same signals.
 *
 * On other pages, users expect live data. With an inherited frozen time, their new annotations would be in the past.
 *
 * @param from the page that contains the link; undefined after a history navigation, where the URL is authoritative
 */
export function carriesInstant(
	from: RouteMatch | undefined,
	to: RouteMatch | undefined,
	query: URLSearchParams,
): boolean {
	// A link with a window fully specifies its view, e.g. the link of an alarm that has just started.
	if (from === undefined || to === undefined || query.has("window")) return false;
	if (to.page === "sensor" || to.page === "compare") return true;
	return from.page === to.page && from.params.id === to.params.id;
}
