import { SESSION_LIMITS } from "@sensocto/protocol";
import type { SessionProgress } from "@sensocto/protocol/schemas";
import type { RecordingRow, StoredPhase } from "../recordings/tables.ts";

/** A recording that belongs to a room. */
export type SessionRow = RecordingRow & { readonly room_id: string };

export const isSession = (row: RecordingRow): row is SessionRow => row.room_id !== null;

/** The state of a session at one time. Times are in ms since 1970. */
export interface Timeline {
	/** The phases that have started. The last one's `to` is in the future while the session runs. */
	readonly phases: readonly (StoredPhase & { readonly from: number; readonly to: number })[];
	/** Null while the session runs. */
	readonly end: number | null;
}

/**
 * Derives a session's phases from its stored times. No write is needed for a timed phase to end, so every node computes
 * the same result, also after a restart.
 */
export function timelineOf(
	{ from_at, phases: plan, to_at }: Pick<RecordingRow, "from_at" | "phases" | "to_at">,
	now: number,
): Timeline {
	let from = from_at.getTime();
	const limit = Math.max(
		from,
		Math.min(from + SESSION_LIMITS.durationS * 1_000, to_at?.getTime() ?? Infinity),
	);
	const phases: Timeline["phases"][number][] = [];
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
export function hasRunOut({ actual_ms, duration_s, from, to }: Timeline["phases"][number]): boolean {
	return actual_ms === undefined && duration_s !== null && to - from >= duration_s * 1_000;
}

/** Returns the start of a session's current pause in ms, or undefined if it is running or has ended. */
export const pausedAt = ({ end, phases }: Timeline): number | undefined =>
	end === null ? phases.at(-1)!.paused?.find(({ to }) => to === null)?.from : undefined;

/** Returns a session as sent to clients, without its participants. */
export function progressOf(row: SessionRow, now: number): SessionProgress {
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
		plan: row.phases.map(({ duration_s, name, paced, rhythm }) => ({
			name,
			duration_s,
			paced,
			...(rhythm && { rhythm }),
		})),
		phases: phases.map(({ from, name, paced, pacer_rate, paused = [], to }, index) => {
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
				...(pacer_rate && { pacer_rate }),
				...(pauses.length > 0 && { paused: pauses }),
			};
		}),
	};
}
