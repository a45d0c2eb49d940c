import { z } from "zod";
import { readAttributeName } from "../attribute-name.ts";
import { inferAttributeType } from "../catalogue/infer.ts";
import { readControl } from "../control.ts";
import { LIMITS } from "../limits.ts";
import { controlSchema } from "./control-schema.ts";
import { textSchema } from "./text-schemas.ts";

/** The declared rate of an attribute in Hz. */
export const samplingRateSchema = z.number().positive().max(LIMITS.samplingRateHz);

/** Metadata of one attribute as devices send it. Invalid members are dropped. */
export const attributeMetadataSchema = z.looseObject({
	attribute_type: textSchema(LIMITS.nameLength).optional().catch(undefined),
	suggested_type: textSchema(LIMITS.nameLength).optional().catch(undefined),
	sampling_rate: samplingRateSchema.optional().catch(undefined),
	unit: z.literal("").or(textSchema(LIMITS.unitLength)).optional().catch(undefined),
	display_name: textSchema(LIMITS.nameLength).optional().catch(undefined),
	provenance: z.literal("derived").optional().catch(undefined),
	control: z.preprocess(readControl, controlSchema.optional()),
});

/** An attribute name. Parsing adds the attribute id that is derived from the name. */
const attributeNameSchema = z.string().transform((text, context) => {
	const attribute = readAttributeName(text);
	if (attribute !== undefined) return attribute;
	context.addIssue({ code: "custom", message: "a name" });
	return z.NEVER;
});

const registerSchema = z
	.object({
		action: z.enum(["register", "add", "update"]),
		attribute_id: attributeNameSchema,
		metadata: attributeMetadataSchema,
	})
	.transform(({ attribute_id: { id, name }, metadata }) => ({
		action: "register" as const,
		attributeId: id,
		metadata: {
			attribute_id: id,
			attribute_type:
				(metadata.attribute_type ?? metadata.suggested_type)?.toLowerCase() ?? inferAttributeType(id),
			is_suggested: metadata.attribute_type === undefined || undefined,
			sampling_rate: metadata.sampling_rate ?? 1,
			sampling_rate_stated: metadata.sampling_rate !== undefined,
			unit: metadata.attribute_type === undefined ? metadata.unit : metadata.unit || undefined,
			display_name: metadata.display_name ?? name,
			provenance: metadata.provenance,
			control: metadata.control,
		},
	}));

const unregisterSchema = z
	.object({ action: z.enum(["unregister", "remove"]), attribute_id: attributeNameSchema })
	.transform(({ attribute_id }) => ({ action: "unregister" as const, attributeId: attribute_id.id }));

/** An `update_attributes` payload. */
export const attributeUpdateSchema = z.union([registerSchema, unregisterSchema]);
