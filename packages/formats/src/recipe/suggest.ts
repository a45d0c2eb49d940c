import { DAY_MS, formatSelector, isRecord, type JsonRecord } from "@sensocto/protocol";
import { MIN_KEYED_ROWS } from "../json/json-table.ts";
import { isId } from "../message/record-labels.ts";
import { findRecordTimes } from "../time/record-times.ts";
import { applyTime } from "./apply-time.ts";
import { ELAPSED_NAMES, NESTED_DEVICE, PERSON_TITLE, plainName, TIME_NAMES } from "./names.ts";
import type { Recipe } from "./recipe.ts";
import { fieldsOf, KEY_FIELD } from "./row-fields.ts";

/** The first message of a sensor. */
export interface MessageSample {
	readonly document: unknown;
	/** In ms since 1970. */
	readonly arrived: number;
	/** Whether a field with a conventional name already gives the time. */
	readonly hasTime: boolean;
}

type Suggestion = Pick<Recipe, "rows" | "sensor" | "time">;

/** Number of rows, fields and containers that are examined. */
const SAMPLE_SIZE = 100;

/** Suggests the rows, time and sensor of a message in which conventional field names do not reveal them. */
export function suggest({ arrived, document, hasTime }: MessageSample): Suggestion {
	const records = [document].flat().slice(0, SAMPLE_SIZE).filter(isRecord);
	const sensor = isRecord(document) ? nestedDevice(document) : participants(records);
	const time = hasTime ? undefined : timeOfRows(records, arrived);
	if (time !== undefined) return { time, ...sensor };
	return keyedRows(document, arrived) ?? sensor;
}

/** Returns the paths that may select the rows of a message. */
export const rowPaths = (document: unknown): string[] => [
	"$",
	...containersOf(document).map(({ path }) => `${path}[*]`),
];

interface Container {
	readonly path: string;
	readonly value: object;
	readonly parent: unknown;
}

/** Lists a document's objects and lists, outermost first. Only the first element of a list is searched. */
function containersOf(document: unknown): Container[] {
	const found: Container[] = [];
	const add = (path: string, value: unknown, parent: unknown): void => {
		const fits = found.length < SAMPLE_SIZE && path.length < 400;
		if (fits && typeof value === "object" && value !== null) found.push({ path, value, parent });
	};
	add("$", document, undefined);
	for (const { path, value } of found) {
		if (Array.isArray(value)) add(`${path}[*]`, value[0], value);
		else
			for (const [key, member] of Object.entries(value).slice(0, SAMPLE_SIZE))
				add(path + formatSelector([key]).slice(1), member, value);
	}
	return found;
}

/** Returns whether a time lies within the last 20 years. */
const isRecent = (ms: number, arrived: number): boolean =>
	ms > arrived - 20 * 365 * DAY_MS && ms < arrived + DAY_MS;

function isDate(value: unknown, arrived: number): boolean {
	if (typeof value === "object") return false;
	const read = applyTime({ fields: [""] }, arrived);
	return isRecent(read({ index: 0, count: 1, text: () => String(value) })!, arrived);
}

/** Returns the time that a file with these rows would have, unless the arrival is more likely right. */
function timeOfRows(records: readonly JsonRecord[], arrived: number): Recipe["time"] {
	const { dates = [], isExact, time } = findRecordTimes(records) ?? {};
	if (!isRecent(dates[0]!, arrived)) return undefined;
	// One date may be in any zone, or describe something else than the reading.
	const isNamed = time!.fields!.every((field) => TIME_NAMES.includes(plainName(field)));
	return new Set(dates).size > 1 || (isExact && isNamed) ? time : undefined;
}

/** Finds an object whose keys are the times of rows, as in a file: dates, or seconds since a start next to it. */
function keyedRows(document: unknown, arrived: number): Suggestion | undefined {
	for (const { parent, path, value } of containersOf(document)) {
		const keys = isRecord(value) ? Object.keys(value).slice(0, SAMPLE_SIZE) : [];
		if (keys.length < MIN_KEYED_ROWS) continue;
		const rows = { path: `${path}[*]` };
		if (keys.every((key) => isDate(key, arrived))) return { rows, time: { fields: [KEY_FIELD] } };
		const isElapsed = ELAPSED_NAMES.times.test(path) && keys.every((key) => /^\d+$/.test(key));
		if (!isElapsed || !isRecord(parent)) continue;
		const start_field = Object.keys(parent)
			.slice(0, SAMPLE_SIZE)
			.find((key) => ELAPSED_NAMES.start.test(key) && isDate(parent[key], arrived));
		if (start_field !== undefined)
			return { rows, time: { fields: [KEY_FIELD], format: "elapsed", unit: "s", start_field } };
	}
	return undefined;
}

/** Finds the column that separates the rows of several participants, as in a file. */
function participants(records: readonly JsonRecord[]): Suggestion {
	const field = Object.keys(records[0] ?? {}).find((key) => PERSON_TITLE.test(key));
	if (field === undefined) return {};
	const ids = new Set(records.map((record) => record[field]));
	return ids.size > 1 && [...ids].every(isId) ? { sensor: { field } } : {};
}

/** Finds the only nested field that identifies a device. The first device stays in the addressed sensor. */
function nestedDevice(document: JsonRecord): Suggestion {
	const ids = [...fieldsOf(document, () => false)].filter(
		([, { holder, key, value }]) =>
			holder !== document && NESTED_DEVICE.test(key) && typeof value !== "object",
	);
	if (ids.length !== 1) return {};
	const [field, { value }] = ids[0]!;
	return { sensor: { field, own: String(value) } };
}
