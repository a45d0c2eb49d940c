import {
	clipRanges,
	coveredBy,
	type Grant,
	mergeRanges,
	type ReadableRange,
	rangeOf,
	subtractRanges,
} from "../../../policy/grants.ts";
import { MAX_RECORDINGS } from "../../recordings/recording-rows.ts";

/**
 * Adds the grant of an uploaded practice to a sensor's closed grants.
 *
 * A guessed or shifted practice can lie on another one. Their samples cannot be told apart there, so the new grant takes
 * over these times, and needs the consent of both.
 */
export function withUpload(grants: readonly Grant[], upload: Grant): Grant[] {
	const times = rangeOf(upload, 0);
	const all = [upload, ...grants.filter((grant) => overlaps(grant, times))];
	const joint: Grant = {
		...upload,
		...(all.length > 1 && { isGuess: true }),
		audience: all.some(({ audience }) => audience === "none") ? "none" : upload.audience,
		from: Math.min(...all.map(({ from }) => from ?? 0)),
		until: Math.max(...all.map(({ until }) => until!)),
	};
	const sorted = [...withoutTimes(grants, times), joint].sort((a, b) => (a.from ?? 0) - (b.from ?? 0));
	return sorted.slice(-MAX_RECORDINGS);
}

/** Returns closed grants that no longer cover these device times. */
export function withoutTimes(grants: readonly Grant[], times: ReadableRange): Grant[] {
	return grants.flatMap((grant): Grant[] => {
		if (!overlaps(grant, times)) return [grant];
		const { shifted } = grant;
		if (shifted !== undefined) {
			const covered = subtractRanges(shifted.covered, [times]);
			return [{ ...grant, shifted: { times: mergeRanges([...shifted.times, times]), covered } }];
		}
		const parts = subtractRanges([rangeOf(grant, 0)], [times]);
		return parts.map(({ from, to }) => ({ ...grant, deviceFrom: Math.max(from, 0), deviceUntil: to + 1 }));
	});
}

const overlaps = (grant: Grant, times: ReadableRange): boolean =>
	clipRanges(coveredBy(grant, 0), times).length > 0;
