import { z } from "zod";
import { LIMITS } from "../../limits.ts";
import { recipeSchema } from "../recipe-schema.ts";
import { timeCorrectionSchema } from "./sensor-responses.ts";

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
	.describe("A JSONPath of names, indices and `[*]`. `$` is the whole payload.");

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

const misfitSchema = z.object({
	field: z.string().nullable().describe("Null if the problem concerns a whole message."),
	message: z.string(),
	phrase: z.object({ pattern: z.string(), values: z.array(z.string()).readonly() }).optional(),
	is_dropped: z
		.boolean()
		.optional()
		.describe("Whether the field is not stored. Skipping it in the recipe ends the report."),
	count: z.int().describe("Number of messages with this problem."),
	last_at: z.iso.datetime(),
});

/** How a sensor's messages are read, with the last of them. */
export const sensorRecipeSchema = z.object({
	recipe: recipeSchema.nullable().describe("Null until a message arrives by HTTP or MQTT."),
	messages: z
		.array(z.object({ topic: z.string(), at: z.iso.datetime(), text: z.string() }))
		.describe("The last messages, oldest first and without secrets."),
	misfits: z.array(misfitSchema).describe("The parts of messages that did not fit the recipe."),
	chosen: z
		.array(z.string())
		.describe(
			"The parts that the owner has set, such as `columns.temp.unit`. The server has taken any other unit from the device, and suggested the rest.",
		),
	successors: z
		.record(z.string(), z.string())
		.describe("By the ID of a signal: the older signal that its field has fed before."),
	offers: z
		.array(z.object({ sensor_id: z.string(), sensor_name: z.string(), recipe: recipeSchema }))
		.describe(
			"The recipes of the caller's other devices with a similar topic and fields, adapted to this sensor.",
		),
});

/** See {@link sensorRecipeSchema}. */
export type SensorRecipe = z.infer<typeof sensorRecipeSchema>;

/** The signals whose scale or unit a change of a recipe or a mapping has changed. */
export const scaleConversionsSchema = z
	.array(
		z.object({
			sensor_id: z.string(),
			attribute_id: z.string(),
			factor: z.number(),
			offset: z.number(),
			unit: z.string().nullable().describe("The signal's unit from now on."),
			from: z.iso
				.datetime()
				.optional()
				.describe(
					"Set if the scale of earlier samples is in doubt, because their conversion was not applied.",
				),
			to: z.iso.datetime().describe("The time of the last sample in the old scale."),
			inherited_by: z
				.array(z.string())
				.optional()
				.describe("The sensors that also need a conversion of this signal, from `inherited_conversions`."),
		}),
	)
	.describe(
		"The signals whose scale or unit has changed, with the rescaling that converts their old values.",
	);

/** An element of {@link scaleConversionsSchema}. */
export type ScaleConversion = z.infer<typeof scaleConversionsSchema>[number];

/** The result of replacing a sensor's recipe. */
export const savedRecipeSchema = sensorRecipeSchema.extend({
	conversions: scaleConversionsSchema,
	inherited_conversions: scaleConversionsSchema.describe(
		"The same for the other sensors that inherit the recipe's columns.",
	),
});

/** See {@link savedRecipeSchema}. */
export type SavedRecipe = z.infer<typeof savedRecipeSchema>;

/** The result of reading a sensor's last messages with a recipe. */
export const recipePreviewSchema = z.object({
	signals: z.array(
		z.object({
			sensor_id: z.string(),
			field: z.string().describe("The key of its column in the recipe."),
			name: z.string(),
			type: z.string(),
			unit: z.string().nullable(),
			times: z.array(z.number()),
			values: z.array(z.unknown()),
		}),
	),
	fields: z
		.array(z.string())
		.describe("The fields of a row, from which the time and the sensor can be chosen."),
	paths: z.array(z.string()).describe("Possible values of `rows.path`."),
	time_corrections: z
		.array(timeCorrectionSchema)
		.optional()
		.describe("How the times differ from the timestamps in the messages."),
	misfits: z.array(misfitSchema),
});

/** See {@link recipePreviewSchema}. */
export type RecipePreview = z.infer<typeof recipePreviewSchema>;
