import { type Grant, rangeOf, UNLIMITED, type Wearing } from "../../../policy/grants.ts";
import type { Moment } from "./moment.ts";

/** Maximum age of a server time whose device time the newest sample can confirm, in ms. */
const RECENT_MS = 5_000;

/** The server times of a session or recording, in ms. */
export interface Span {
	readonly from: number;
	/** Null while it runs. */
	readonly until: number | null;
	/** Server time minus device time while it ran, if that is known. */
	readonly offsetMs: number | undefined;
}

/** Returns the times of a new assignment. Those of a span that has ended are closed already. */
export function startPeriod(
	{ from, offsetMs, until }: Span,
	now: Moment,
): Required<Pick<Wearing, "period" | "reserved">> {
	const then = until === null || offsetMs === undefined ? now : { ...now, offsetMs };
	const deviceFrom = deviceTimeAt(from, then);
	const deviceUntil = until === null ? null : deviceTimeAt(until, then);
	const reserved: Grant = { ...UNLIMITED, from, until, deviceFrom, deviceUntil };
	if (until !== null) return { period: reserved, reserved };
	// A device that has yet to connect may have a slow clock, so only existing samples limit the wearer's start.
	const floor = now.nextDeviceMs === null ? null : Math.min(deviceFrom, now.nextDeviceMs);
	return { period: { ...reserved, deviceFrom: floor }, reserved };
}

/**
 * Ends an open period. The wearer gets the times up to `until`. The reserved times reach up to now, and also cover the
 * samples of a clock that was set meanwhile.
 */
export function endPeriod(wearing: Wearing, until: number, now: Moment): Wearing {
	const { period, reserved } = wearing;
	const own = {
		until,
		deviceFrom: rangeOf(period, now.offsetMs).from,
		deviceUntil: deviceTimeAt(until, now),
	};
	const ended = { ...wearing, period: { ...period, ...own } };
	if (reserved === undefined) return ended;
	const [from, deviceFrom] = [reserved.from!, reserved.deviceFrom!];
	// A single sample with an absurd date must not reserve all times up to it.
	const beforeStep = Math.min((now.future?.to ?? 0) + 1, deviceFrom + now.serverMs - from);
	const times = {
		until: Math.max(now.serverMs, until),
		deviceFrom: Math.min(deviceFrom, Math.floor(from - now.offsetMs)),
		deviceUntil: Math.max(deviceTimeAt(now.serverMs, now), own.deviceUntil, beforeStep),
	};
	return { ...ended, reserved: { ...reserved, ...times } };
}

/** Converts a server time. The estimate of the offset includes the network's delay, which the newest sample corrects. */
function deviceTimeAt(serverMs: number, now: Moment): number {
	const estimate = Math.floor(serverMs - now.offsetMs);
	const ageMs = now.serverMs - serverMs;
	return now.nextDeviceMs === null || ageMs > RECENT_MS
		? estimate
		: Math.max(estimate, now.nextDeviceMs - ageMs);
}
