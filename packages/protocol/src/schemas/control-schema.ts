import { z } from "zod";
import { CONTROL_LIMITS, isChoice, readControl } from "../control.ts";

const choice = z
	.string()
	.max(CONTROL_LIMITS.choiceLength)
	.refine(isChoice, "expected one line of text, without space at its ends");

/** What a signal accepts as a command. */
export const controlSchema = z.discriminatedUnion("kind", [
	z.object({ kind: z.literal("switch") }),
	z
		.object({ kind: z.literal("number"), min: z.number(), max: z.number(), step: z.number().optional() })
		.refine(readControl, "min must be less than max, and step must be positive and fit between them"),
	z.object({
		kind: z.literal("choice"),
		choices: z
			.array(choice)
			.min(1)
			.max(CONTROL_LIMITS.choices)
			.refine((choices) => new Set(choices).size === choices.length, "expected different choices"),
	}),
	z.object({ kind: z.literal("button") }),
]);
