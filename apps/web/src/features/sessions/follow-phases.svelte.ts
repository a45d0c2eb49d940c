import type { SessionProgress } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { audio } from "../../stores/audio.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { playingTime } from "../../text/playing-time.ts";
import type { RoomSession } from "../rooms/room-session.svelte.ts";

/** The length of the slowest breath, in ms. */
const MAX_BREATH_MS = 30_000;

/** Whether the pacer is completing the last breath of a paced phase that has ended. */
function isCompletingBreath(live: RoomSession): boolean {
	if (!live.isPaced || live.guided?.phases.at(-1)?.paced) return false;
	return live.pacer!.run!.until_ms - session.serverNow() <= MAX_BREATH_MS;
}

/** Plays a chime when a phase starts or the session ends. Must be called during component initialization. */
export function announcePhases(live: () => RoomSession): void {
	const phase = $derived(live().guided?.phases.at(-1)?.from);
	/** Null until the first join, because the phase that is running at that time is no change. */
	let announced: string | undefined | null = null;
	$effect(() => {
		if (live().joins === 0 || (announced !== null && isCompletingBreath(live()))) return;
		if (announced !== null && announced !== phase) untrack(() => audio.chime());
		announced = phase;
	});
}

/** Returns the time for which the current phase has run, without its pauses, in ms. */
function elapsedMsOf({ paused_at, phases }: SessionProgress, nowMs: number): number {
	const { from, paused = [] } = phases.at(-1)!;
	const pausedMs = paused.reduce((sum, each) => sum + Date.parse(each.to) - Date.parse(each.from), 0);
	return Math.max(0, (paused_at ? Date.parse(paused_at) : nowMs) - Date.parse(from) - pausedMs);
}

/** Returns the completed fraction of the running phase, or undefined if the phase is not timed. */
export function phaseProgress(session: SessionProgress, nowMs: number): number | undefined {
	const { duration_s } = session.plan[session.phases.length - 1]!;
	return duration_s === null ? undefined : Math.min(1, elapsedMsOf(session, nowMs) / (duration_s * 1_000));
}

/** Formats the time left in the running phase, or the elapsed time if the phase is not timed. */
export function phaseTimeText(session: SessionProgress, nowMs: number): string {
	const elapsedMs = elapsedMsOf(session, nowMs);
	const { duration_s } = session.plan[session.phases.length - 1]!;
	if (duration_s === null) return `${playingTime(elapsedMs)} elapsed`;
	return `${playingTime(Math.ceil(duration_s - elapsedMs / 1_000) * 1_000)} left`;
}
