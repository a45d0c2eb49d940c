import { isZone } from "./local-clock.ts";

/** Offsets of common time zone abbreviations. Those with several meanings, such as CST and IST, count as local time. */
export const ZONE_OFFSETS: Readonly<Record<string, string>> = {
	UTC: "+00:00",
	GMT: "+00:00",
	CET: "+01:00",
	CEST: "+02:00",
	EET: "+02:00",
	EDT: "-04:00",
	EST: "-05:00",
	CDT: "-05:00",
	PDT: "-07:00",
	PST: "-08:00",
};

const REGION =
	/\b(?:Africa|America|Antarctica|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific)(?:\/[\w+-]+){1,2}/;
const OFFSET = /(?:^|(?<![a-z])(?:GMT|UTC) ?)([+-])(1[0-4]|0?\d)(?::?([0-5]\d))?(?![\d.:])/i;

/** People also write CET, EST and PST for a region's time in summer, so these names do not state an offset. */
const ABBREVIATION = /(?<![a-z])(?:UTC|GMT|CEST|[ECP]DT)(?![a-z]|[ _]?(?:[-+\d]|offset|daylight|standard))/i;

/** Returns the zone that a header or a cell states, as in `Time, GMT-5`, `time_utc` or `Time (Europe/Berlin)`. */
export function statedZone(text: string): string | undefined {
	const [region] = REGION.exec(text) ?? [];
	if (region !== undefined && isZone(region)) return region;
	const [, sign, hours, minutes = "00"] = OFFSET.exec(text) ?? [];
	if (hours !== undefined) return `${sign}${hours.padStart(2, "0")}:${minutes}`;
	return ZONE_OFFSETS[ABBREVIATION.exec(text)?.[0].toUpperCase() ?? ""];
}

const ZONE_FIELD = /(?:^|[\W_])(?:tz|time[-_ ]?zone|zeitzone|utc[-_ ]?offset)$/i;

/** Returns whether a field or a label is named like `timezone`. */
export const isZoneField = (name: string): boolean => ZONE_FIELD.test(name);

/** Returns the zone that a field such as `timezone` states for the local times next to it. */
export function zoneInField(name: string, value: unknown): string | undefined {
	return typeof value === "string" && isZoneField(name) ? statedZone(value) : undefined;
}
