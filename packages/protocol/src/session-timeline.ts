import type { PlannedPhase, SessionProgress } from "./schemas/responses/session-responses.ts";
import { SESSION_LIMITS } from "./session-limits.ts";

/** A planned phase, with what has happened in it. */
export interface TimedPhase extends PlannedPhase {
	/** The phase's length, if a host ended it. */
	readonly actual_ms?: number;
	/** The pauses, in ms since 1970. `to` is null unless a host resumed the phase. */
	readonly paused?: readonly { readonly from: number; readonly to: number | null }[];
	/** The lowest and highest rate at which the pacer ran. */
	readonly pacer_rate?: { readonly min: number; readonly max: number };
}

/** The stored times from which a session's timeline follows. */
export interface SessionTimes<Phase extends TimedPhase = TimedPhase> {
	readonly from_at: Date;
	/** Null until the end has been stored. */
	readonly to_at: Date | null;
	readonly phases: readonly Phase[];
}

/** The state of a session at one time. Times are in ms since 1970. */
export interface SessionTimeline<Phase extends TimedPhase = TimedPhase> {
	/** The phases that have started. While the session runs, the last phase's `to` is in the future. */
	readonly phases: readonly (Phase & { readonly from: number; readonly to: number })[];
	/** Null while the session runs. */
	readonly end: number | null;
}

/**
 * Derives a session's phases from its stored times. No write is needed for a timed phase to end, so every node and
 * every browser computes the same result, also after a restart or during an outage.
 */
export function timelineOf<Phase extends TimedPhase>(
	{ from_at, phases: plan, to_at }: SessionTimes<Phase>,
	now: number,
): SessionTimeline<Phase> {
	let from = from_at.getTime();
	const limit = Math.max(
		from,
		Math.min(from + SESSION_LIMITS.durationS * 1_000, to_at?.getTime() ?? Infinity),
	);
	const phases: SessionTimeline<Phase>["phases"][number][] = [];
	for (const phase of plan) {
		const pausedMs = (phase.paused ?? []).reduce((sum, each) => sum + (each.to ?? Infinity) - each.from, 0);
		const to = Math.min(limit, from + (phase.actual_ms ?? (phase.duration_s ?? Infinity) * 1_000 + pausedMs));
		phases.push({ ...phase, from, to });
		// A stored end counts even if this node's clock is behind that of the node that stored it.
		if (to > now && to_at === null && phase.actual_ms === undefined) return { phases, end: null };
		from = to;
		if (to === limit) break;
	}
	return { phases, end: from };
}

/** Whether a phase has lasted its planned time, as opposed to being ended by a host. */
export function hasRunOut({ actual_ms, duration_s, from, to }: SessionTimeline["phases"][number]): boolean {
	return actual_ms === undefined && duration_s !== null && to - from >= duration_s * 1_000;
}

/** Returns the start of a session's current pause in ms, or undefined if it is running or has ended. */
export const pausedAt = ({ end, phases }: SessionTimeline): number | undefined =>
	end === null ? phases.at(-1)!.paused?.find(({ to }) => to === null)?.from : undefined;

/** Returns a session as sent to clients, without its participants. */
export function progressOf(
	row: SessionTimes & Pick<SessionProgress, "id" | "name" | "room_id">,
	now: number,
): SessionProgress {
	const { end, phases } = timelineOf(row, now);
	const iso = (ms: number): string => new Date(ms).toISOString();
	const pauseStart = pausedAt({ end, phases });
	return {
		id: row.id,
		name: row.name,
		room_id: row.room_id,
		from: row.from_at.toISOString(),
		to: end === null ? null : iso(end),
		paused_at: pauseStart === undefined ? null : iso(pauseStart),
		plan: row.phases.map(({ duration_s, feedback, name, paced, rhythm }) => ({
			name,
			duration_s,
			paced,
			...(rhythm && { rhythm }),
			...(feedback && { feedback }),
		})),
		phases: phases.map(({ feedback, from, name, paced, pacer_rate, paused = [], to }, index) => {
			const isRunning = end === null && index === phases.length - 1;
			// A pause also ends with its phase.
			const pauses = paused
				.filter((each) => each.from < to && (each.to !== null || !isRunning))
				.map((each) => ({ from: iso(each.from), to: iso(Math.min(to, each.to ?? to)) }));
			return {
				name,
				from: iso(from),
				to: isRunning ? null : iso(to),
				paced,
				...(feedback && { feedback }),
				...(pacer_rate && { pacer_rate }),
				...(pauses.length > 0 && { paused: pauses }),
			};
		}),
	};
}

/** Returns the times from which {@link progressOf} gives this progress, and continues it. */
export function timesOf({ from, paused_at, phases, plan, to }: SessionProgress): SessionTimes {
	const timed = plan.map((planned, index): TimedPhase => {
		const started = phases[index];
		if (started === undefined) return planned;
		const ended = (started.paused ?? []).map((each) => ({
			from: Date.parse(each.from),
			to: Date.parse(each.to),
		}));
		const open = started.to === null && paused_at !== null ? [{ from: Date.parse(paused_at), to: null }] : [];
		const phase = {
			...planned,
			paused: [...ended, ...open],
			...(started.pacer_rate && { pacer_rate: started.pacer_rate }),
		};
		if (started.to === null) return phase;
		const actual_ms = Date.parse(started.to) - Date.parse(started.from);
		const pausedMs = ended.reduce((sum, each) => sum + each.to - each.from, 0);
		const isTimeUp = planned.duration_s !== null && actual_ms === planned.duration_s * 1_000 + pausedMs;
		return isTimeUp ? phase : { ...phase, actual_ms };
	});
	return { from_at: new Date(from), to_at: to === null ? null : new Date(to), phases: timed };
}
