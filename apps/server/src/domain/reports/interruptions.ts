import type { Interruption } from "@sensocto/protocol/schemas";
import { CAUSES, clip, lengthOf, type Track } from "@sensocto/results";
import type { TimeRange } from "@sensocto/signals";

/** A shorter time explains no missing result, in seconds. */
const MIN_SECONDS = 3;

/** Returns how long a person's phone was in each state within some ranges, without the pauses. The longest comes first. */
export function interruptionsOf(
	tracks: readonly Track[],
	ranges: readonly TimeRange[],
	pauses: readonly TimeRange[],
): Interruption[] {
	const msOf = ({ recorded }: Track): number => {
		const within = ranges.flatMap((range) => clip(recorded, range));
		return lengthOf(within) - lengthOf(pauses.flatMap((pause) => clip(within, pause)));
	};
	const all = CAUSES.map((cause) => {
		// All sources of a phone report the same hidden page, so their times do not add up.
		const longestMs = Math.max(0, ...tracks.filter(({ kind }) => kind === cause).map(msOf));
		return { cause, seconds: Math.round(longestMs / 1_000) };
	});
	return all.filter(({ seconds }) => seconds >= MIN_SECONDS).sort((a, b) => b.seconds - a.seconds);
}
