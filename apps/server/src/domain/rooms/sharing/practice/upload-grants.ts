import {
	clipRanges,
	coveredBy,
	type Grant,
	isStoppedDuring,
	mergeRanges,
	type ReadableRange,
	rangeOf,
	type Sharing,
	subtractRanges,
} from "../../../../policy/grants.ts";
import { MAX_RECORDINGS } from "../../../quotas/max-recordings.ts";
import { interrupt } from "../grant-changes.ts";
import type { Moment } from "../moment.ts";

/** A practice that reaches the server after its end. Times are server times in ms. */
export interface Upload {
	readonly from: number;
	/** Exclusive. */
	readonly until: number;
	/** The earliest possible start, if the times are a guess. */
	readonly earliestFrom: number | undefined;
	readonly signals: readonly string[];
}

/** A period of server time that a sensor's grants of practice must no longer cover. */
export interface Withheld extends Pick<Upload, "from" | "until"> {
	/** Default: the sensor's present offset. A phone's clock has none. */
	readonly clockOffsetMs: number | undefined;
	readonly holdsUploads: boolean;
}

/** Adds the one grant of an upload. It has no audience if the phone had a stop at any time that the practice may cover. */
export function withPractice(
	before: Sharing,
	{ earliestFrom, from, signals, until }: Upload,
	now: Moment,
): Sharing {
	const possible =
		earliestFrom === undefined
			? { from, until }
			: {
					from: Math.min(from, earliestFrom),
					until: Math.max(until, now.serverMs),
				};
	const audience = isStoppedDuring(before, possible) ? "none" : before.terms.history;
	const grant: Grant = {
		...possible,
		audience,
		signals,
		deviceFrom: from,
		deviceUntil: until,
		isUpload: true,
	};
	const { grants } = interrupt(before, now.serverMs, now);
	return { ...before, isPaused: true, grants: withUpload(grants, grant) };
}

/** Takes a period from the hosts. */
export function withoutPractice(
	before: Sharing,
	{ clockOffsetMs, from, holdsUploads, until }: Withheld,
	now: Moment,
): Sharing {
	const offsetMs = Math.round(clockOffsetMs ?? now.offsetMs);
	const withheld: Grant = {
		audience: "none",
		from,
		until,
		deviceFrom: from - offsetMs,
		deviceUntil: until - offsetMs,
		isUpload: true,
	};
	const closed = interrupt(before, now.serverMs, now);
	// A later upload at these times must find that they are withheld.
	if (holdsUploads) return { ...closed, grants: withUpload(closed.grants, withheld) };
	return { ...closed, grants: withoutTimes(closed.grants, rangeOf(withheld, 0)) };
}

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
