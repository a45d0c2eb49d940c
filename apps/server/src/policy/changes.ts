/** Decides which changes a viewer is notified of. The notification itself must not reveal hidden activity. */

import { clipRanges, type ReadableRange } from "./grants.ts";
import type { Identity } from "./identity.ts";
import { ALL_HISTORY, liveStart, may, readableRanges } from "./may.ts";
import type { SensorResource } from "./resources.ts";

/**
 * Whether a caller may learn that samples were edited: the edit must touch times that they read or have received live.
 *
 * @param edited Device times in ms. Null if they are unknown, so that the caller must read all times.
 * @param clockOffsetMs Server time minus device time.
 */
export function noticesEdit(
	who: Identity,
	sensor: SensorResource,
	edited: readonly ReadableRange[] | null,
	clockOffsetMs: number,
): boolean {
	const readable = readableRanges(who, sensor, clockOffsetMs);
	if (edited === null)
		return readable[0]?.from === ALL_HISTORY && readable[0].to === Number.POSITIVE_INFINITY;
	const liveFrom = liveStart(who, sensor, clockOffsetMs);
	return edited.some((range) => range.to >= liveFrom || clipRanges(readable, range).length > 0);
}

/** Describes a caller's access to a sensor, for comparison. It is empty for a hidden sensor, as for one that does not exist. */
export function accessTo(who: Identity, sensor: SensorResource): string {
	if (!may(who, "see past", sensor)) return "";
	return JSON.stringify([sensor.id, may(who, "see", sensor), readableRanges(who, sensor)]);
}
