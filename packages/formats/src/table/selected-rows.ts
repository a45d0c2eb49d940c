import { isRecord, type JsonRecord, type Selector } from "@sensocto/protocol";
import { type Location, selectRows } from "../recipe/select-rows.ts";

/** Maximum number of an object's properties that its rows inherit. */
const MAX_PROPERTIES = 50;

/** Yields the records that a path selects, with the plain values of the objects around them and the keys of wildcards. */
export function* selectedRecords(document: unknown, selector: Selector): Generator<JsonRecord> {
	const contexts = new WeakMap<Location, JsonRecord>();
	const contextOf = (location: Location | undefined): JsonRecord => {
		if (location === undefined) return {};
		const { holder, isWildcard, key, outer } = location;
		if (outer !== undefined && !contexts.has(outer)) contexts.set(outer, contextOf(outer));
		const around = (outer && contexts.get(outer)) ?? {};
		return typeof key === "string" ? within(isWildcard ? { key } : plainValues(holder), around) : around;
	};
	for (const { location, value } of selectRows(document, selector))
		yield within(fieldsOf(value), contextOf(location));
}

/** Adds inherited fields to a record, and renames those whose name it already has. */
function within(own: JsonRecord, context: JsonRecord): JsonRecord {
	const others = Object.entries(context).map(([name, value]) => [
		Object.hasOwn(own, name.replace(/^(?:parent )+/, "")) ? `parent ${name}` : name,
		value,
	]);
	return { ...own, ...Object.fromEntries(others) };
}

const plainValues = (record: object): JsonRecord =>
	Object.fromEntries(
		Object.entries(record)
			.filter(([, value]) => typeof value !== "object" && String(value).length <= 200)
			.slice(0, MAX_PROPERTIES),
	);

function fieldsOf(row: unknown): JsonRecord {
	if (Array.isArray(row)) return Object.fromEntries(row.map((cell, at) => [`column ${at + 1}`, cell]));
	return isRecord(row) ? row : { value: row };
}
