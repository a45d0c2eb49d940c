import { z } from "zod";

/** The field with which a response states its filter. */
export const appliedFilter = z
	.object({
		expression: z.string(),
		rate_hz: z.number().nullable().describe("Null unless the signal is evenly sampled at 1 Hz or more."),
		max_gap_s: z.number().describe("Time for which a sample holds. A filter restarts after a longer gap."),
		angle_unit: z.string().optional().describe("Set if the signal is an angle, whose `mean` is circular."),
	})
	.optional()
	.describe("The requested filter, and the sampling that it assumes. Neither depends on the range.");
