import { z } from "zod";

/** The person who wears a sensor during a session or recording. */
export const wearerSchema = z.object({
	sensor_id: z.string(),
	user_id: z.string().nullable().describe("A user or guest id. Null if the wearer is only a name."),
	name: z.string().optional().describe("Present if the wearer is only a name."),
});

export type Wearer = z.infer<typeof wearerSchema>;
