import { shownText } from "../recipe/credentials.ts";
import type { Point } from "./line-protocol.ts";
import { checksumOf } from "./signal-names.ts";

/** Returns the measurement and the tag values. */
export function seriesOf({ measurement, tags }: Point): string[] {
	return [shownTag("", measurement), ...Array.from(tags, ([key, value]) => shownTag(key, value))];
}

/** Like {@link seriesOf}, with the key before each tag value. */
export function keyedSeriesOf({ measurement, tags }: Point): string[] {
	return [shownTag("", measurement), ...Array.from(tags, ([key, value]) => `${key}=${shownTag(key, value)}`)];
}

/** Returns a checksum that distinguishes series with the same tag values. */
export const seriesChecksum = (point: Point): string => checksumOf(keyedSeriesOf(point).join("\n"));

/** A checksum follows a hidden credential, so that its series stays distinct. */
function shownTag(key: string, value: string): string {
	const shown = shownText(key, value);
	return shown === value ? value : `${shown}${checksumOf(value)}`;
}
