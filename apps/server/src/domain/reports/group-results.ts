import { PACER_LIMITS } from "@sensocto/protocol";
import type { Report, StoredSynchrony } from "@sensocto/protocol/schemas";
import { found, MIN_USABLE_MS, pausesOf, rangeOf, withheld } from "@sensocto/results";
import { MIN_TESTED_S, type SessionPart } from "@sensocto/signals";
import { WINDOW_S } from "../synchrony/compare-phases.ts";
import type { Subject } from "./subjects.ts";

/** Replaces the pacer's rate in sessions that did not store it. */
const ANY_RATE = { min: PACER_LIMITS.rate[0], max: PACER_LIMITS.rate[1] };

/** Returns the phases of a session in server time, divided at their pauses. */
export function partsOf({ phases }: Subject["outline"]): SessionPart[] {
	return phases.flatMap((phase) => {
		const { from, to } = rangeOf(phase);
		const pauses = (phase.paused ?? []).map(rangeOf);
		const pacer = phase.paced ? (phase.pacer_rate ?? ANY_RATE) : undefined;
		const starts = [from, ...pauses.map((pause) => pause.to)];
		return starts.map((start, index) => ({ from: start, to: pauses[index]?.from ?? to, pacer }));
	});
}

/** Divides the synchrony of a whole session into its phases. */
export function groupResults(
	{ from, in_sync, index, kind, members, step_ms }: StoredSynchrony,
	outline: Subject["outline"],
): Report["synchrony"][number] {
	const pauses = pausesOf(outline);
	const points = index.map((value, number) => {
		const at = from + number * step_ms;
		const counts = !pauses.some((pause) => at > pause.from && at <= pause.to);
		return {
			at,
			value: counts ? value : null,
			isInSync: counts && in_sync[number]!,
		};
	});
	const phases = outline.phases.map(rangeOf).map((phase) => {
		const within = points.filter(({ at }) => at > phase.from && at <= phase.to);
		// The windows of the first points reach back into the previous phase.
		const known = within.filter(({ at, value }) => at - 1_000 * WINDOW_S >= phase.from && value !== null);
		const knownMs = within.filter(({ value }) => value !== null).length * step_ms;
		if (known.length === 0 || knownMs < MIN_USABLE_MS) {
			const isShort = known.length > 0 || phase.to - phase.from < 2 * MIN_USABLE_MS;
			const missing = withheld(isShort ? "too_short" : "too_few_people");
			return { index: missing, minutes_in_sync: missing };
		}
		const inSyncMs = within.filter(({ isInSync }) => isInSync).length * step_ms;
		return {
			index: found(known.reduce((sum, { value }) => sum + value!, 0) / known.length, 2),
			minutes_in_sync: knownMs >= 1_000 * MIN_TESTED_S ? found(inSyncMs / 60_000) : withheld("too_short"),
		};
	});
	const start = Date.parse(outline.from);
	return {
		kind,
		people: members.filter(({ accepted_s }) => accepted_s > 0).length,
		points: points.map(({ at, isInSync, value }) => ({ at_ms: at - start, index: value, in_sync: isInSync })),
		phases,
	};
}
