import { isRecord, type JsonRecord } from "@sensocto/protocol";
import { isNumeric } from "../recipe/field-values.ts";
import { isQuantity } from "../recipe/name-units.ts";
import { DATE_NAMES, isTimeName, plainName, roleOf, SIGNAL_NAMES } from "../recipe/names.ts";
import { isId, isName } from "./record-labels.ts";

/** Names that only say that a field is the record's value. */
const VALUE_NAME =
	/^(?:measure(?:ment|d)?|sensor|current|last|numeric|data|reading|result|metric|param(?:eter)?)(?:value|val|reading)$|^(?:mess)?wert$/;

/** Names of the field that holds the quantity of a record, best first. */
const QUANTITY_NAMES: readonly RegExp[] = [
	/^(?:quantity|measure(?:ment|and)?|metric|param(?:eter)?|variable|property|phenomenon|observation|pollutant|analyte|substance)(?:name|type)?$/,
	/^(?:sensor|reading|value|signal|channel)?(?:name|label)$/,
	/^(?:sensor|reading|value|signal|channel|data)?(?:type|kind)$|^typ$/,
];

/** Names of a field that always holds a measured substance. */
const SUBSTANCE = /^(?:pollutant|analyte|substance)/;

/** The gases that air monitors report. */
const GAS = /^(?:co|no[2x]?|so2|o3|ozone|nh3|h2s|ch4|hcho)$/i;

/** A name or a label often belongs to a device, as in `Wind turbine`. */
const DEVICE_LABEL = /name$|label$/;

/** The fields of a record that names its quantity. */
export interface NamedQuantity {
	readonly nameKeys: readonly string[];
	/** Undefined if the record has several values. */
	readonly valueKey: string | undefined;
}

/**
 * Finds the fields of a record such as `{"type": "Air Temperature", "measurementValue": 17.5}`.
 *
 * @param isNumbered Whether only its position would identify the record otherwise. Weaker evidence then suffices.
 */
export function namedQuantity(record: JsonRecord, isNumbered: boolean): NamedQuantity | undefined {
	const keys = Object.keys(record);
	const texts = keys.filter(
		(key) => isName(record[key]) && roleOf(key, "") === undefined && !isValueKey(key),
	);
	if (texts.length === 0 && !isNumbered) return undefined;
	const titled = QUANTITY_NAMES.flatMap((names) => texts.filter((key) => names.test(plainName(key))));
	const namesQuantity = (key: string): boolean =>
		isQuantity(String(record[key])) ||
		(titled.includes(key) && GAS.test(String(record[key]))) ||
		SUBSTANCE.test(plainName(key));
	const isTyped = titled.some((key) => namesQuantity(key) && !DEVICE_LABEL.test(plainName(key)));
	const valueKey = keys.find(isValueKey) ?? (isNumbered || isTyped ? onlyNumber(record) : undefined);
	if (valueKey === undefined && !(isTyped && (isNumbered || !keys.some(isQuantity)))) return undefined;
	const measured = (isNumbered ? [...titled, ...texts] : titled).find(namesQuantity);
	if (measured !== undefined) return { valueKey, nameKeys: [measured] };
	// In a series, a text such as a description may change while the quantity stays the same.
	const isCertain = (key: string): boolean =>
		QUANTITY_NAMES[0]!.test(plainName(key)) || SIGNAL_NAMES.includes(plainName(key));
	const name = (isNumbered ? titled[0] : undefined) ?? texts.find(isCertain);
	// A `type` may be the same for all records, whereas `measurementId` then identifies `measurementValue`.
	const idName = plainName(valueKey ?? "").replace(/(?<=.)value$/, "id");
	const hasIdName = isNumbered && idName !== plainName(valueKey ?? "");
	const id = keys.find((key) => hasIdName && isId(record[key]) && plainName(key) === idName);
	const nameKeys = [name, id].filter((key) => key !== undefined);
	return nameKeys.length === 0 ? undefined : { valueKey, nameKeys };
}

const isValueKey = (key: string): boolean => roleOf(key, 0) === "value" || VALUE_NAME.test(plainName(key));

function onlyNumber(record: JsonRecord): string | undefined {
	const numbers = Object.keys(record).filter((key) => {
		const isTime = isTimeName(key) || DATE_NAMES.includes(plainName(key));
		return isNumeric(record[key]) && !isTime && roleOf(key, 0) !== "envelope";
	});
	return numbers.length === 1 && !isQuantity(numbers[0]!) ? numbers[0] : undefined;
}

/** Moves the name and unit out of an object that describes a record's quantity, such as `parameter: {name, units}`. */
export function withPlainName(record: JsonRecord): JsonRecord {
	for (const key in record) {
		const described = record[key];
		if (!isRecord(described) || !QUANTITY_NAMES[0]!.test(plainName(key))) continue;
		const nameKey = ["name", "code", "label"].find((each) => isName(described[each]));
		// With its own value, the object is the reading.
		if (nameKey === undefined || Object.keys(described).some(isValueKey)) continue;
		const { [nameKey]: name, unit, units, ...rest } = described;
		const { [key]: _described, ...others } = record;
		const stated = unit ?? units;
		return {
			...(stated !== undefined && { unit: stated }),
			...others,
			quantityName: name,
			...(Object.keys(rest).length > 0 && { [key]: rest }),
		};
	}
	return record;
}

/** Returns a record with its value under the key `value`, which adds nothing to the signal's name. */
export function withPlainValue(record: JsonRecord, { valueKey }: NamedQuantity): JsonRecord {
	if (valueKey === undefined || roleOf(valueKey, 0) === "value") return record;
	const { [valueKey]: value, ...rest } = record;
	return { ...rest, value };
}
