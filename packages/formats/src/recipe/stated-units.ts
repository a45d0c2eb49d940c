import { convertUnit, isRecord, isUnitAfterNumber, type JsonRecord } from "@sensocto/protocol";
import { cached } from "./cached.ts";
import { numberIn } from "./field-values.ts";
import { QUANTITIES } from "./name-units.ts";
import { plainName, roleOf, TIME_NAMES, typeNamed } from "./names.ts";

/** A unit that a field states for its neighbours. Without a subject, it applies to all quantities of its kind. */
export type StatedUnit = readonly [subject: string, unit: string];

const subjectOf = cached((key) => /^(?!.*display)(.*?)(?:units?|uom|(?<=temp)scale)$/.exec(plainName(key)));

/** Adds the units that a record states, as in `temp_unit`, `unit` or `units: {temp: "F"}`, to those of the outer records. */
export function unitsIn(record: JsonRecord, outer: readonly StatedUnit[] = []): readonly StatedUnit[] {
	const own: StatedUnit[] = [];
	const add = (subject: string, unit: unknown): void => {
		// Metric speeds are in m/s or km/h.
		if (unit === "metric") own.push([subject, "°C"]);
		else if (unit === "imperial") own.push([subject, "°F"], [subject, "mph"]);
		else if (typeof unit === "string" && /^(?!metric|\d+$).{1,32}$/.test(unit)) own.push([subject, unit]);
	};
	const list = Array.isArray(record.values) && (record.units ?? record.si);
	if (Array.isArray(list)) for (const [k, unit] of list.entries()) add(`values${k + 1}`, unit);
	for (const key in record) {
		if (own.length >= MAX_STATED) break;
		const [value, subject] = [record[key], subjectOf(key)?.[1]];
		if (subject === undefined) continue;
		if (isRecord(value)) for (const name in value) add(plainName(name), value[name]);
		else add(subject, value);
		const owner =
			key.length <= 5 && subject === "" && typeof value === "string" ? ownerOfUnit(record, value) : undefined;
		if (owner !== undefined) add(plainName(owner), value);
	}
	return own.length === 0 ? outer : [...own, ...outer].slice(0, MAX_STATED);
}

const MAX_STATED = 64;

/** Returns the field to which a plain `unit` refers: the record's value, or else its only number. */
function ownerOfUnit(record: JsonRecord, unit: string): string | undefined {
	const keys = Object.keys(record).filter((key) => numberIn(record[key]) !== undefined);
	const others = keys.filter((key) => roleOf(key, 0) === undefined && !TIME_NAMES.includes(plainName(key)));
	const [only = "", further] = others;
	// In `{"humidity": 40, "unit": "C"}`, the unit is a setting for the device's temperatures.
	const isForOthers = Boolean(typeNamed(only)?.unit) && wordsFor(unit)?.test(only) === false;
	const isOnly = further === undefined && isUnitAfterNumber(unit) && !isForOthers;
	return keys.find((key) => roleOf(key, 0) === "value") ?? (isOnly ? others[0] : undefined);
}

const wordsFor = cached(
	(unit) => Object.entries(QUANTITIES).find(([base]) => convertUnit(1, unit, base) !== undefined)?.[1],
);

/** Whether all of these names denote the quantity that a unit measures. */
export const isMeasuredIn = (unit: string, ...names: string[]): boolean =>
	names.every((name) => wordsFor(unit)?.test(name));

/** Returns the stated unit that applies to a field, given its key and its signal's name. */
export function unitAmong(units: readonly StatedUnit[], key: string, name: string): string | undefined {
	const names = [key, name].map(plainName);
	const fits = ([subject, unit]: StatedUnit): boolean =>
		isMeasuredIn(unit, name, subject || name) && !NO_MEASURE.test(key);
	return (units.find(([subject]) => names.includes(subject)) ?? units.find(fits))?.[1];
}

const NO_MEASURE =
	/interval|count|status|state|alarm|raw|time|trend|unit|valid|error|flag|enabled|removed|stabili|(?:^|_)(?:id|ok|mode|type)$/i;
