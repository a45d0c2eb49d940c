import { z } from "zod";
import { LIMITS } from "../../limits.ts";

const scopeSchema = z
	.enum(["own", "server"])
	.describe(
		"`own` for the caller's devices. `server` for devices with an operator token, and all in open mode.",
	);

const topicSchema = z.string().min(1).max(500).describe("An MQTT topic filter, or the URL's path for HTTP.");

const pathSchema = z
	.string()
	.min(1)
	.max(500)
	.describe("A JSONPath without wildcards. `$` is the whole payload.");

/** The last message on a topic that was not stored, or not completely. */
export const unrecognisedMessageSchema = z.object({
	topic: z.string().describe("The MQTT topic, or the path of the URL for HTTP."),
	scope: scopeSchema,
	count: z.int().describe("Number of such messages."),
	last_at: z.iso.datetime(),
	problem: z.string().nullable().describe("What the payload looked like, if it could not be parsed."),
	fields: z
		.array(z.object({ path: pathSchema, sample: z.string() }))
		.describe("The fields that were not stored, without secrets."),
	unitless: z.string().optional().describe("Names of new signals whose unit is unknown."),
	is_guessed: z
		.boolean()
		.optional()
		.describe("Whether the fields are stored, in a sensor that is named after the topic."),
});

export type UnrecognisedMessage = z.infer<typeof unrecognisedMessageSchema>;

/** Assigns a field in the messages of a topic to a signal. */
export const messageMappingSchema = z.object({
	id: z.string(),
	scope: scopeSchema,
	topic: topicSchema,
	path: pathSchema,
	sensor_id: z.string().min(1).max(LIMITS.idBytes).describe("May contain `{2}` (topic level) or `{$.node}`."),
	attribute_id: z.string().min(1).max(LIMITS.nameLength).describe("Id or name of the signal."),
	unit: z.string().max(LIMITS.unitLength).nullable().describe("The unit after `scale` and `offset`."),
	scale: z.number().describe("Factor for the value. Default: 1."),
	offset: z.number().describe("Added after scaling. Default: 0."),
});

export type MessageMapping = z.infer<typeof messageMappingSchema>;

/** Request to create a mapping. */
export const newMessageMappingSchema = messageMappingSchema
	.omit({ id: true })
	.partial({ scope: true, unit: true, scale: true, offset: true })
	.meta({
		examples: [{ topic: "garden/probe", path: "$.soil.moisture", sensor_id: "garden", attribute_id: "soil" }],
	});
