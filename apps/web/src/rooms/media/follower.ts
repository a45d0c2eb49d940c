import type { MediaItem, PlayerState } from "@sensocto/protocol";
import type { Player } from "./player.ts";

/** Within this there is nothing to mend, in ms: nobody hears it. */
const GOOD_MS = 25;

/** Below this a player that can is bent until it is in step again; above it, it jumps. */
const BEND_BELOW_MS = 1_000;

/** Nobody hears a tune that is faster or slower by this much. */
const MOST_BEND = 0.03;

/** A drift is to be gone after this time, in ms, as far as the bend allows. */
const MEND_MS = 3_000;

/** After a jump a player is left alone for this long, in ms: it loads, and its position means little. */
const JUMP_REST_MS = 700;

/** What it takes to jump and play on differs by device: what is learned of it stays within this, in ms. */
const MOST_LEAD_MS = 2_000;

/** Jumps in a row that may each mend what the last one missed. */
const FIRST_JUMPS = 3;

/** Where an entry should be at a server time, in ms. */
export function expectedPosition(state: PlayerState, serverNow: number): number {
	return state.state === "playing"
		? Math.max(0, state.position_ms + serverNow - state.server_time_ms)
		: state.position_ms;
}

/** Players have this long after the end of an entry to report it, in ms. */
const END_GRACE_MS = 2_000;

/** Whether a file should have ended by now. Never true of YouTube, whose live streams outlast the length they report. */
export function isOverdue(
	{ duration_ms, kind }: Pick<MediaItem, "duration_ms" | "kind">,
	state: PlayerState,
	serverNow: number,
): boolean {
	if (kind === "youtube" || duration_ms === null || state.state !== "playing") return false;
	return expectedPosition(state, serverNow) > duration_ms + END_GRACE_MS;
}

/**
 * Keeps a player where the room is.
 *
 * After each change it jumps there, more than once when it lands beside; then it is bent by at most 3 %, which nobody hears,
 * and jumps again only when it is off by more than a second.
 */
export class Follower {
	readonly #player: Player;
	readonly #now: () => number;
	#revision = -1;
	#jumps = 0;
	#hasLanded = false;
	#restsUntil = 0;
	/** How long this device takes from a jump to sound. */
	#leadMs = 0;
	#driftMs: number | undefined;

	/** @param now server time in ms */
	constructor(player: Player, now: () => number) {
		this.#player = player;
		this.#now = now;
	}

	/** By how much it is ahead of the room, in ms; undefined while that is not known. */
	get driftMs(): number | undefined {
		return this.#driftMs;
	}

	/** Looks where the player is, and mends it; to be called a few times a second, and at each change. */
	follow(state: PlayerState): void {
		const now = this.#now();
		const expected = expectedPosition(state, now);
		const isNew = state.revision !== this.#revision;
		this.#revision = state.revision;
		if (isNew) {
			this.#jumps = 0;
			this.#restsUntil = 0;
		}
		if (state.state !== "playing") {
			this.#player.pause();
			if (isNew) this.#player.seek(expected);
			this.#driftMs = undefined;
			return;
		}
		this.#player.play();
		const position = this.#player.positionMs;
		if (position === undefined && isNew) this.#player.seek(expected);
		if (position === undefined || now < this.#restsUntil) return;
		const drift = position - expected;
		this.#driftMs = drift;
		const off = Math.abs(drift);
		const isSettling = this.#jumps < FIRST_JUMPS;
		if (off > (isSettling || !this.#player.bends ? BEND_BELOW_MS / 5 : BEND_BELOW_MS))
			return this.#jump(expected, drift, now);
		// It has landed: from here on it is bent.
		this.#jumps = FIRST_JUMPS;
		this.#hasLanded = true;
		if (!this.#player.bends) return;
		const bend = Math.max(-MOST_BEND, Math.min(MOST_BEND, -drift / MEND_MS));
		this.#player.setRate(off < GOOD_MS ? 1 : 1 + bend);
	}

	#jump(expected: number, drift: number, now: number): void {
		// It was in step and has stalled, which says nothing about how long a jump takes.
		if (this.#hasLanded) this.#jumps = 0;
		this.#hasLanded = false;
		// What the last jump missed is what this device takes longer, or less.
		if (this.#jumps > 0)
			this.#leadMs = Math.max(0, Math.min(MOST_LEAD_MS, this.#leadMs - Math.max(-MOST_LEAD_MS, drift)));
		this.#jumps++;
		this.#restsUntil = now + JUMP_REST_MS * (this.#player.bends || this.#jumps <= FIRST_JUMPS ? 1 : 8);
		this.#player.setRate(1);
		this.#player.seek(expected + this.#leadMs);
	}
}
