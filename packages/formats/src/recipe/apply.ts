import {
	isRecord,
	isTimestamp,
	type JsonRecord,
	LIMITS,
	type Phrase,
	parseSelector,
	phrase,
} from "@sensocto/protocol";
import { KEY_FIELD, nameOfRows, splitFields } from "../recording/recipe-fields.ts";
import type { MessageTiming } from "../time/repeated-hour.ts";
import { applyTime } from "./apply-time.ts";
import type { Recipe } from "./recipe.ts";
import { asRecord, fieldsOf, type IsSecret, passes, type RowField, roleFields } from "./row-fields.ts";
import { type Location, type SelectedRow, selectRows } from "./select-rows.ts";
import { splitText } from "./split-text.ts";

/** The circumstances of a message. */
export interface MessageContext extends MessageTiming {
	readonly topic: string;
	readonly isSecret: IsSecret;
	/** Receives each part of the message that does not fit the recipe. */
	misfit(field: string | null, problem: Phrase): void;
	/** Receives the number of rows before they are read, and throws if there are too many. */
	checkRows(count: number): void;
}

/** A row of a message. */
export interface AppliedRow {
	/** Its values, without the fields of its time. */
	readonly record: JsonRecord;
	/** In ms. Null is the arrival time. Undefined if the recipe leaves the time open. */
	readonly time?: number | null | undefined;
	/** The name of its device. Null is the recipe's own sensor. Undefined if the recipe leaves the sensor open. */
	readonly device?: string | null | undefined;
}

/** A message, divided by a recipe. */
export interface AppliedMessage {
	readonly rows: AppliedRow[];
	/** Everything outside the rows, or undefined if they are the whole message. */
	readonly rest: unknown;
	/** The names of the fields that the first row can use. */
	readonly fields: string[];
}

/** Returns whether a recipe specifies a message's rows, their time fields or their sensor. */
export function choosesRows({ rows, sensor, time }: Recipe): boolean {
	const choices = [
		rows?.path,
		rows?.filter,
		rows?.split,
		rows?.name_field,
		time?.fields,
		time?.rate_hz,
		sensor?.id,
		sensor?.topic_level,
	];
	return sensor?.field !== undefined || choices.some(Boolean);
}

/** A row's own fields, followed by those of the objects around it. */
type Scopes = readonly Map<string, RowField>[];

/** Divides a parsed message into rows, without any guess. It takes the rows out of `document`, which it therefore changes. */
export function apply(recipe: Recipe, document: unknown, context: MessageContext): AppliedMessage {
	const { filter, path } = recipe.rows ?? {};
	const selector = parseSelector(path ?? "$")!;
	const name = nameOfRows(selector);
	const selected = [...selectRows(document, selector)].filter((row) => !isInSecret(row, context.isSecret));
	context.checkRows(selected.length);
	if (selected.length === 0)
		context.misfit(path ?? null, phrase`The path of the rows selects nothing in this message.`);
	const isWhole = selector.every((step) => step === null);
	if (!isWhole) detach(selected.map(({ location }) => location!));

	const around = outerFields(context.isSecret);
	const all = selected.flatMap(({ location, value }) => {
		const key = fieldsOf(location === undefined ? {} : { [KEY_FIELD]: location.key }, context.isSecret);
		return expand(asRecord(value, name), recipe, context).map((record) => ({
			record,
			scopes: [fieldsOf(record, context.isSecret), key, ...(isWhole ? [] : around(location))],
		}));
	});
	context.checkRows(all.length);
	const fields = new Set<string>();
	for (const scope of all[0]?.scopes ?? []) for (const field of scope.keys()) fields.add(field);
	// A message in which no row has the filter's field does not fit, and its values are stored.
	const isFiltered =
		filter !== undefined && all.some(({ scopes }) => find(scopes, filter.field) !== undefined);
	if (filter !== undefined && !isFiltered && all.length > 0)
		context.misfit(filter.field, lacks(filter.field));
	const kept = isFiltered ? all.filter(({ scopes }) => passes(filter, textOf(scopes, filter.field))) : all;
	const texts = kept.map(
		({ scopes }) =>
			(field: string) =>
				textOf(scopes, field),
	);
	const counted = recipe.rows?.name_field ? undefined : recipe.sensor?.field;
	const times = applyTime(recipe.time ?? {}, texts, context, counted);
	const timeFields = [
		...(recipe.time?.fields ?? []),
		recipe.time?.start_field,
		recipe.time?.zone_field,
	].filter((field) => typeof field === "string");
	const rows = kept.map(({ record, scopes }, index): AppliedRow => {
		let time = times[index];
		if (typeof time === "number" && !isTimestamp(time)) {
			const text = timeFields.map((field) => textOf(scopes, field)).join(" ");
			context.misfit(
				timeFields[0] ?? null,
				phrase`"${text.slice(0, 40)}" does not fit the recipe's time, so it was not used.`,
			);
			time = undefined;
		} else for (const field of timeFields) consume(scopes, field);
		return {
			time,
			device: deviceOf(recipe, scopes, context),
			record: valuesOf(record, recipe, scopes, context),
		};
	});
	return {
		rows,
		fields: [...fields],
		rest:
			(isWhole && selected.length > 0) || Object.keys(Object(document)).length === 0 ? undefined : document,
	};
}

