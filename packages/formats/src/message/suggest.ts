import { DAY_MS, isRecord, type JsonRecord } from "@sensocto/protocol";
import { applyTime } from "../recipe/apply-time.ts";
import {
	DEVICE_FIELD,
	isTimeName,
	OFFSET_NAME,
	PERSON_TITLE,
	plainName,
	START_NAME,
	TIME_NAMES,
} from "../recipe/names.ts";
import type { Recipe } from "../recipe/recipe.ts";
import { fieldsOf } from "../recipe/row-fields.ts";
import { containersOf } from "../recipe/select-rows.ts";
import { unitInTitle } from "../recipe/time-cells.ts";
import { KEY_FIELD } from "../recording/recipe-fields.ts";
import { MIN_KEYED_ROWS } from "../table/json-table.ts";
import { findRecordTimes } from "../table/record-times.ts";
import { isId, labelKeys } from "./record-labels.ts";

/** The first message of a sensor. */
export interface MessageSample {
	readonly document: unknown;
	/** In ms since 1970. */
	readonly arrived: number;
	/** Whether a field with a conventional name already gives the time. */
	readonly hasTime: boolean;
}

type Suggestion = Pick<Recipe, "rows" | "sensor" | "time">;

/** Number of rows and fields that are examined. */
const SAMPLE_SIZE = 100;

/** Suggests the rows, time and sensor of a message in which conventional field names do not reveal them. */
export function suggest({ arrived, document, hasTime }: MessageSample): Suggestion {
	const records = [document].flat().slice(0, SAMPLE_SIZE).filter(isRecord);
	const sensor = sensorOfRows(records, arrived);
	const time = hasTime ? undefined : timeOfRows(records, arrived);
	if (time !== undefined) return { time, ...sensor };
	return keyedRows(document, arrived) ?? sensor;
}

/** Returns whether a time lies within the last 20 years. */
const isRecent = (ms: number, arrived: number): boolean =>
	ms > arrived - 20 * 365 * DAY_MS && ms < arrived + DAY_MS;

function isDate(value: unknown, arrived: number): boolean {
	if (typeof value === "object") return false;
	const [time] = applyTime({ fields: [""] }, [() => String(value)], { arrived });
	return isRecent(time!, arrived);
}

/** Returns the time that a file with these rows would have, unless the arrival is more likely right. */
function timeOfRows(records: readonly JsonRecord[], arrived: number): Recipe["time"] {
	const { dates = [], isExact, time } = findRecordTimes(records) ?? {};
	if (!isRecent(dates[0]!, arrived)) return undefined;
	// One date may be in any zone, or describe something else than the reading.
	const isNamed = time!.fields!.every((field) => TIME_NAMES.includes(plainName(field)));
	return new Set(dates).size > 1 || (isExact && isNamed) ? time : undefined;
}

/** Finds an object whose keys are the times of rows, as in a file: dates, or the time since a start next to it. */
function keyedRows(document: unknown, arrived: number): Suggestion | undefined {
	for (const { parent, path, value } of containersOf(document)) {
		const keys = isRecord(value) ? Object.keys(value).slice(0, SAMPLE_SIZE) : [];
		if (keys.length < MIN_KEYED_ROWS) continue;
		const rows = { path: `${path}[*]` };
		if (keys.every((key) => isDate(key, arrived))) return { rows, time: { fields: [KEY_FIELD] } };
		const name = path.slice(path.lastIndexOf(".") + 1);
		// Other objects with numeric keys are histograms, spectra or channels.
		const isElapsed = OFFSET_NAME.test(path) || isTimeName(name);
		if (!isElapsed || !isRecord(parent) || !keys.every((key) => /^\d+(?:\.\d+)?$/.test(key))) continue;
		const start_field = Object.keys(parent)
			.slice(0, SAMPLE_SIZE)
			.find((key) => START_NAME.test(key) && isDate(parent[key], arrived));
		const unit = unitInTitle(name) ?? "s";
		if (start_field !== undefined)
			return { rows, time: { fields: [KEY_FIELD], format: "elapsed", unit, start_field } };
	}
	return undefined;
}

/**
 * Finds the field that separates participants or devices, at any depth. The reader of records already finds a device's
 * top-level field.
 */
function sensorOfRows(records: readonly JsonRecord[], arrived: number): Suggestion {
	const rows = records.map((record) => fieldsOf(record, () => false));
	const fields = [...(rows[0] ?? [])].filter(([, { value }]) => typeof value !== "object");
	const idsIn = (field: string): unknown[] => [...new Set(rows.map((row) => row.get(field)?.value))];
	const [person] = fields.find(([field, { key }]) => field === key && PERSON_TITLE.test(key)) ?? [];
	if (person !== undefined && idsIn(person).length > 1 && idsIn(person).every(isId))
		return { sensor: { field: person } };
	const nested = fields.filter(([field, { key }]) => field !== key);
	const byKey = nested.filter(([, { key }]) => DEVICE_FIELD.test(key));
	const byLastKeys = nested.filter(
		([field, { key }]) => !key.includes("_") && DEVICE_FIELD.test(field.split("_").slice(-2).join("_")),
	);
	const devices = byKey.length > 0 ? byKey : byLastKeys;
	if (devices.length !== 1) return {};
	const [field] = devices[0]!;
	const ids = idsIn(field);
	// The first device that sends alone stays in the addressed sensor.
	if (ids.length === 1) return { sensor: { field, own: String(ids[0]) } };
	const hasLabels = labelKeys(records, arrived, true)(records[0]!).length > 0;
	return ids.every(isId) && !hasLabels ? { sensor: { field } } : {};
}
