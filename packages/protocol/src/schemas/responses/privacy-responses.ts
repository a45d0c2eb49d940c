import { z } from "zod";
import { timeSchema } from "./response.ts";
import { type RoomPrivacy, sensorSharingSchema } from "./room-responses.ts";
import { wornPeriodSchema } from "./wearer-responses.ts";

const ownSensor = z.object({ sensor_id: z.string(), sensor_name: z.string() });

const usage = z.object({ used: z.number(), limit: z.number().nullable().describe("Null for admins.") });

/** A person's sensors, who can see them and who has read their history. */
export const myDataSchema = z.object({
	sensors: z.array(
		ownSensor.extend({
			visibility: z.enum(["private", "room", "public"]),
			recorded: z.boolean().describe("Whether another person is recording it now."),
			rooms: z.array(sensorSharingSchema),
		}),
	),
	worn: z
		.array(wornPeriodSchema)
		.describe("The periods in which I have worn a sensor of another person, newest first."),
	reads: z
		.array(
			z.object({
				at: timeSchema,
				reader: z.string(),
				action: z.enum(["read history", "export", "replay"]),
				sensor_id: z.string(),
				as_admin: z
					.literal(true)
					.optional()
					.describe("Set if a server admin also had access to the times in which sharing was stopped."),
				ticket: z
					.enum(["room", "file"])
					.optional()
					.describe(
						"Set if the holder of a room's ticket or of a file ticket downloaded an attached recording. For a file ticket, `reader` is its issuer.",
					),
			}),
		)
		.describe(
			"The latest 200 accesses by others, newest first. History reads are listed once per reader and hour.",
		),
	changes: z
		.array(
			z.object({
				at: timeSchema,
				actor: z.string(),
				action: z.string().describe("As in the audit log, such as `rescale samples`."),
				sensor_id: z.string(),
			}),
		)
		.describe(
			"The latest 200 changes by others to the sensors, their samples or their sharing, newest first.",
		),
	usage: z.object({ sensors: usage, signals: usage, bytes: usage }),
});

/** Payload of the `privacy` event, which a viewer gets about its own sensors whenever one of these lists changes. */
export interface PrivacyNotices {
	/** Sensors that another person is recording. */
	recorded: z.infer<typeof ownSensor>[];
	/** Sensors that need their owner's consent before the room's sharing settings fully apply. */
	consent_needed: (z.infer<typeof ownSensor> &
		RoomPrivacy & { room_id: string; room_name: string; is_public: boolean })[];
	/** Sensors whose sharing with a room is paused. Absent if there are none. */
	paused?: (z.infer<typeof ownSensor> & { room_id: string })[];
}
