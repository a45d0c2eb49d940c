import { z } from "zod";

const userId = z.string().min(1).max(100).describe("The id of a user or guest.");
const name = z.string().trim().min(1).max(100).describe("The name of a person without an account.");

/** The person who wears a sensor during a session or recording. */
export const wearerSchema = z.object({
	sensor_id: z.string(),
	user_id: z.string().nullable().describe("A user or guest id. Null if the wearer is only a name."),
	name: z.string().optional().describe("Present if the wearer is only a name."),
});

export type Wearer = z.infer<typeof wearerSchema>;

/** Request to assign a sensor to a member or to a name. */
export const assignmentSchema = z
	.object({
		user_id: userId.optional(),
		name: name.optional(),
		room_id: z
			.uuid()
			.optional()
			.describe(
				"For a recording: the room of which the wearer is a member, and whose hosts keep their access. Default: `follow_room`. A session uses its own room.",
			),
	})
	.refine(({ name, user_id }) => (name === undefined) !== (user_id === undefined), {
		message: "expected either user_id or name",
	});

export type Assignment = z.infer<typeof assignmentSchema>;

/** The assignments with which a session or recording starts. */
export const assignmentsSchema = z
	.array(assignmentSchema.safeExtend({ sensor_id: z.string().min(1) }))
	.max(100)
	.optional()
	.describe("Assigns sensors of the caller to the people who wear them.");

export type Assignments = NonNullable<z.infer<typeof assignmentsSchema>>;

/** The readers that a wearer allows. */
export const wornAudienceSchema = z
	.enum(["none", "hosts", "members"])
	.describe(
		"`hosts`: the sensor's owner and the room's hosts. `members`: also the room's members. `none`: only the wearer.",
	);

export type WornAudience = z.infer<typeof wornAudienceSchema>;

/** A period in which the caller has worn another person's sensor. */
export const wornPeriodSchema = z.object({
	recording_id: z.string().describe("The id of the session or recording, which may have been deleted."),
	sensor_id: z.string(),
	sensor_name: z.string(),
	room_id: z.string().nullable(),
	from: z.iso.datetime(),
	until: z.iso.datetime().nullable().describe("Null while the session or recording runs."),
	audience: wornAudienceSchema,
});

export type WornPeriod = z.infer<typeof wornPeriodSchema>;
