import { applyColumn, check, type PreviewedSignal, type Recipe } from "@sensocto/formats";
import { inferAttributeType, readNumberText } from "@sensocto/protocol";
import type { MessageMapping, UnrecognisedMessage } from "../../api/message-api.ts";
import type { Preview } from "../../features/recipes/preview.ts";
import { suggestNames } from "./suggest-names.ts";

/** Fields with a number are stored by default, except for ids and times. */
const ENVELOPE = /[._](?:id|node|ts|time(?:stamp)?)$/i;

/** The part of a mapping that one column of a recipe specifies. */
export type MappedField = Pick<MessageMapping, "attribute_id" | "offset" | "path" | "scale"> & {
	unit: string;
};

/** Suggests the recipe for the fields of an unrecognised message. Its columns are named by their JSON paths. */
export function suggestRecipe(
	{ fields, topic }: UnrecognisedMessage,
	usedSensor: string | undefined,
): Recipe {
	const columns = fields.map(({ path, sample }) => {
		const isStored = fields.length === 1 || (/^-?[\d.]+$/.test(sample) && !ENVELOPE.test(path));
		return [path, { name: suggestNames(topic, path).signal, ...(!isStored && { skip: true }) }];
	});
	return {
		version: 1,
		sensor: { id: usedSensor ?? suggestNames(topic, fields[0]!.path).sensor },
		columns: Object.fromEntries(columns),
	};
}

/** Returns the mappings that are the stored form of a recipe. */
export function mappedFields({ fields, topic }: UnrecognisedMessage, { columns }: Recipe): MappedField[] {
	return fields.flatMap(({ path }) => {
		const { factor = 1, name, offset = 0, skip, unit } = columns?.[path] ?? {};
		const attribute_id = name ?? suggestNames(topic, path).signal;
		return skip ? [] : { attribute_id, offset, path, scale: factor, unit: unit ?? "" };
	});
}

/** Returns what a recipe would store from the last message. */
export function previewOf(message: UnrecognisedMessage, recipe: Recipe): Preview {
	const at = Date.parse(message.last_at);
	const samples = new Map(message.fields.map(({ path, sample }) => [path, sample]));
	const signals = mappedFields(message, recipe).map(
		({ attribute_id, offset, path, scale, unit }): PreviewedSignal => {
			const text = samples.get(path)!;
			const read = readNumberText(text);
			return {
				field: path,
				sensor: recipe.sensor?.id ?? "",
				name: attribute_id,
				type: inferAttributeType(attribute_id),
				unit: unit || null,
				times: [at],
				values: [applyColumn({ factor: scale, offset }).value(typeof read === "object" ? read.value : text)],
			};
		},
	);
	return {
		signals,
		table: { lines: message.fields.map(({ path, sample }) => `${path}: ${sample}`) },
		findings: check(signals, at),
		notes: [],
	};
}
