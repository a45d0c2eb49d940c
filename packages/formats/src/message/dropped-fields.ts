import { type JsonRecord, MINUTE_MS, type Phrase, phrase } from "@sensocto/protocol";
import { isStatusName, isTimeText, isZoneLabel, isZoneText } from "../recipe/text-kinds.ts";
import { isLocal } from "../time/date-cells.ts";
import type { Scope } from "./flatten.ts";
import { mayName } from "./record-labels.ts";
import { readDate } from "./record-time.ts";
import type { SensorReadings } from "./sensor-readings.ts";

/** Number of characters of a value that a warning quotes. */
const QUOTED = 40;

/**
 * Warns the owner if a dropped value holds a timestamp or names a quantity. The samples may then have the wrong
 * time, or share a signal with other quantities.
 *
 * @param scope the scope of the value itself
 */
export function reportDropped(scope: Scope, value: unknown): void {
	if (typeof value !== "string" || scope.vendor !== undefined) return;
	const { path, position, record = {}, sensor } = scope;
	const key = String(path?.key);
	if (sensor.hasDropped(key)) return;
	const text = value.slice(0, QUOTED).toWellFormed();
	const field = position.name;
	let problem: Phrase;
	if (isTimeText(value)) problem = unusedTime(field, text);
	else if (isZoneText(value) || isZoneLabel(key))
		problem = phrase`The time zone in "${field}" ("${text}") is not used. Choose it as the time zone field, or ignore it.`;
	else if (!isStatusName(key) && mayName(record, key, typeof path?.parent?.key === "number"))
		problem = phrase`The name in "${field}" is not used. Choose it as the signal name field or the sensor field, or ignore it.`;
	else return;
	sensor.dropped(key, field, problem);
}

/** Warns the owner of the dates among a record's time fields that differ from the time that it gets. */
export function reportOtherTimes(
	record: JsonRecord,
	keys: readonly string[],
	timeMs: number,
	{ position, sensor, vendor }: Scope,
	arrived: number,
): void {
	if (vendor !== undefined) return;
	for (const key of keys) {
		if (sensor.hasDropped(key)) continue;
		const value = record[key];
		// A local time may be the same instant in another zone.
		const other = isLocal(value) ? undefined : readDate(value, arrived);
		if (other === undefined || Math.abs(other - timeMs) < MINUTE_MS) continue;
		const field = position.child(key).name;
		sensor.dropped(key, field, unusedTime(field, String(value).slice(0, QUOTED)));
	}
}

/** Reports that a credential in a field or a tag was replaced. */
export function reportHidden(name: string, sensor: SensorReadings): void {
	if (!sensor.skips(name)) sensor.misfit(name, phrase`A password or key in "${name}" was replaced with "…".`);
}

const unusedTime = (field: string, text: string): Phrase =>
	phrase`The time in "${field}" ("${text}") is not used. Choose it as the time field, or ignore it.`;
