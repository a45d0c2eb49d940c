import { statedZone, ZONE_OFFSETS } from "../time/stated-zone.ts";

// These tests only decide whether the user is warned. They never change how a value is read.

/** Number of characters of a text that are examined. */
const MAX_LENGTH = 200;

const MONTH = "(?:jan|feb|m[aä]r|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])[a-z]*";

const DATE = new RegExp(
	[
		String.raw`(?<![\d.])(?:19|20)\d\d([-/._])\d\d?\1\d\d?(?!\d)`,
		String.raw`(?<![\d.])\d\d?([-/.])\d\d?\2(?:(?:19|20)\d\d(?!\d)|\d\d[T ,]+\d\d?:\d\d)`,
		String.raw`(?:\d[-. ]*${MONTH}|${MONTH}\.? +\d\d?)[-., ]+(?:[\d:]+ )?(?:19|20)\d\d`,
		String.raw`(?<!\d)20\d{6}T\d{4}|Date\(\d{10}`,
	].join("|"),
	"i",
);

const TIME_OF_DAY = /^\d\d?:\d\d(?::[\d.,]+)?(?: ?[AP]M)?$/i;
const ZONE_LABEL = /time[-_ ]?zone|zeitzone|(?:^|[^a-z])tz(?:$|[^a-z])|(?:utc|gmt)[-_ ]?offset/i;
const ZONE_VALUE = /^(?:[A-Za-z]+(?:\/[\w+-]+)+|(?:UTC|GMT) ?[+-][\d:]+|[+-]\d\d:\d\d)$/;

/** Returns whether a text contains a date in any common spelling. */
export const hasDate = (text: string): boolean => DATE.test(text.slice(0, MAX_LENGTH));

/** Returns whether a text contains a date, or is a time of day. */
export const isTimeText = (text: string): boolean =>
	hasDate(text) || TIME_OF_DAY.test(text.slice(0, MAX_LENGTH));

/** Returns whether a name denotes a time zone. */
export const isZoneLabel = (name: string): boolean => ZONE_LABEL.test(name.slice(0, MAX_LENGTH));

/** Returns whether a text is the name or the offset of a time zone. */
export function isZoneText(text: string): boolean {
	if (Object.hasOwn(ZONE_OFFSETS, text)) return true;
	return text.length <= MAX_LENGTH && ZONE_VALUE.test(text) && statedZone(text) !== undefined;
}

/** Returns whether a field describes the condition of a reading, and not its subject. */
export const isStatusName = (name: string): boolean => /stat(?!ion)|qual|unit|error|valid|flag/i.test(name);
