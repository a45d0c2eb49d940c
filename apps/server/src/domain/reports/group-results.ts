import type { Report, StoredSynchrony } from "@sensocto/protocol/schemas";
import { found, MIN_USABLE_MS, withheld } from "./measures.ts";
import { pausesOf } from "./pauses.ts";
import { rangeOf, type Subject } from "./subjects.ts";

/** Divides the synchrony of a whole session into its phases. */
export function groupResults(
	{ from, in_sync, index, kind, members, p_value, step_ms }: StoredSynchrony,
	outline: Subject["outline"],
): Report["synchrony"][number] {
	const pauses = pausesOf(outline);
	const points = index.map((value, number) => {
		const at = from + number * step_ms;
		const counts = !pauses.some((pause) => at > pause.from && at <= pause.to);
		return {
			at,
			value: counts ? value : null,
			isTested: p_value[number] !== null,
			isInSync: counts && in_sync[number]!,
		};
	});
	const phases = outline.phases.map(rangeOf).map((phase) => {
		const known = points.filter(({ at, value }) => at > phase.from && at <= phase.to && value !== null);
		const knownMs = known.length * step_ms;
		if (knownMs < MIN_USABLE_MS) {
			const isShort = known.length > 0 || phase.to - phase.from < 2 * MIN_USABLE_MS;
			const missing = withheld(isShort ? "too_short" : "too_few_people");
			return { index: missing, minutes_in_sync: missing };
		}
		const tested = known.filter(({ isTested }) => isTested);
		const inSyncMs = tested.filter(({ isInSync }) => isInSync).length * step_ms;
		return {
			index: found(known.reduce((sum, { value }) => sum + value!, 0) / known.length, 2),
			// The test needs minutes of signal. A count over a small part of the phase would read as "not in sync".
			minutes_in_sync: 2 * tested.length >= known.length ? found(inSyncMs / 60_000) : withheld("too_short"),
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
