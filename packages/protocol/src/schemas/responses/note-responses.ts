import { z } from "zod";
import { annotationSchema } from "./room-responses.ts";
import { sessionPhaseSchema } from "./session-responses.ts";

/** The annotations and phases on a sensor's time axis, each in time order. */
export const sensorNoteListSchema = z.object({
	annotations: z.array(
		annotationSchema.extend({ room_id: z.string(), may_edit: z.boolean(), may_delete: z.boolean() }),
	),
	phases: z.array(sessionPhaseSchema.pick({ name: true, from: true, to: true })),
	may_add: z.boolean().describe("Whether the caller may annotate the sensor in the lobby."),
	may_remove: z.boolean().describe("Whether the caller may remove any annotation from the sensor's notes."),
	shared_in: z
		.array(z.string())
		.describe("Names of the rooms to which the caller's new shared note is limited, if any."),
	reaches_only_owner: z.boolean().describe("Whether the caller's new shared note reaches no room."),
});

/** See {@link sensorNoteListSchema}. */
export type SensorNoteList = z.infer<typeof sensorNoteListSchema>;
