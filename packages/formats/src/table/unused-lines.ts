import { phrase } from "@sensocto/protocol";
import { hasDate, isZoneLabel } from "../recipe/text-kinds.ts";
import type { Reading } from "../recording/recording.ts";

/** Number of lines above a table that are searched. */
const MAX_LINES = 200;

/**
 * Reports a time zone above a table that does not apply, and a date there if the table has no other.
 *
 * @param lines the lines above the first row, without the header
 * @param statedZone the zone that was recognised in these lines
 */
export function noteUnusedLines(
	lines: readonly string[],
	isUndated: boolean,
	statedZone: string | undefined,
	file: string,
	reading: Reading,
): void {
	const zone = reading.options.zone ?? (isUndated ? undefined : statedZone);
	const searched = lines.slice(0, MAX_LINES);
	const zoneAt = searched.findIndex((line) => isZoneLabel(line) && !(zone && line.includes(zone)));
	const dateAt = isUndated ? searched.findIndex(hasDate) : -1;
	if (zoneAt !== -1)
		reading.note(
			"left_out",
			phrase`${file}: the time zone in line ${zoneAt + 1} was not used. Check the time zone.`,
		);
	if (dateAt !== -1)
		reading.note(
			"left_out",
			phrase`${file}: the date in line ${dateAt + 1} was not used. Check the start time.`,
		);
}
