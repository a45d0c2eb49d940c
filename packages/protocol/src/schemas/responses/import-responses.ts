import { z } from "zod";

/** A file import in REST responses. */
export const importSchema = z.object({
	id: z.uuid(),
	state: z
		.enum(["waiting", "running", "done", "failed", "cancelled"])
		.describe("No data is stored until the import is done."),
	files: z.array(
		z.object({
			name: z.string(),
			format: z.string().nullable().describe("Null until the file format is detected."),
		}),
	),
	sensors: z
		.array(
			z.object({
				sensor_id: z.string(),
				sensor_name: z.string(),
				attributes: z.array(z.string()),
				from: z.iso.datetime().describe("Time of the sensor's first sample in these files."),
				to: z.iso.datetime(),
			}),
		)
		.describe("Result of the import, once it is done."),
	samples: z.int(),
	replaced: z.int().describe("Number of stored samples that the import has given other values."),
	progress: z.number().min(0).max(1).describe("Fraction of the files read so far."),
	problems: z
		.array(
			z.object({
				reason: z.string(),
				message: z.string(),
				phrase: z
					.object({ pattern: z.string(), values: z.array(z.string()).readonly() })
					.optional()
					.describe(
						"The note's message in translatable form: {0} in the pattern is a placeholder for the first value.",
					),
				details: z
					.record(z.string(), z.unknown())
					.optional()
					.describe("Details of the error that caused the import to fail."),
			}),
		)
		.describe("Assumptions made, data that could not be read, or the reason for the failure."),
	recipe: z
		.record(z.string(), z.unknown())
		.nullable()
		.describe("The recipe and options that the caller specified, as one recipe. Null if there were none."),
	created_at: z.iso.datetime(),
});

/** Response that lists imports. */
export const importListResponseSchema = z.object({ imports: z.array(importSchema) });

/** Response that contains one import. */
export const importResponseSchema = z.object({ import: importSchema });
