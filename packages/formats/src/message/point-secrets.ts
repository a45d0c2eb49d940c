import { phrase } from "@sensocto/protocol";
import { isSecret } from "../recipe/names.ts";
import type { Scope } from "./flatten.ts";
import type { Point } from "./line-protocol.ts";
import type { SensorReadings } from "./readings.ts";
import { isCredential, withoutSecrets } from "./text-secrets.ts";

// Keeps the credentials of line protocol out of the stored names and values, and reports each of them.

/** Returns the measurement and the tag values. A checksum replaces a credential, so that its series stays distinct. */
export function seriesOf({ measurement, tags }: Point): string[] {
	return [shownTag("", measurement), ...Array.from(tags, ([key, value]) => shownTag(key, value))];
}

/** Like {@link seriesOf}, with the key before each tag value. */
export function keyedSeriesOf({ measurement, tags }: Point): string[] {
	return [shownTag("", measurement), ...Array.from(tags, ([key, value]) => `${key}=${shownTag(key, value)}`)];
}

/** Returns a checksum that distinguishes series with the same tag values. */
export const seriesChecksum = (point: Point): string => checksumOf(keyedSeriesOf(point).join("\n"));

/** Like {@link seriesOf} for the sensors of 1.6 and earlier, which lack every tag with the name of a secret. */
export function releasedSeriesOf({ measurement, tags }: Point): string[] {
	return [measurement, ...[...tags].flatMap(([key, value]) => (isSecret(key, value) ? [] : value))];
}

function shownTag(key: string, value: string): string {
	const shown = isCredential(key, value) ? "…" : withoutSecrets(value);
	return shown === value ? value : `${shown}${checksumOf(value)}`;
}

/** FNV-1a. Browsers have no synchronous hash function. */
function checksumOf(text: string): string {
	let sum = 0x811c9dc5;
	for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
	return (sum >>> 0).toString(16);
}

/** Returns the fields of a point that may be stored. Reports the tags and fields that are hidden. */
export function storedFields({ fields, tags }: Point, { path, position, sensor }: Scope): Point["fields"] {
	for (const [key, value] of tags) if (shownTag(key, value) !== value) reportHidden(key, sensor);
	const hidden = new Set<string>();
	const stored: [string, unknown][] = [];
	for (const [key, value] of fields) {
		// Home Assistant appends `_str` to the name of a text.
		if (isCredential(key.replace(/_str$/, ""), value)) {
			hidden.add(key);
			sensor.droppedSecret(position.child(key).name, { parent: path, key });
			continue;
		}
		const shown = typeof value === "string" ? withoutSecrets(value) : value;
		stored.push([key, shown]);
		if (shown === value) continue;
		hidden.add(key);
		reportHidden(position.child(key).name, sensor);
	}
	// Home Assistant also sends the digits of a text `NAME_str` as the number `NAME`.
	return hidden.size === 0 ? stored : stored.filter(([key]) => !hidden.has(`${key}_str`));
}

function reportHidden(name: string, sensor: SensorReadings): void {
	if (!sensor.skips(name)) sensor.misfit(name, phrase`A password or key in "${name}" was replaced with "…".`);
}
