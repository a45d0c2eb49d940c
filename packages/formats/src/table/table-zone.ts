import { isZoneField, statedZone, zoneInField } from "../time/stated-zone.ts";
import type { TimeField } from "../time/timing.ts";
import { hasZoneSuffix, zoneNameInTitle, zoneOfName } from "../time/zone-names.ts";
import type { TableSample } from "./table-layout.ts";

/** Returns the name of the zone that the headers of some columns state, or else a line above the table. */
export function zoneNameOf(
	{ head, names, units }: TableSample,
	columns: readonly number[],
): string | undefined {
	return columns.map((at) => zoneNameInTitle(names[at]!, units[at]!)).find(Boolean) ?? head.zone;
}

/**
 * Decides the zone of the times in some columns. A row's own zone comes first, then the user's, and then that of the header.
 *
 * @param isLocal whether the times are dates without an offset
 * @param text the first time
 */
export function tableZone(
	sample: TableSample,
	columns: readonly number[],
	isLocal: boolean,
	text: string,
): Pick<TimeField, "stated" | "zone" | "zoneColumn"> {
	const { chosen, column, file, head, names, reading, rows, units } = sample;
	const choice = reading.options.zone;
	const hasChoice = choice !== undefined;
	// An abbreviation overrides neither the user's zone nor the one that is learned from a device's messages.
	const statesZone = (name: string, at: number): boolean =>
		hasChoice || head.isMessage
			? zoneInField(name, rows[0]?.[at]) !== undefined
			: isZoneField(name) && column(at).length > 0;
	const found = isLocal ? names.findIndex(statesZone) : -1;
	const zoneColumn = chosen.zone ?? (found === -1 ? null : found);
	if (head.isMessage || typeof chosen.zone === "number") {
		const titles = columns.map((at) => `${names[at]} ${units[at]}`);
		return { zone: choice ?? statedZone(titles.join()) ?? "UTC", zoneColumn };
	}
	const name = hasChoice ? undefined : zoneNameOf(sample, columns);
	const stated = {
		file,
		hasChoice,
		name: isLocal ? name : undefined,
		hasSuffix: !hasChoice && hasZoneSuffix(text),
	};
	const isStated = zoneColumn !== null || stated.name !== undefined || stated.hasSuffix;
	return {
		zone: choice ?? zoneOfName(name ?? "") ?? "UTC",
		zoneColumn,
		stated: isStated ? stated : undefined,
	};
}
