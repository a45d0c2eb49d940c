import { type AttributeName, readAttributeName } from "./attribute-name.ts";
import type { AttributeType } from "./catalogue/attribute-type.ts";
import { attributeType, OTHER_NUMBER, typeOfAttribute } from "./catalogue/catalogue.ts";
import { inferAttributeType } from "./catalogue/infer.ts";
import { type Control, readControl } from "./control.ts";
import { readText } from "./ids.ts";
import { isRecord, type JsonRecord } from "./json.ts";
import { LIMITS } from "./limits.ts";
import { typeByValue, unitByValue } from "./reading/first-value.ts";
import { isSameUnit, relateUnits } from "./units/convert-unit.ts";

/** Metadata that a device declares for one attribute. */
export interface AttributeMetadata {
	attribute_id: string;
	attribute_type: string;
	/** Set if the type is only a suggestion, for example by the name. It then states no unit. */
	is_suggested?: true;
	/** In Hz. 1 if the device declares none. */
	sampling_rate: number;
	/** Whether the device declared `sampling_rate`. If not, the catalogue's interval is the better estimate. */
	sampling_rate_stated: boolean;
	/** Empty if the sender rules out a unit that the name seems to state. */
	unit?: string;
	display_name?: string;
	/** Set if the device computes the attribute from other measurements. */
	provenance?: "derived";
	/** Set if the attribute accepts commands. */
	control?: Control;
}

/** Declared attributes by id; without a prototype, since an attribute may be called `constructor`. */
export type AttributeMap = Record<string, AttributeMetadata>;

/** Default sampling rate of an attribute, in Hz. */
export const DEFAULT_ATTRIBUTE_RATE = 1;

/** Creates an empty {@link AttributeMap}. */
export function emptyAttributes(): AttributeMap {
	return Object.create(null) as AttributeMap;
}

/** Parses the metadata of one attribute and applies defaults: the inferred type and 1 Hz. */
export function readAttributeMetadata(attributeId: string, metadata: JsonRecord): AttributeMetadata {
	const rate = metadata.sampling_rate;
	const stated = typeof rate === "number" && rate > 0 && rate <= LIMITS.samplingRateHz;
	const declared = readText(metadata.attribute_type, LIMITS.nameLength);
	const type = declared ?? readText(metadata.suggested_type, LIMITS.nameLength);
	const attribute: AttributeMetadata = {
		attribute_id: attributeId,
		attribute_type: type?.toLowerCase() ?? inferAttributeType(attributeId),
		sampling_rate: stated ? rate : DEFAULT_ATTRIBUTE_RATE,
		sampling_rate_stated: stated,
	};
	if (declared === undefined) attribute.is_suggested = true;
	const unit =
		attribute.is_suggested && metadata.unit === "" ? "" : readText(metadata.unit, LIMITS.unitLength);
	if (unit !== undefined) attribute.unit = unit;
	const name = readText(metadata.display_name, LIMITS.nameLength);
	if (name !== undefined) attribute.display_name = name;
	if (metadata.provenance === "derived") attribute.provenance = "derived";
	const control = readControl(metadata.control);
	if (control !== undefined) attribute.control = control;
	return attribute;
}

/** Parses the metadata of an attribute with any name. A name that is not a valid id becomes the display name. */
export function readNamedMetadata({ id, name }: AttributeName, metadata: JsonRecord): AttributeMetadata {
	const attribute = readAttributeMetadata(id, metadata);
	if (name !== undefined) attribute.display_name ??= name;
	return attribute;
}

/**
 * Infers the metadata of an unregistered attribute from a measurement.
 *
 * The id suggests a type. If the payload has a different shape, the type is inferred from the shape instead, so that it
 * matches the samples that viewers receive.
 */
export function inferredAttribute(attributeId: string, payload: unknown): AttributeMetadata {
	const declared = attributeType(inferAttributeType(attributeId, payload), payload).type;
	const suggested = typeOfAttribute({ attribute_id: attributeId, attribute_type: declared }, payload);
	const type = typeByValue(suggested, payload);
	const unit = type.shape === "structured" ? undefined : unitByValue(payload);
	return {
		attribute_id: attributeId,
		attribute_type: type === suggested ? declared : type.type,
		is_suggested: true,
		sampling_rate: DEFAULT_ATTRIBUTE_RATE,
		sampling_rate_stated: false,
		...(unit !== undefined && { unit }),
	};
}

/** Returns the unit of a signal whose sender states none. A type that the sender declares states its own. */
export const unitOfType = ({ hasOneUnit, unit }: AttributeType, isSuggested = false): string | null =>
	isSuggested && !hasOneUnit ? null : unit;

/**
 * Returns the type and the unit of a new signal with a suggested type. A unit of another quantity overrules the suggestion,
 * so `memory` in MB is a plain number.
 */
export function fitUnit(type: AttributeType, unit: string): { type: AttributeType; unit: string } {
	if (type.unit === null) return { type, unit };
	// Breaths are not labelled as beats, although `/min` and `bpm` are the same unit.
	if (type.hasOneUnit && isSameUnit(unit, type.unit)) return { type, unit: type.unit };
	// A waveform can be measured indirectly, as breathing is by a force.
	const isNumber = (type.shape === "scalar" && !type.waveform) || type.bare;
	return { type: isNumber && relateUnits(unit, type.unit) === "different" ? OTHER_NUMBER : type, unit };
}

/**
 * Parses the `attributes` of a sensor join.
 *
 * Accepts an object of metadata by id, an array of ids, an array of metadata objects, or nothing. An id is derived
 * for each name that is not a valid id, and entries without a name are dropped. Returns undefined if there are more
 * than 256 attributes.
 */
export function readAttributes(value: unknown): AttributeMap | undefined {
	const attributes = emptyAttributes();
	if (Array.isArray(value) && value.length > LIMITS.attributesPerSensor) return undefined;
	const entries = listEntries(value);
	if (entries.length > LIMITS.attributesPerSensor) return undefined;
	for (const [name, metadata] of entries) {
		const attribute = readAttributeName(name);
		if (attribute === undefined) continue;
		attributes[attribute.id] = readNamedMetadata(attribute, isRecord(metadata) ? metadata : {});
	}
	return attributes;
}

/**
 * Returns the ids that {@link readAttributes} derived from invalid names, keyed by name, or undefined if there are
 * none.
 */
export function derivedIds(value: unknown): Record<string, string> | undefined {
	const given = listEntries(value).flatMap(([name]) => {
		const attribute = readAttributeName(name);
		return attribute?.name === undefined ? [] : [[attribute.name, attribute.id] as const];
	});
	return given.length === 0 ? undefined : Object.fromEntries(given);
}

function listEntries(value: unknown): readonly (readonly [unknown, unknown])[] {
	if (isRecord(value)) return Object.entries(value);
	if (!Array.isArray(value)) return [];
	return value.map((item) => (isRecord(item) ? [item.attribute_id, item] : [item, undefined]));
}
