import type { RouteMatch } from "../shell/route-match.ts";
import { SPEEDS } from "./speeds.ts";

/** An instant this far ahead of the server comes from no link of these pages, ms. */
const AHEAD_MS = 60_000;

/** What an address asks of the clock; what it does not name is undefined. */
export interface ClockQuery {
	/** Length of the window, ms. */
	readonly windowMs: number | undefined;
	/** The held instant, server time in epoch ms. */
	readonly heldAt: number | undefined;
	/** How fast the past is played on from that instant. */
	readonly speed: number | undefined;
}

/** Reads `window`, `at` and `speed` of an address; what is no window of the page or no instant of the past is left out. */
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
 * The address parameters of the clock; null removes one.
 *
 * The usual window needs no parameter while the clock is live: who opens the link sees what they usually see. A held
 * instant is one picture, and always names its window.
 */
export function writeClockQuery(
	heldAt: number | undefined,
	window: { readonly windowMs: number; readonly isUsual: boolean },
	speed = 0,
): Record<string, string | null> {
	const at = heldAt === undefined ? null : String(Math.round(heldAt));
	return {
		at,
		window: at === null && window.isUsual ? null : String(window.windowMs),
		speed: speed === 0 ? null : String(speed),
	};
}

/**
 * Whether a held instant comes along with a link that names none: to another lens, or to a closer look at the same signals.
 *
 * Anywhere else people expect the present, and what they mark there would land in the past.
 *
 * @param from the page with the link; undefined after back or forward, where the address says it all
 */
export function carriesInstant(
	from: RouteMatch | undefined,
	to: RouteMatch | undefined,
	query: URLSearchParams,
): boolean {
	// A link with a window says what to show, as that of an alarm which has just begun.
	if (from === undefined || to === undefined || query.has("window")) return false;
	if (to.page === "sensor" || to.page === "compare") return true;
	return from.page === to.page && from.params.id === to.params.id;
}
