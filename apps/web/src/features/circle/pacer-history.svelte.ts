import { pacerAt, type SharedPacer } from "@sensocto/protocol";
import { untrack } from "svelte";
import { lungLevel } from "../rooms/surfaces/pacer/pacer-tone.ts";
import { WAVE_SPAN_MS } from "./wave-path.ts";

/** Returns how full the lungs should have been at a server time, or undefined if the pacer was not running. */
export type PacerLevel = (time: number) => number | undefined;

/**
 * Remembers the pacer's states of the last minute, because each state describes only the time after it. Must be called
 * during component initialization.
 */
export function followPacer(pacer: () => SharedPacer | undefined, serverNow: () => number): PacerLevel {
	let states: { since: number; state: SharedPacer }[] = [];
	const current = $derived(pacer());
	$effect(() => {
		if (current === undefined) return;
		const now = untrack(serverNow);
		const recent = states.filter((_, index) => (states[index + 1]?.since ?? now) > now - WAVE_SPAN_MS);
		states = [...recent, { since: states.length === 0 ? 0 : now, state: current }];
	});
	return (time) => {
		const state = states.findLast(({ since }) => since <= time)?.state;
		const position = state && pacerAt(state, time);
		return position && position.phase >= 0 ? lungLevel(position) : undefined;
	};
}
