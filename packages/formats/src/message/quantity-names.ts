import type { JsonRecord } from "@sensocto/protocol";
import { isQuantity } from "../recipe/name-units.ts";
import { DATE_NAMES, isTimeName, plainName, roleOf, SIGNAL_NAMES } from "../recipe/names.ts";
import { isNumeric } from "./field-values.ts";
import { isName } from "./record-labels.ts";

/** Names that only say that a field is the record's value. */
const VALUE_NAME =
	/^(?:measure(?:ment|d)?|sensor|current|last|numeric|data|reading|result|metric|param(?:eter)?)(?:value|val|reading)$|^(?:mess)?wert$/;

/** Names of a field that says what a record measures, best first. */
const QUANTITY_NAMES: readonly RegExp[] = [
	/^(?:quantity|measure(?:ment|and)?|metric|param(?:eter)?|variable|property|phenomenon|observation)(?:name|type)?$/,
	/^(?:sensor|reading|value|signal|channel)?(?:name|label)$/,
	/^(?:sensor|reading|value|signal|channel|data)?(?:type|kind)$|^typ$/,
	/^(?:description|desc|code)$/,
];

/** The fields of a record that names its quantity. */
export interface NamedQuantity {
	readonly nameKey: string;
	readonly valueKey: string;
}

/**
 * Finds the fields of a record such as `{"type": "Air Temperature", "measurementValue": 17.5}`.
 *
 * @param acceptsAnyNumber Whether the record's only number is its value under any key that names no quantity.
 */
export function namedQuantity(record: JsonRecord, acceptsAnyNumber: boolean): NamedQuantity | undefined {
	const keys = Object.keys(record);
	const isValue = (key: string): boolean => roleOf(key, 0) === "value" || VALUE_NAME.test(plainName(key));
	const valueKey = keys.find(isValue) ?? (acceptsAnyNumber ? onlyNumber(record) : undefined);
	if (valueKey === undefined) return undefined;
	const texts = keys.filter(
		(key) => key !== valueKey && isName(record[key]) && roleOf(key, "") === undefined,
	);
	const titled = QUANTITY_NAMES.flatMap((names) => texts.filter((key) => names.test(plainName(key))));
	const listed = texts.filter((key) => SIGNAL_NAMES.includes(plainName(key)));
	const measured = [...titled, ...texts].find((key) => isQuantity(String(record[key])));
	const nameKey = measured ?? titled[0] ?? listed[0];
	return nameKey === undefined ? undefined : { nameKey, valueKey };
}

function onlyNumber(record: JsonRecord): string | undefined {
	const numbers = Object.keys(record).filter((key) => {
		const isTime = isTimeName(key) || DATE_NAMES.includes(plainName(key));
		return isNumeric(record[key]) && !isTime && roleOf(key, 0) !== "envelope";
	});
	return numbers.length === 1 && !isQuantity(numbers[0]!) ? numbers[0] : undefined;
}

/** Returns a record with its value under the key `value`, which adds nothing to the signal's name. */
export function withPlainValue(record: JsonRecord, { valueKey }: NamedQuantity): JsonRecord {
	if (roleOf(valueKey, 0) === "value") return record;
	const { [valueKey]: value, ...rest } = record;
	return { ...rest, value };
}
