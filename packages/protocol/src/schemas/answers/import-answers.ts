import { z } from "zod";

/** An import of files, in REST answers. */
export const importSchema = z.object({
	id: z.uuid(),
	state: z
		.enum(["waiting", "running", "done", "failed", "cancelled"])
		.describe("Until it is done nothing of it is stored."),
	files: z.array(
		z.object({
			name: z.string(),
			format: z.string().nullable().describe("Null until the file was recognised."),
		}),
	),
	sensors: z
		.array(
			z.object({
				sensor_id: z.string(),
				sensor_name: z.string(),
				attributes: z.array(z.string()),
				from: z.iso.datetime().describe("Time of its first sample in these files."),
				to: z.iso.datetime(),
			}),
		)
		.describe("What came of the files, once the import is done."),
	samples: z.int(),
	progress: z.number().min(0).max(1).describe("Share of the files that was read."),
	problems: z
		.array(
			z.object({
				reason: z.string(),
				message: z.string(),
				phrase: z
					.object({ pattern: z.string(), values: z.array(z.string()).readonly() })
					.optional()
					.describe("The message of a note for translation: {0} in the pattern stands for the first value."),
				details: z
					.record(z.string(), z.unknown())
					.optional()
					.describe("Details of the error by which the import failed."),
			}),
		)
		.describe("What was assumed, could not be read, or why it failed."),
	created_at: z.iso.datetime(),
});

/** The answer about one import. */
export const importAnswerSchema = z.object({ import: importSchema });
