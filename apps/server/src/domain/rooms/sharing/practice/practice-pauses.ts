import type { RoomView } from "@sensocto/protocol";
import { mergeRanges, type ReadableRange, type Stop, subtractRanges } from "../../../../policy/grants.ts";
import type { PracticeGrant } from "../../../../policy/rooms.ts";
import type { Room } from "../../room.ts";
import { hasOpenStop } from "./stops.ts";

/** Returns the sensors of a person's phones that share no new practice. */
export function stoppedPhones(practiceRooms: readonly Room[]): NonNullable<RoomView["stopped_phones"]> {
	return practiceRooms
		.flatMap((room) => [...room.sharing])
		.filter(([, { stops = [] }]) => hasOpenStop(stops))
		.map(([sensor_id, { isHidden }]) => ({ sensor_id, is_private: isHidden }));
}

/**
 * Returns a person's stops, for a host. A stop that is still in force counts until another phone shares a practice, so
 * that a phone in a drawer does not pause the person for ever.
 */
export function phoneStops(practiceRooms: readonly Room[]): Stop[] {
	const all = practiceRooms.flatMap((room) => [...room.sharing.values()]);
	const nextSharedAt = ({ from }: Stop): number | null => {
		const grants = all.flatMap((sharing) => (sharing.isHidden ? [] : sharing.grants));
		const later = grants.filter(
			(each) => each.isUpload && each.audience !== "none" && each.from! > (from ?? 0),
		);
		return later.length === 0 ? null : Math.min(...later.map((each) => each.from!));
	};
	return all
		.flatMap(({ stops = [] }) => stops)
		.map((stop) => {
			if (stop.until !== null) return stop;
			// "Only me" also hides the earlier practice.
			return { ...stop, from: stop.cause === "private" ? null : stop.from, until: nextSharedAt(stop) };
		});
}

/** Returns the periods that are in any of `periods`, but in none of `holes`, in order. */
export function subtractPeriods(
	periods: readonly PracticeGrant[],
	holes: readonly PracticeGrant[],
): PracticeGrant[] {
	return subtractRanges(mergeRanges(periods.map(toRange)), holes.map(toRange)).map(toPeriod);
}

/** Returns the periods that none of these covers, in order. */
export const gapsOf = (periods: readonly PracticeGrant[]): PracticeGrant[] =>
	subtractPeriods([{ from: null, until: null }], periods);

function toRange({ from, until }: PracticeGrant): ReadableRange {
	return { from: from ?? -Infinity, to: (until ?? Infinity) - 1 };
}

function toPeriod({ from, to }: ReadableRange): PracticeGrant {
	return { from: Number.isFinite(from) ? from : null, until: Number.isFinite(to) ? to + 1 : null };
}
