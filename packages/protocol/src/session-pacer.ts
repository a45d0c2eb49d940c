import { breathEndAt, changePacer, type PacerRequest, type SharedPacer } from "./pacer.ts";
import {
	hasRunOut,
	pausedAt,
	type SessionTimeline,
	type SessionTimes,
	timelineOf,
} from "./session-timeline.ts";

/**
 * Time after its phase at which the pacer ends by itself, in ms. Normally it is stopped before that, or the next paced
 * phase continues it without a break.
 */
const PACER_GRACE_MS = 3_000;

type StartedPhase = SessionTimeline["phases"][number];

/** The pacer of a session, and the requests that lead to it. */
export interface PlannedPacer {
	readonly pacer: SharedPacer;
	readonly requests: readonly PacerRequest[];
	/** The pacer's rate at the start of each new paced phase, by the index of the phase. */
	readonly rates: ReadonlyMap<number, number>;
}

/**
 * Applies a session's plan to its room's pacer. The server and the browsers both do this, and each request applies at the
 * start of its phase. They therefore agree on every breath, however late either of them runs.
 *
 * @param knownPhases the number of phases whose start `pacer` already reflects
 */
export function planPacer(
	pacer: SharedPacer,
	times: SessionTimes,
	knownPhases: number,
	now: number,
): PlannedPacer {
	const timeline = timelineOf(times, now);
	const { end, phases } = timeline;
	const requests: PacerRequest[] = [];
	const rates = new Map<number, number>();
	let state = pacer;
	const apply = (request: PacerRequest, atMs: number): void => {
		requests.push(request.do === "stop" ? request : { ...request, at_ms: atMs });
		state = changePacer(state, request, atMs);
	};
	for (const [index, phase] of phases.entries()) {
		if (index < knownPhases) continue;
		const previous = phases[index - 1];
		// A plan that uses the pacer takes it over from the start, so that its baseline is unpaced. A pacer that a host
		// started by hand keeps running when one unpaced phase follows another.
		const ownsPacer = previous?.paced ?? times.phases.some(({ paced }) => paced);
		if (phase.rhythm) apply({ do: "set", ...phase.rhythm }, phase.from);
		if (phase.paced) {
			apply(pacerDuring(phase, phase.from), phase.from);
			rates.set(index, state.rate);
		} else if (ownsPacer) apply(pacerAfter(state, previous), phase.from);
	}
	const last = phases.at(-1)!;
	if (end !== null && last.paced) apply(pacerAfter(state, last), end);
	if (knownPhases < phases.length && pausedAt(timeline) !== undefined) apply({ do: "stop" }, now);
	return { pacer: state, requests, rates };
}

/** Returns the request that runs the pacer from a server time until the end of a phase. */
export function pacerDuring(phase: StartedPhase, fromMs: number): PacerRequest {
	return { do: "start", duration_ms: Math.max(0, phase.to - fromMs) + PACER_GRACE_MS };
}

/** Returns the request that stops the pacer at the end of a phase. If the time is up, the pacer completes its breath. */
function pacerAfter(pacer: SharedPacer, phase: StartedPhase | undefined): PacerRequest {
	if (phase === undefined || !hasRunOut(phase)) return { do: "stop" };
	const duration_ms = (breathEndAt(pacer, phase.to) ?? 0) - phase.to;
	return duration_ms >= 1 ? { do: "start", duration_ms } : { do: "stop" };
}
