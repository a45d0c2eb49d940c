import { isDeepStrictEqual } from "node:util";
import { phrase, SensoctoError } from "@sensocto/protocol";
import {
	clipRanges,
	coveredBy,
	type Grant,
	mergeRanges,
	type ReadableRange,
	subtractRanges,
} from "./grants.ts";

/** Maximum number of ranges that shifts add to one grant. */
const MAX_RANGES = 200;

/**
 * Returns a grant that covers the same samples after those in `source` have been shifted.
 *
 * @param clockOffsetMs Server time minus device time.
 * @throws SensoctoError `conflict` if the grant has become too fragmented
 */
export function followShift(grant: Grant, source: ReadableRange, byMs: number, clockOffsetMs: number): Grant {
	const move = ({ from, to }: ReadableRange): ReadableRange => ({ from: from + byMs, to: to + byMs });
	const target = move(source);
	const { shifted = { times: [], covered: [] }, ...plain } = grant;
	const times = subtractRanges(shifted.times, [source, target]);
	const covered = subtractRanges(shifted.covered, [source, target]);
	const moved = clipRanges(coveredBy(grant, clockOffsetMs), source).map(move);
	if (!isDeepStrictEqual(moved, clipRanges(coveredBy(plain, clockOffsetMs), target))) {
		times.push(target);
		covered.push(...moved);
	}
	if (times.length + covered.length > MAX_RANGES)
		throw new SensoctoError("conflict", {
			received: phrase`the sensor is shared, and too many of its time ranges have been shifted`,
		});
	return times.length === 0
		? plain
		: { ...plain, shifted: { times: mergeRanges(times), covered: mergeRanges(covered) } };
}
