import { DAY_MS, HOUR_MS } from "@sensocto/protocol";

/** A smaller change of the clock is accepted immediately. */
const TOLERANCE_MS = HOUR_MS;
/** A jump is accepted once the clock has advanced this far beyond it. */
const CONFIRMATION_MS = DAY_MS;

/** The time that deletions rely on. All values are in ms since 1970. */
export interface ConfirmedTime {
	readonly confirmedAt: number;
	/** The clock's first and latest reading since it has jumped away from the confirmed time. */
	readonly jump?: { readonly at: number; readonly seenAt: number } | undefined;
}

/**
 * Advances the confirmed time.
 *
 * A server cannot tell a wrong clock from a long time without running. So after a jump, the confirmed time advances only
 * while the server runs, and catches up once the clock has passed the jump by a day: in the same run or at a later start.
 *
 * @param now the clock's reading
 * @param elapsedMs monotonic time since the previous call; 0 at startup
 */
export function advance({ confirmedAt, jump }: ConfirmedTime, now: number, elapsedMs: number): ConfirmedTime {
	const isConfirmed = jump !== undefined && now - jump.at >= CONFIRMATION_MS;
	const isCorrected = jump !== undefined && Math.abs(now - confirmedAt) < Math.abs(now - jump.seenAt);
	const expected = (isConfirmed && !isCorrected ? jump.seenAt : confirmedAt) + elapsedMs;
	if (Math.abs(now - expected) <= TOLERANCE_MS) return { confirmedAt: now };
	const isSameJump = jump !== undefined && !isConfirmed && now >= jump.at;
	return { confirmedAt: expected, jump: { at: isSameJump ? jump.at : now, seenAt: now } };
}
