import { unitInName } from "@sensocto/formats/messages";
import {
	type AttributeMetadata,
	type AttributeType,
	convertUnit,
	fitUnit,
	readAttributeName,
	typeOfAttribute,
	unitOfType,
	unitSymbol,
} from "@sensocto/protocol";
import type { AttributeDefaults } from "../../../storage/history/tables.ts";
import type { AxisRange } from "../../sensor-index/display-settings.ts";

/** Returns the defaults for an attribute that is new to its sensor, and undefined for all other attributes. */
export type DefaultsOf = (attributeId: string) => AttributeDefaults | undefined;

/** Completes the metadata of a new attribute by its name, and by the defaults of the sensor's type. */
export function newAttribute(declared: AttributeMetadata, defaults?: AttributeDefaults): AttributeMetadata {
	const { attribute_id: id, display_name: name = id } = declared;
	const type = typeOfAttribute(declared);
	// The ID has lost the signs in a name such as `Wind (km/h)`.
	const inName =
		type.shape === "structured" ? undefined : unitInName(readAttributeName(name)?.id === id ? name : id);
	const metadata = withDefaults({ ...declared, unit: declared.unit ?? inName }, defaults);
	if (!metadata.unit || !metadata.is_suggested) return metadata;
	const fitted = fitUnit(type, metadata.unit);
	return {
		...metadata,
		unit: fitted.unit,
		...(fitted.type !== type && { attribute_type: fitted.type.type }),
	};
}

/** Returns the unit that an attribute's metadata states. */
export const statedUnit = ({ is_suggested, unit }: AttributeMetadata, type: AttributeType): string | null =>
	unit || unitOfType(type, is_suggested);

/** Fills in the name and the unit that a device has left open. The unit applies as if the device had declared it. */
function withDefaults(
	metadata: AttributeMetadata,
	defaults: AttributeDefaults | undefined,
): AttributeMetadata {
	if (defaults === undefined) return metadata;
	const { attribute_id, display_name } = metadata;
	// The readers of messages derive such a name from the field's key.
	const hasName = display_name !== undefined && readAttributeName(display_name)?.id !== attribute_id;
	// The components of a vector have their own units.
	const needsUnit = !metadata.unit && typeOfAttribute(metadata).shape === "scalar";
	return {
		...metadata,
		...(!hasName && defaults.display_name !== null && { display_name: defaults.display_name }),
		...(needsUnit && defaults.unit !== null && { unit: unitSymbol(defaults.unit) }),
	};
}

/** Returns the default range in an attribute's unit, or undefined if there is none or it cannot be converted. */
export function defaultRange(defaults: AttributeDefaults, unit: string | null): AxisRange | undefined {
	if (defaults.min === null && defaults.max === null) return undefined;
	const convert = (limit: number | null): number | null | undefined => {
		if (limit === null || defaults.unit === null || unit === null || unitSymbol(defaults.unit) === unit)
			return limit;
		return convertUnit(limit, defaults.unit, unit);
	};
	const [min, max] = [convert(defaults.min), convert(defaults.max)];
	return min === undefined || max === undefined ? undefined : { min, max };
}
