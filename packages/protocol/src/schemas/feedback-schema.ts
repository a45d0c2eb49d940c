import { z } from "zod";
import { findAttributeType } from "../catalogue/catalogue.ts";
import { FEEDBACK_OUTPUTS, type Feedback } from "../feedback.ts";
import { isFilterText, VIEW_LIMITS } from "../views/lane.ts";
import { attributeIdSchema } from "./text-schemas.ts";

const expressionSchema = z
	.string()
	.min(1)
	.max(VIEW_LIMITS.filterLength)
	.refine(isFilterText, "expected an expression in x");

function isNumberType(name: string): boolean {
	const type = findAttributeType(name);
	return type?.type === name && type.shape === "scalar";
}

/**
 * A feedback. An unknown field is an error, because a misspelt `inhibit` would reward artifacts. `checkFeedback` of
 * `@sensocto/formulas` checks the expressions.
 */
export const feedbackSchema = z.strictObject({
	signal_type: z
		.string()
		.max(64)
		.refine(isNumberType, "expected an attribute type whose samples are numbers, such as eeg")
		.describe("An attribute type, such as `eeg`. Each person trains with their own signal of this type."),
	channel: attributeIdSchema
		.optional()
		.describe("The attribute id of a channel. By default, any of the type."),
	expression: expressionSchema.describe("The level, as an expression in `x`."),
	direction: z.enum(["up", "down"]).describe("Whether the level earns the reward above or below the target."),
	inhibit: expressionSchema
		.optional()
		.describe("A condition in `x` that withholds the reward. `baseline(y)` is the baseline's median of `y`."),
	outputs: z
		.array(z.enum(FEEDBACK_OUTPUTS))
		.min(1)
		.max(FEEDBACK_OUTPUTS.length)
		.refine((outputs) => new Set(outputs).size === outputs.length, "each output only once"),
	target: z.number().optional().describe("A fixed target. By default, the baseline sets it."),
}) satisfies z.ZodType<Feedback>;