/** Returns whether a row is, or is inside, a credential. */
function isInSecret({ location, value }: SelectedRow, isSecret: IsSecret): boolean {
	for (let at = location; at !== undefined; at = at.outer) if (isSecret(String(at.key), value)) return true;
	return false;
}

/** Removes values from their document, and the containers that this empties. */
function detach(locations: readonly Location[]): void {
	const holders = new Map<object, Location>();
	for (const { holder, key, outer } of locations) {
		Reflect.deleteProperty(holder, key);
		if (outer !== undefined) holders.set(holder, outer);
	}
	const emptied = [...holders].filter(([holder]) => Object.keys(holder).length === 0);
	if (emptied.length > 0) detach(emptied.map(([, outer]) => outer));
}

/** Returns a function that lists the fields of the objects around a row, innermost first. Each object is searched once. */
function outerFields(isSecret: IsSecret): (location: Location | undefined) => Scopes {
	const cache = new Map<JsonRecord, Map<string, RowField>>();
	return (location) => {
		const scopes: Map<string, RowField>[] = [];
		for (let at = location; at !== undefined; at = at.outer) {
			const { holder } = at;
			if (!isRecord(holder)) continue;
			if (!cache.has(holder)) cache.set(holder, fieldsOf(holder, isSecret));
			scopes.push(cache.get(holder)!);
		}
		return scopes;
	};
}

/** Splits a row's text fields. If a rate or a list of times applies, returns one row per element of its lists. */
function expand(row: JsonRecord, recipe: Recipe, context: MessageContext): JsonRecord[] {
	const { rows, time } = recipe;
	const fields = fieldsOf(row, context.isSecret);
	const parts = new Map<string, unknown>();
	for (const field of splitFields(rows)) {
		const text = fields.get(field)?.value;
		if (typeof text !== "string" && typeof text !== "number") {
			context.misfit(field, lacks(field));
			continue;
		}
		consume([fields], field);
		for (const [label, value] of splitText(String(text), field, "message", rows?.delimiter))
			parts.set(parts.has(label) ? `${field}_${label}` : label, value);
	}
	if (parts.size > 0) return [{ ...row, ...Object.fromEntries(parts) }];
	const hasAxis = time?.fields?.length
		? Array.isArray(fields.get(time.fields[0]!)?.value)
		: time?.rate_hz !== undefined;
	if (!hasAxis) return [row];
	const entries: [string, unknown][][] = [[]];
	const shared = Object.values({ ...roleFields(recipe), value: null });
	for (const [name, { value }] of fields) {
		if (!Array.isArray(value)) continue;
		context.checkRows(value.length);
		for (const [at, each] of value.entries()) {
			entries[at] ??= [];
			entries[at].push([name, each]);
		}
	}
	for (const [name, { value }] of fields) {
		if (Array.isArray(value)) continue;
		for (const each of shared.includes(name) ? entries : entries.slice(-1)) each.push([name, value]);
	}
	return entries.map((each) => Object.fromEntries(each));
}

function deviceOf({ sensor = {} }: Recipe, scopes: Scopes, context: MessageContext): AppliedRow["device"] {
	const { field, id, own, topic_level } = sensor;
	if (id !== undefined) return null;
	if (topic_level !== undefined) {
		const level = context.topic.split("/")[topic_level - 1];
		if (!level) context.misfit(null, phrase`The topic has no level ${topic_level}.`);
		return level || undefined;
	}
	if (typeof field !== "string") return field;
	const device = required(scopes, field, context) || undefined;
	return device !== undefined && device === own ? null : device;
}

/** Returns the values of a row. With a path, each field is one value. Otherwise the row keeps its structure. */
function valuesOf(
	record: JsonRecord,
	{ rows = {} }: Recipe,
	scopes: Scopes,
	context: MessageContext,
): JsonRecord {
	const { name_field, path, unit_field, value_field } = rows;
	const name = name_field && required(scopes, name_field, context);
	if (!name && path === undefined) return record;
	const unit = name && unit_field && textOf(scopes, unit_field);
	if (name) for (const field of [name_field, unit_field]) consume(scopes, field ?? "");
	const fields = [...scopes[0]!].filter(([, { holder, key }]) => Object.hasOwn(holder, key));
	const entries = fields.map(([field, { value }]) => {
		if (!name) return [field, value];
		const isValue = value_field ? field === value_field : fields.length === 1;
		return isValue ? [name, unit ? { value, unit } : value] : [`${name}_${field}`, value];
	});
	return name && context.isSecret(name, "") ? {} : Object.fromEntries(entries);
}

const find = (scopes: Scopes, field: string): RowField | undefined =>
	scopes.find((scope) => scope.has(field))?.get(field);

function textOf(scopes: Scopes, field: string): string | undefined {
	const value = find(scopes, field)?.value;
	return value === undefined || typeof value === "object"
		? undefined
		: String(value).slice(0, LIMITS.nameLength);
}

const lacks = (field: string): Phrase => phrase`A message lacks the recipe's field "${field}".`;

function required(scopes: Scopes, field: string, context: MessageContext): string | undefined {
	const text = textOf(scopes, field);
	if (text === undefined) context.misfit(field, lacks(field));
	return text;
}

/** Removes a field that has been interpreted, so that it does not also become a signal. */
function consume(scopes: Scopes, field: string): void {
	const found = find(scopes, field);
	if (found !== undefined) Reflect.deleteProperty(found.holder, found.key);
}
