import { isRecord, type JsonRecord } from "@sensocto/protocol";
import {
	ADDRESS_NAMES,
	DEVICE_IDS,
	DEVICE_NAMES,
	LABEL_NAMES,
	plainName,
	roleOf,
	SERIAL_NAMES,
	SIGNAL_NAMES,
} from "../recipe/names.ts";
import { isStatusName, isTimeText, isZoneText } from "../recipe/text-kinds.ts";
import { findTime } from "./record-time.ts";

/** Such an id identifies one record, not its source. */
const UUID = /^(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|[\da-f]{24,})$/i;

const isText = (value: unknown): value is string => typeof value === "string" && /[\p{L}:]/u.test(value);

/** Whether a value can be part of a sensor's id. */
export const isId = (value: unknown): boolean =>
	typeof value === "number" || (typeof value === "string" && value !== "");

/** Returns a record's first field that has one of these names and a suitable value. */
function findKey(
	record: JsonRecord,
	names: readonly string[],
	fits: (value: unknown) => boolean,
): string | undefined {
	const keys = Object.keys(record).filter((key) => names.includes(plainName(key)) && fits(record[key]));
	return keys.sort((a, b) => names.indexOf(plainName(a)) - names.indexOf(plainName(b)))[0];
}

const ALL_NAMES = new Set(
	[DEVICE_NAMES, DEVICE_IDS, LABEL_NAMES, SIGNAL_NAMES, ADDRESS_NAMES, SERIAL_NAMES].flat(),
);

const hasTagsAndFields = (record: JsonRecord): boolean => isRecord(record.tags) && isRecord(record.fields);

/** Most messages have none of these names, and need no further search. */
const mayHaveLabel = (record: unknown): boolean =>
	isRecord(record) &&
	(hasTagsAndFields(record) || Object.keys(record).some((key) => ALL_NAMES.has(plainName(key))));

const hasValue = (record: JsonRecord): boolean =>
	Object.keys(record).some((key) => roleOf(key, record[key]) === "value");

/** Whether a record has one value, which the other fields describe. */
export const hasPlainValue = (record: JsonRecord): boolean =>
	Object.entries(record).some(([key, value]) => roleOf(key, value) === "value" && typeof value !== "object");

/** Whether a value is a text that can name something. */
export const isName = (value: unknown): boolean =>
	isText(value) && !UUID.test(value) && !isTimeText(value) && !isZoneText(value);

/** Caches `hasPlainValue`, which would otherwise scan the whole record for each dropped field. */
const plainValues = new WeakMap<JsonRecord, boolean>();

function hasPlainValueCached(record: JsonRecord): boolean {
	if (!plainValues.has(record)) plainValues.set(record, hasPlainValue(record));
	return plainValues.get(record)!;
}

/** Returns whether a field may name the signal or the device of its record. */
export function mayName(record: JsonRecord, key: string, isInList: boolean): boolean {
	const role = roleOf(key, record[key]);
	if (!isName(record[key]) || (role !== undefined && role !== "envelope")) return false;
	if (role === "envelope") return isInList && hasPlainValueCached(record);
	return isInList || hasPlainValueCached(record) || ALL_NAMES.has(plainName(key));
}

/** Returns the field that names a record's signal, if the record has a single value. */
export function signalKey(record: JsonRecord): string | undefined {
	return hasValue(record) ? findKey(record, SIGNAL_NAMES, isText) : undefined;
}

/** Returns the fields that identify a record's device. */
export function deviceKeys(record: JsonRecord): readonly string[] {
	if (isText(record.model) && isId(record.id)) return ["model", "id"];
	// Next to these, `device` is the receiver.
	if (isText(record.meter) && isId(record.id)) return ["meter", "id"];
	// A number under `sensor` or `node` may be a reading.
	const key = findKey(record, DEVICE_NAMES, isText) ?? findKey(record, DEVICE_IDS, isId);
	return key === undefined || key === signalKey(record) ? [] : [key];
}

/** Like {@link deviceKeys} for a whole message. On a guessed topic, which devices may share, a name suffices. */
export function senderKeys(record: JsonRecord, isGuessed = false): readonly string[] {
	if (!mayHaveLabel(record)) return [];
	const keys = deviceKeys(record);
	if (keys.length > 0) return keys;
	let key =
		findKey(record, ADDRESS_NAMES, isHardwareAddress) ??
		findKey(record, SERIAL_NAMES, (value) => isId(value) && SERIAL_NUMBER.test(String(value)));
	if (isGuessed && isText(record.id) && /^[a-z]{3}/i.test(record.id) && CHOSEN_NAME.test(record.id))
		key ??= "id";
	if (isGuessed && isId(record.id) && isText(record.name) && !hasValue(record)) key ??= "name";
	return key === undefined ? [] : [key];
}

/** A shorter number may count messages, and so may a Unix time. */
const SERIAL_NUMBER = /^(?!1\d{9}|20[2-9]\d{11})[\w-]{8,20}$/;

