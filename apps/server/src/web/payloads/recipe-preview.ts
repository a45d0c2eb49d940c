import { apply, columnOf, type Recipe, rowPaths, splitFields } from "@sensocto/formats";
import { isSecret } from "@sensocto/formats/messages";
import {
	type AttributeSummary,
	convertUnit,
	findAttributeType,
	readAttributeName,
	SensoctoError,
	typeOfAttribute,
} from "@sensocto/protocol";
import { RECIPE_LIMITS, type RecipePreview } from "@sensocto/protocol/schemas";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";
import { DryRun } from "./dry-run.ts";
import type { ReadMessage } from "./message-reader.ts";
import { parseText } from "./parse-text.ts";
import { PreviewTimes } from "./preview-times.ts";
import { MisfitList, payloadOf, type RawMessage, type RecentInput } from "./recent-messages.ts";
import { unitInRecipe } from "./recipe-units.ts";
import { unpack } from "./unpack.ts";

const SAMPLE = { elements: 64, members: 256 };

/** The settings with which the owner replaces the labels of a signal. */
export interface Labels {
	name?: string | null;
	type?: string | null;
	unit?: string | null;
}

/**
 * Returns the labels that a change of a recipe gives to existing signals, by attribute id. A new unit relabels a signal
 * whose stored numbers are those that the device sent. Otherwise the signal keeps its unit, and values are converted to it.
 */
export function changedLabels(
	before: Recipe,
	after: Recipe,
	attributes: readonly AttributeSummary[],
): Map<string, Labels> {
	const changes = new Map<string, Labels>();
	for (const field of Object.keys({ ...before.columns, ...after.columns })) {
		const column = columnOf(after, field) ?? {};
		const id = readAttributeName(field)?.id;
		const attribute = attributes.find(({ attribute_id }) => attribute_id === id);
		if (attribute === undefined) continue;
		const old = columnOf(before, field) ?? {};
		const labels: Labels = {};
		if (column.name !== old.name) labels.name = column.name ?? null;
		const type = findAttributeType(column.type ?? "");
		if (column.type !== old.type && typeOfAttribute(attribute).shape === "scalar")
			labels.type = type?.shape === "scalar" ? type.type : null;
		const isUnconverted =
			(old.unit ?? attribute.unit) === attribute.unit &&
			column.factor === old.factor &&
			column.offset === old.offset;
		const isConvertible = convertUnit(1, column.unit ?? "", attribute.unit ?? "") !== undefined;
		if (column.unit !== old.unit && (isUnconverted || !isConvertible)) labels.unit = column.unit || null;
		if (Object.keys(labels).length > 0) changes.set(attribute.attribute_id, labels);
	}
	return changes;
}

/** Returns the text of a message, or an empty text if it has none. */
export function textOf({ bytes }: RawMessage): string {
	try {
		return unpack(payloadOf(bytes)).toString();
	} catch {
		return "";
	}
}

/** The sensor of a preview. */
export interface PreviewedSensor {
	readonly recipe: Recipe;
	/** Its attributes, without the owner's labels. */
	readonly attributes: readonly AttributeSummary[];
	readonly given: ReadonlyMap<string, Labels>;
	/** The offset of its device's clock before corrections, in ms. */
	readonly clockOffsetMs?: number;
	/** Reads a message with the recipe, and changes nothing. */
	read(message: RawMessage): Promise<ReadMessage>;
}

/** Returns what a recipe would store from a sensor's last messages. */
export async function previewRecipe(
	{ messages, sentId }: RecentInput,
	sensor: PreviewedSensor,
): Promise<RecipePreview> {
	const times = new PreviewTimes(sensor.clockOffsetMs);
	const unitsOf = (id: string) => ({
		chosen: sensor.given.get(id)?.unit,
		inRecipe: unitInRecipe(sensor.recipe, id),
	});
	const runs = new Map([[sentId, new DryRun(sensor.attributes, times, unitsOf)]]);
	const fields = new Map(
		Object.keys(sensor.recipe.columns ?? {}).map((field) => [readAttributeName(field)?.id, field]),
	);
	const chosen = sensor.recipe.sensor ?? {};
	const misfits = new MisfitList();
	for (const message of [...messages]) {
		const { at } = message;
		const read = await sensor.read(message).catch((problem: unknown) => {
			if (!(problem instanceof SensoctoError)) throw problem;
			misfits.add({ field: null, problem }, at);
		});
		for (const part of read?.sensors ?? []) {
			const isAssigned = chosen.field || chosen.topic_level ? part.gateway === sentId : part.id === chosen.id;
			if (part.id !== sentId && !isAssigned) continue;
			for (const field of Object.keys(part.addition?.columns ?? {}))
				fields.set(readAttributeName(field)?.id, field);
			for (const misfit of part.misfits) misfits.add(misfit, at);
			for (const event of part.events) {
				await yieldIfBusy();
				const run = getOrInsert(runs, part.id, () => new DryRun([], new PreviewTimes()));
				const problem = run.take(event, at, part.timeSource, part.keepsTexts);
				if (problem !== undefined) misfits.add({ field: null, problem }, at);
			}
		}
	}
	const signals = [...runs].flatMap(([sensor_id, run]) =>
		[...run.samples].map(([id, samples]) => {
			const { attribute_type, display_name, unit } = run.attributes.get(id)!;
			const given = sensor_id === sentId ? sensor.given.get(id) : undefined;
			return {
				...samples,
				sensor_id,
				field: fields.get(id) ?? id,
				name: given?.name ?? display_name ?? id,
				type: given?.type ?? attribute_type,
				unit: given?.unit ?? unit,
			};
		}),
	);
	const choices = messages.map((message) => choicesIn(message, sensor.recipe));
	const distinct = (kind: "fields" | "paths"): string[] =>
		[...new Set(choices.flatMap((each) => each[kind]))].slice(0, RECIPE_LIMITS.columns);
	return {
		signals,
		fields: distinct("fields"),
		paths: distinct("paths"),
		misfits: [...misfits.values()],
		time_corrections: times.corrections,
	};
}

/** Returns the fields and paths that a recipe can refer to. */
function choicesIn(message: RawMessage, recipe: Recipe): Pick<RecipePreview, "fields" | "paths"> {
	const { at: arrived, topic } = message;
	const document = documentOf(textOf(message), recipe);
	if (document === undefined) return { fields: [], paths: [] };
	const paths = rowPaths(document);
	const { fields } = apply({ version: 1, rows: recipe.rows }, shortened(document), {
		arrived,
		topic,
		isSecret,
		misfit: () => {},
		checkRows: () => {},
	});
	return { paths, fields: [...splitFields(recipe.rows), ...fields] };
}

/** The first rows suffice to list the fields. */
function shortened(value: unknown): unknown {
	if (typeof value !== "object" || value === null) return value;
	if (Array.isArray(value)) return value.slice(0, SAMPLE.elements).map(shortened);
	return Object.fromEntries(
		Object.entries(value)
			.slice(0, SAMPLE.members)
			.map(([key, each]) => [key, shortened(each)]),
	);
}

function documentOf(text: string, recipe: Recipe): unknown {
	try {
		const parsed = parseText(text, recipe);
		if (parsed.format === "lines") return undefined;
		return parsed.format === "json" ? parsed.value : parsed.table.rows;
	} catch {
		return text;
	}
}
