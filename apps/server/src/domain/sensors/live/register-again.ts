import {
	type AttributeMetadata,
	type AttributeSummary,
	decideUnit,
	inferAttributeType,
	relateUnits,
	typeOfAttribute,
} from "@sensocto/protocol";
import { Attribute } from "../../samples/attribute.ts";

/** The result of merging a device's registration with an existing attribute. */
export interface RegisteredAgain {
	readonly metadata: AttributeMetadata;
	/** The unit in which the device now sends, if it differs from the attribute's. */
	readonly deviceUnit?: string | undefined;
}

/** Returns an attribute's registration metadata from its summary. */
export function registered(past: AttributeSummary): AttributeMetadata {
	return {
		attribute_id: past.attribute_id,
		attribute_type: past.attribute_type,
		is_suggested: true,
		sampling_rate: 1,
		sampling_rate_stated: false,
		...(past.unit !== null && { unit: past.unit }),
		...(past.display_name !== null && { display_name: past.display_name }),
		...(past.provenance === "derived" && past.derived_from === null && { provenance: past.provenance }),
	};
}

/** Returns the registration metadata of a live attribute. */
export function registeredLive({ id, meta, type }: Attribute): AttributeMetadata {
	const { derivedFrom, displayName, provenance, samplingRateHz, unit } = meta;
	return {
		attribute_id: id,
		attribute_type: type.type,
		is_suggested: true,
		sampling_rate: samplingRateHz ?? 1,
		sampling_rate_stated: samplingRateHz !== null,
		...(unit !== null && { unit }),
		...(displayName !== null && { display_name: displayName }),
		...(provenance === "derived" && derivedFrom === null && { provenance }),
	};
}

/**
 * Merges a device's registration of an attribute with the previous one.
 *
 * 1. Type, unit, rate and name are retained unless the device specifies them. A registration that merely lists
 *    attribute names changes nothing else.
 * 2. An attribute with values keeps its unit, so that its history is consistent. Values in another unit are converted, or
 *    go to a further attribute.
 *
 * @param chosen The unit that the owner has set.
 */
export function registerAgain(
	metadata: AttributeMetadata,
	before: Attribute | AttributeSummary,
	hasValues: boolean,
	chosen?: string | null,
): RegisteredAgain {
	const isLive = before instanceof Attribute;
	const known = isLive ? registeredLive(before) : registered(before);
	const declaresType = metadata.attribute_type !== inferAttributeType(metadata.attribute_id);
	const { sampling_rate, sampling_rate_stated } = metadata.sampling_rate_stated ? metadata : known;
	const merged: AttributeMetadata = {
		...known,
		...(declaresType && { attribute_type: metadata.attribute_type }),
		...(metadata.display_name !== undefined && { display_name: metadata.display_name }),
		...(metadata.provenance !== undefined && { provenance: metadata.provenance }),
		sampling_rate,
		sampling_rate_stated,
	};
	const [type, oldType] = [typeOfAttribute(merged), typeOfAttribute(known)];
	const isTypeStated = !metadata.is_suggested && type === typeOfAttribute(metadata);
	const ofType = (isTypeStated && type.unit) || undefined;
	const declared = metadata.unit || undefined;
	if (!hasValues || type.shape !== oldType.shape) {
		const kept = type === oldType ? known.unit : undefined;
		return { metadata: { ...merged, unit: declared ?? kept ?? ofType } };
	}
	// A type's unit yields to any unit of the same quantity that was stated or chosen before.
	const label = chosen || known.unit;
	const isOtherQuantity = type !== oldType && relateUnits(ofType ?? "", label ?? "") === "different";
	const unit = declared ?? (label === undefined || isOtherQuantity ? ofType : undefined);
	const keepsDeviceUnit = isLive && metadata.unit !== "";
	if (unit === undefined)
		return { metadata: merged, deviceUnit: keepsDeviceUnit ? before.meta.deviceUnit : undefined };
	const { action } = decideUnit({ stated: known.unit ?? null, chosen }, unit);
	if (action === "label") return { metadata: { ...merged, unit } };
	const attribute_type = action === "separate" ? known.attribute_type : merged.attribute_type;
	return { metadata: { ...merged, attribute_type }, deviceUnit: unit === known.unit ? undefined : unit };
}
