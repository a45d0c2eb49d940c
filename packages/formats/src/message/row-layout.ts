import { isRecord, type JsonRecord } from "@sensocto/protocol";
import { roleOf } from "../recipe/names.ts";
import { findTime } from "./record-time.ts";
import type { Reading, SensorReadings } from "./sensor-readings.ts";

/** Adds a row's values to the sensor. Returns false, and adds nothing, if the row has another layout. */
export type RowLayout = (row: JsonRecord) => boolean;

/**
 * Returns the layout of a row of plain numbers, if each field besides its time has become one of the `added` readings
 * unchanged. Reading later rows by it is several times faster than interpreting each of them.
 */
export function layoutOf(
	first: JsonRecord,
	sensor: SensorReadings,
	added: readonly Reading[],
	arrived: number,
): RowLayout | undefined {
	const keys = Object.keys(first);
	const timeKeys = findTime(first, arrived, "row").keys;
	const valueKeys = keys.filter((key) => !timeKeys.includes(key));
	const columns = added.map(({ name, value: stored }, k) => {
		const { unit, value }: JsonRecord =
			isRecord(stored) && name === valueKeys[k] ? stored : { value: stored };
		return { name, unit, value, key: valueKeys[k]! };
	});
	const isPlain = ({ key, value }: { key: string; value: unknown }): boolean =>
		typeof value === "number" && first[key] === value && roleOf(key, value) === undefined;
	if (valueKeys.length !== added.length || !columns.every(isPlain)) return undefined;
	return (row) => {
		if (!isSame(Object.keys(row), keys) || valueKeys.some((key) => typeof row[key] !== "number"))
			return false;
		const { keys: found, time } = findTime(row, arrived, "row");
		if (time === undefined || !isSame(found, timeKeys)) return false;
		for (const { key, name, unit } of columns)
			sensor.readings.push({ name, time, value: unit === undefined ? row[key] : { value: row[key], unit } });
		return true;
	};
}

const isSame = (a: readonly string[], b: readonly string[]): boolean =>
	a.length === b.length && a.every((key, k) => key === b[k]);
