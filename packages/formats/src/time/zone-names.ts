import { HOUR_MS, phrase, type SensoctoError } from "@sensocto/protocol";
import { needsOption } from "../recording/unreadable.ts";
import { isZone, LocalClock } from "./local-clock.ts";
import { statedZone, ZONE_OFFSETS } from "./stated-zone.ts";

/**
 * Abbreviations with one offset. People also write a standard time for the summer time of its region, so it is ambiguous
 * while that region has summer time. Abbreviations that several countries use, such as CST and IST, are not listed.
 */
const ABBREVIATIONS: Readonly<Record<string, readonly [offset: string, region?: string]>> = {
	BST: ["+01:00"],
	CET: ["+01:00", "Europe/Berlin"],
	MEZ: ["+01:00", "Europe/Berlin"],
	MESZ: ["+02:00"],
	EET: ["+02:00", "Europe/Athens"],
	EEST: ["+03:00"],
	JST: ["+09:00"],
	KST: ["+09:00"],
	AEST: ["+10:00", "Australia/Sydney"],
	AEDT: ["+11:00"],
	NZST: ["+12:00", "Pacific/Auckland"],
	NZDT: ["+13:00"],
	EST: ["-05:00", "America/New_York"],
	MDT: ["-06:00"],
	MST: ["-07:00", "America/Denver"],
	PST: ["-08:00", "America/Los_Angeles"],
};

const WORDS = [...Object.keys(ABBREVIATIONS), "CST", "IST"].join("|");

/** In lower case, an abbreviation counts only as in `time_est`, because `est time` may be an estimate. */
const WORD = new RegExp(`(?<![A-Za-z])(?:${WORDS})(?![A-Za-z.])|(?<=_)(?:${WORDS.toLowerCase()})(?= )`);

/** The form of an abbreviation or a region, whether or not it exists. */
const NAME = /^(?:[A-Z]{1,4}T|[A-Z][A-Za-z]+\/[A-Z][\w/+-]{2,})$/;

const SUFFIX = /(?<=:\d\d(?:[.,]\d{1,9})?(?: ?[AP]M)? )[A-Z]{2,3}T\b/;

/** Number of characters of a name that an error quotes. */
const QUOTED = 40;

/** Returns whether a text has the form of a zone's name. */
export const isZoneName = (text: string): boolean => NAME.test(text);

/** Returns the zone that a name means, or undefined if it is unknown or has several meanings. */
export function zoneOfName(name: string): string | undefined {
	if (/^(?:Z|0)$/.test(name)) return "+00:00";
	const isRegion = name.includes("/") && isZone(name);
	return statedZone(name) ?? ABBREVIATIONS[name.toUpperCase()]?.[0] ?? (isRegion ? name : undefined);
}

/** Returns the name of the zone that a column's header states, even if it is unknown. */
export function zoneNameInTitle(name: string, unit: string | null): string | undefined {
	const title = `${name} ${unit}`;
	const bracketed = unit ?? /[([]([^)\]]+)[)\]]$/.exec(name)?.[1] ?? "";
	return statedZone(title) ?? WORD.exec(title)?.[0] ?? (isZoneName(bracketed) ? bracketed : undefined);
}

/** Returns the abbreviation after a time of day, unless the reader of dates converts it to an offset. */
export function zoneNameInTime(text: string): string | undefined {
	const name = SUFFIX.exec(text)?.[0];
	return name === undefined || name in ZONE_OFFSETS ? undefined : name;
}

/** Returns whether a text has an abbreviation after its time of day. */
export const hasZoneSuffix = (text: string): boolean => SUFFIX.test(text);

/** Returns a test for the instants, in ms, at which a name may also mean summer time. */
export function ambiguityOf(name: string): (ms: number) => boolean {
	const [offset, region] = ABBREVIATIONS[name.toUpperCase()] ?? [];
	if (offset === undefined || region === undefined) return () => false;
	const [standard, civil] = [new LocalClock(offset), new LocalClock(region)];
	let last = { hour: Number.NaN, isSummer: false };
	return (ms) => {
		const hour = Math.floor(ms / HOUR_MS) * HOUR_MS;
		if (Number.isNaN(new Date(hour).getTime())) return false;
		if (hour !== last.hour) last = { hour, isSummer: civil.toWall(hour) !== standard.toWall(hour) };
		return last.isSummer;
	};
}

/** Creates the error for a name that does not determine the times of a file. */
export function unclearZone(name: string, file: string): SensoctoError {
	const [offset, region] = ABBREVIATIONS[name.toUpperCase()] ?? [];
	if (offset === undefined || region === undefined)
		return needsOption(
			"zone",
			file,
			phrase`the unknown or ambiguous time zone "${name.slice(0, QUOTED).toWellFormed()}"`,
			phrase`Specify the time zone.`,
		);
	return needsOption(
		"zone",
		file,
		phrase`the time zone "${name}" with a date in summer time`,
		phrase`Specify the time zone: ${region} if the clock follows summer time, or else ${offset}.`,
	);
}
