import { z } from "zod";
import { assignmentsSchema, wearerSchema } from "./wearer-responses.ts";

/** Maximum number of sensors in a recording. Equals the limit for a room. */
const MAX_SENSORS = 1_000;

/** A named time range of a set of sensors. */
export const recordingSchema = z.object({
	id: z.string(),
	name: z.string().trim().min(1).max(200),
	sensors: z.array(z.string().min(1)).describe("Ids of the sensors."),
	from: z.iso.datetime(),
	to: z.iso.datetime().nullable().describe("Null while it is still being recorded."),
	room_id: z.string().optional().describe("Present if the recording is a session of this room."),
	wearers: z.array(wearerSchema).optional().describe("The assigned sensors. Absent if there are none."),
});

export type Recording = z.infer<typeof recordingSchema>;

/** Request to start a recording, or to create one for a past time range. */
export const newRecordingSchema = recordingSchema
	.omit({ id: true, room_id: true })
	.extend({
		wearers: assignmentsSchema,
		sensors: recordingSchema.shape.sensors.max(MAX_SENSORS).default([]),
		follow_room: z
			.uuid()
			.optional()
			.describe(
				"Id of a room. The recording also gets each sensor that is online in it while the recording runs.",
			),
	})
	.partial({ from: true, to: true })
	.refine(({ follow_room, sensors }) => sensors.length > 0 || follow_room !== undefined, {
		path: ["sensors"],
		message: "expected at least one sensor, or follow_room",
	})
	.refine(({ follow_room, to }) => !to || follow_room === undefined, {
		path: ["follow_room"],
		message: "expected a recording without an end",
	})
	.refine(({ from, to }) => !to || (from !== undefined && Date.parse(from) < Date.parse(to)), {
		message: "expected a start before the end",
	});

/** Request to rename or stop a recording. */
export const recordingChangeSchema = z
	.object({ name: recordingSchema.shape.name, ended: z.literal(true).describe("Stops the recording now.") })
	.partial();

/** A file with one person's part of a recording, which everyone who sees the room can download. */
export const attachedRecordingSchema = z.object({
	id: z.uuid(),
	name: recordingSchema.shape.name,
	author_name: z.string().max(200).describe("Name of the person who attached it."),
	from: z.iso.datetime(),
	to: z.iso.datetime(),
	size: z.int().min(0).describe("Bytes."),
	hash: z
		.string()
		.regex(/^[\da-f]{64}$/)
		.describe("BLAKE3 hash of the file, which `sensocto peer --fetch` accepts."),
	is_remote: z.boolean().describe("Whether it was attached on another server."),
	may_remove: z.boolean(),
});

export type AttachedRecording = z.infer<typeof attachedRecordingSchema>;
