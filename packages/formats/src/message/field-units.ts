import {
	convertUnit,
	isMissing,
	isRecord,
	type JsonRecord,
	readNumberText,
	unitByValue,
	valueReader,
} from "@sensocto/protocol";
import { isKnownUnit, QUANTITIES, unitOfName } from "../recipe/name-units.ts";
import { suggestColumn } from "../recipe/suggest-column.ts";
import { cached, plainName, roleOf, TIME_NAMES, typeNamed } from "./field-names.ts";
import type { KnownAttribute, Signal } from "./readings.ts";

/** Returns the unit that a signal's name states. */
export const unitInName = cached(unitOfName);

/** Returns the type and unit that a name implies, as in a file. */
export const columnNamed = cached(suggestColumn);

/** A unit that a field states for its neighbours. Without a subject, it applies to all quantities of its kind. */
export type StatedUnit = readonly [subject: string, unit: string];

const subjectOf = cached((key) => /^(?!.*display)(.*?)(?:units?|uom|(?<=temp)scale)$/.exec(plainName(key)));

/** Adds the units that a record states, as in `temp_unit`, `unit` or `units: {temp: "F"}`, to those of the outer records. */
export function unitsIn(record: JsonRecord, outer: readonly StatedUnit[] = []): readonly StatedUnit[] {
	const own: StatedUnit[] = [];
	const add = (subject: string, unit: unknown): void => {
		if (unit === "imperial") own.push([subject, "°F"], [subject, "mph"]);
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

/** Whether a text is a unit: a known one, or a quotient such as `W/m2`. A single letter is more likely a label. */
export const isUnitText = (text: string): boolean =>
	/^(?:[%°CFVW]|inch|[\p{L}°]{1,4}\/[\p{L}\d²³]{1,4})$/u.test(text) || (text.length > 1 && isKnownUnit(text));

/** Returns the field to which a plain `unit` refers: the record's value, or else its only number without a type. */
function ownerOfUnit(record: JsonRecord, unit: string): string | undefined {
	const keys = Object.keys(record).filter((key) => numberIn(record[key]) !== undefined);
	const others = keys.filter((key) => roleOf(key, 0) === undefined && !TIME_NAMES.includes(plainName(key)));
	const isOnly =
		others.length === 1 && !typeNamed(others[0]!)?.unit && (isKnownUnit(unit) || unit.includes("/"));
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
	const fits = ([subject, unit]: StatedUnit) =>
		isMeasuredIn(unit, name, subject || name) && !NO_MEASURE.test(key);
	return (units.find(([subject]) => names.includes(subject)) ?? units.find(fits))?.[1];
}

const NO_MEASURE =
	/interval|count|status|state|alarm|raw|time|trend|unit|valid|error|flag|enabled|removed|stabili|(?:^|_)(?:id|ok|mode|type)$/i;

/** Names under which devices send different units, in ranges that do not reveal which. */
const AMBIGUOUS = /(?:^|_)(?:distance|depth|speed|light|uptime)(?:_\d+)?$/i;

/** Values that rule out a unit, such as a pressure in Pa, or a battery's millivolts or 12 V. */
const IMPOSSIBLE: Readonly<Record<string, (value: number, type: string) => boolean>> = {
	"°C": (value) => value > 200,
	hPa: (value) => value > 1_260 || (value > 0 && value < 260),
	"%": (value, type) =>
		value > 105 ||
		(value % 1 !== 0 && (type === "battery" ? value > 10.5 && value < 15 : type === "humidity" && value < 1)),
};

const hasUsUnit = cached((key) => /^(?:mph|inHg|in|in\/h)$/.test(unitInName(key) ?? ""));

/** Whether a temperature's neighbours suggest °F: they have US units, or measure air, a body or a ferment, which are cooler. */
const mayBeFahrenheit = (value: number, record: JsonRecord = {}): boolean =>
	Object.keys(record).some(
		(key) => hasUsUnit(key) || (value > 55 && /hum|heart|spo2|^(?:rh|hr|bpm|sg|gravity)$/i.test(key)),
	);

/** Words for quantities that are measured, in whatever unit. */
const MEASURED =
	/(?:^|[\W_])(?:temp(?:erature)?|hum(?:idity)?|pressure|pm ?\d+|[er]?co ?2|t?voc|radon|moisture|rain|wind|power|energy|voltage|current|weight|glucose)(?:$|[\W_\d])/i;

/** Whether a name denotes a measured quantity, such as `humidity`, `soilMoisture` or `total_kWh`. */
export const isQuantity = cached(
	(name) =>
		Boolean(typeNamed(name)?.unit ?? unitInName(name)) ||
		MEASURED.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, " ")),
);

/**
 * Checks a new signal's default unit: the device may state one of an `other` quantity, or leave it `unknown`.
 * @param isGuessed Whether the message was not meant for this server, so that its defaults may not apply.
 */
export function doubtAbout(
	signal: Signal,
	value: unknown,
	isGuessed: boolean,
): "other" | "unknown" | undefined {
	const type = typeNamed(signal.type ?? signal.name);
	if (!type?.unit || type.waveform || type.medical || !(type.shape === "scalar" || type.bare))
		return undefined;
	const stated = signal.unit ?? unitByValue(value);
	if (stated !== undefined)
		return isKnownUnit(stated) && convertUnit(1, stated, type.unit) === undefined ? "other" : undefined;
	const number = numberIn(value);
	if (number === undefined) return undefined;
	if (AMBIGUOUS.test(signal.name) || (signal.awaitsUnit && type.unit !== "%")) return "unknown";
	const isDoubtful =
		IMPOSSIBLE[type.unit]?.(number, type.type) ||
		(type.type === "temperature" && (mayBeFahrenheit(number, signal.record) || (isGuessed && number > 45)));
	// A placeholder such as -127 is no measurement.
	return isDoubtful && !Number.isNaN(valueReader(type, type.unit).number(number)) ? "unknown" : undefined;
}

/**
 * Whether a field `battery` contains volts instead of a percentage, as the iSpindel and many LoRaWAN decoders send it.
 * Without a unit, the first value decides, so a percentage that drains to 3.5 is not misread. One lithium cell, or two
 * or three alkaline cells, have 2 to 5 V.
 */
export function isBatteryVoltage(
	{ name, unit }: Signal,
	value: unknown,
	known: (name: string) => Partial<KnownAttribute> | undefined,
): boolean {
	const number = /(?:^|_)battery$/i.test(name) ? numberIn(value) : undefined;
	if (number === undefined) return false;
	const [stated, charge] = [unit ?? unitByValue(value), known(name)];
	const isVoltage = (text?: string | null): boolean => convertUnit(1, text ?? "", "V") !== undefined;
	if (stated !== undefined) return isVoltage(stated) && !isVoltage(charge?.unit);
	const isFirst = charge === undefined && number > 2 && !Number.isInteger(number);
	return number <= 5 && (isFirst || known(`${name}_volts`) !== undefined);
}

/** Returns the number of a bare, textual or wrapped value. It is NaN if the value is missing. */
export function numberIn(value: unknown): number | undefined {
	const plain = isRecord(value) ? value.value : value;
	if (typeof plain === "number" || isMissing(plain)) return typeof plain === "number" ? plain : Number.NaN;
	const read = typeof plain === "string" ? readNumberText(plain) : "words";
	return typeof read === "object" ? read.value : undefined;
}

/** Whether a value is a number, or a string that contains only a number. */
export function isNumeric(value: unknown): boolean {
	return typeof value === "number" || (typeof value === "string" && /^ ?[-+]?\d+(?:[.,]\d+)? ?$/.test(value));
}
