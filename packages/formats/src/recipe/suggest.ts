import { DAY_MS, formatSelector, isRecord, type JsonRecord } from "@sensocto/protocol";
import { timeCellsOf } from "../time/time-cells.ts";
import { applyTime } from "./apply-time.ts";
import { TIME_NAME } from "./names.ts";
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

/** Fewer numbered keys are more likely channels than samples. */
const MIN_KEYED_SAMPLES = 17;

const DEVICE_ID = /^(?:dev|device|sensor)[-_]?(?:id|mac|eui)$/i;

/** Suggests the rows, time and sensor of a message in which conventional field names do not reveal them. */
export function suggest({ arrived, document, hasTime }: MessageSample): Suggestion {
	if (Array.isArray(document) && !hasTime)
		return timeColumn(document.slice(0, SAMPLE_SIZE).filter(isRecord), arrived);
	return keyedSamples(document, arrived) ?? (isRecord(document) ? nestedDevice(document) : {});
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

/** Returns whether a value is a date of the last 20 years. */
function isDate(value: unknown, time: Recipe["time"], arrived: number): boolean {
	if (typeof value === "object") return false;
	const ms = applyTime(
		{ ...time, fields: [""] },
		arrived,
	)({ index: 0, count: 1, text: () => String(value) })!;
	return ms > arrived - 20 * 365 * DAY_MS && ms < arrived + DAY_MS;
}

/** Finds the column of dates in a table, by the rules for files. */
function timeColumn(rows: readonly JsonRecord[], arrived: number): Suggestion {
	for (const name of Object.keys(rows[0] ?? {}).slice(0, SAMPLE_SIZE)) {
		if (!TIME_NAME.test(name.replace(/(?<=[a-z])(?=[A-Z])/g, " "))) continue;
		const cells = rows.map((row) => (typeof row[name] === "object" ? "" : String(row[name]).slice(0, 64)));
		const found = timeCellsOf(cells, { name, unit: null, options: {}, number: Number });
		if (new Set(cells).size < 2 || found === undefined || "ambiguous" in found || found.kind === "relative")
			continue;
		const time = { fields: [name], format: found.format, unit: found.unit };
		if (found.assumed === undefined && isDate(cells[0], time, arrived)) return { time };
	}
	return {};
}

/** Finds samples whose keys are their times: dates, or seconds since a start next to them. */
function keyedSamples(document: unknown, arrived: number): Suggestion | undefined {
	for (const { parent, path, value } of containersOf(document)) {
		const keys = isRecord(value) ? Object.keys(value).slice(0, SAMPLE_SIZE) : [];
		if (keys.length < MIN_KEYED_SAMPLES) continue;
		const rows = { path: `${path}[*]` };
		if (keys.every((key) => isDate(key, {}, arrived))) return { rows, time: { fields: [KEY_FIELD] } };
		if (!isRecord(parent) || !/offset/i.test(path) || !keys.every((key) => /^\d+$/.test(key))) continue;
		const start_field = Object.keys(parent)
			.slice(0, SAMPLE_SIZE)
			.find((key) => /start/i.test(key) && isDate(parent[key], {}, arrived));
		if (start_field !== undefined)
			return { rows, time: { fields: [KEY_FIELD], format: "elapsed", unit: "s", start_field } };
	}
	return undefined;
}

/** Finds the only nested field that identifies a device. The first device stays in the addressed sensor. */
function nestedDevice(document: JsonRecord): Suggestion {
	const ids = [...fieldsOf(document, () => false)].filter(
		([, { holder, key, value }]) => holder !== document && DEVICE_ID.test(key) && typeof value !== "object",
	);
	if (ids.length !== 1) return {};
	const [field, { value }] = ids[0]!;
	return { sensor: { field, own: String(value) } };
}