/** Matches `kitchen` and `esp32-2`, but not the id of a single message. */
export const CHOSEN_NAME =
	/^(?!msg|message|event|evt|req)[a-z]{1,16}\d{0,3}(?:[-_](?:\d{1,3}|[a-z]+)){0,3}$/i;

const isHardwareAddress = (value: unknown): boolean => isText(value) && /^(?:\w\w:){5,7}\w\w$/.test(value);

/**
 * Returns a function that finds the fields that name a record of this list.
 *
 * @param isTopLevel At the top level, a name that all records share is a value like any other, and the caller handles
 * devices.
 */
export function labelKeys(
	items: readonly unknown[],
	arrived: number,
	isTopLevel: boolean,
): (record: JsonRecord) => readonly string[] {
	if (isTopLevel && !items.some(mayHaveLabel)) return () => [];
	// A single message has no other record from which a name could distinguish it.
	const records = isTopLevel && items.length === 1 ? [] : items.filter(isRecord);
	// In a series, a numeric id counts the records. It names a channel only if records share their time, or repeat it.
	const [first, second] = records.slice(0, 2).map((record) => findTime(record, arrived, "row").time);
	const namesChannel = first === second || new Set(records.map(({ id }) => id ?? {})).size < records.length;
	const isLabel = (value: unknown, name: string): boolean =>
		(isText(value) && !UUID.test(value)) ||
		(typeof value === "number" && (name === "channel" || (name === "id" && namesChannel)));
	const shared = LABEL_NAMES.find((name) => {
		const values = new Set<unknown>();
		for (const record of records) {
			const key = findKey(record, [name], (value) => isLabel(value, name));
			// `_id` is the key of a database row.
			if (key === undefined || key === "_id") return false;
			values.add(record[key]);
		}
		return values.size > (isTopLevel ? 1 : 0);
	});
	const distinct = !isTopLevel && shared === undefined && first === second ? distinctKey(records) : undefined;
	return (record) => {
		// Telegraf's JSON format.
		if (isRecord(record.fields) && isText(record.name))
			return isRecord(record.tags) ? ["name", "tags"] : ["name"];
		if (hasTagsAndFields(record)) return ["tags"];
		const devices = deviceKeys(record);
		const signal = signalKey(record);
		const subject = shared && findKey(record, [shared], (value) => isLabel(value, shared));
		const keys = [...(isTopLevel ? [] : devices), subject, signal ?? distinct];
		return [...new Set(keys)].filter(
			(key): key is string => key !== undefined && !(isTopLevel && devices.includes(key)),
		);
	};
}

/** Returns the only field that has a different text for each of several single values, whatever it is called. */
function distinctKey(records: readonly JsonRecord[]): string | undefined {
	const isSingle = records.length === 1;
	if (records.length === 0 || !records.every(hasValue)) return undefined;
	if (isSingle && !hasPlainValue(records[0]!)) return undefined;
	const keys = Object.keys(records[0]!).filter((key) => {
		if (roleOf(key, "") !== undefined || /stat|time|date|qual/i.test(key)) return false;
		if (isSingle) return isName(records[0]![key]) && !isStatusName(key);
		// Stopping at the first record without the field keeps the work proportional to the size of the message.
		if (!records.every((record) => isText(record[key]))) return false;
		return new Set(records.map((record) => record[key])).size === records.length;
	});
	return keys.length === 1 ? keys[0] : undefined;
}

/** Returns a test of whether a record's labels include a text, and no record of another kind has the same. */
export function labelChecker(
	items: readonly unknown[],
	labelsFor: (record: JsonRecord) => readonly string[],
): (record: JsonRecord, labels: readonly string[]) => boolean {
	const nameOf = (record: JsonRecord): string => labelsOf(record, labelsFor(record)).join();
	const kindOf = (record: JsonRecord): unknown => record.type ?? record.quantity ?? record.kind;
	let byName: Map<string, JsonRecord[]> | undefined;
	const isAmbiguous = new Map<string, boolean>();
	return (record, labels) => {
		if (!labels.some((key) => isText(record[key]))) return false;
		byName ??= Map.groupBy(items.filter(isRecord), nameOf);
		const name = labelsOf(record, labels).join();
		if (!isAmbiguous.has(name)) isAmbiguous.set(name, new Set(byName.get(name)!.map(kindOf)).size > 1);
		return !isAmbiguous.get(name);
	};
}

/** Returns the words that these fields add to the names of a record's signals. */
export function labelsOf(record: JsonRecord, keys: readonly string[]): string[] {
	return keys
		.flatMap((key) => {
			const value = record[key];
			return isRecord(value)
				? Object.keys(value)
						.sort()
						.map((tag) => value[tag])
				: [value];
		})
		.filter((value) => typeof value !== "object" && value !== "")
		.map(String);
}
