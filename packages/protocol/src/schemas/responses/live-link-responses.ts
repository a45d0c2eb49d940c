import { z } from "zod";
import { timeSchema } from "./response.ts";

const signal = z.object({
	sensor_id: z.string(),
	attribute_id: z.string(),
});

/** What a live link shows of one lane of its view. */
export const linkLaneSchema = z.object({
	state: z
		.enum(["shown", "suspended", "unconfirmed", "left_out"])
		.describe(
			"`suspended` while a sensor's sharing is stopped. `unconfirmed` after a formula has changed, or if a sensor is newer than the link. `left_out` for a replay, and for a signal that the creator does not own.",
		),
	title: z.string().nullable(),
	signals: z.array(signal).describe("The lane's own signal and its overlays."),
	inputs: z.array(signal).describe("The signals that are read: those of the lane, or a formula's inputs."),
	computed: z.boolean().describe("Whether the link gives only the results of a filter or a formula."),
	look_back_ms: z.number().describe("Time before the window whose samples affect these results."),
});

/** See {@link linkLaneSchema}. */
export type LinkLane = z.infer<typeof linkLaneSchema>;

/** A live link, without its key. */
export const liveLinkSchema = z.object({
	id: z.uuid(),
	view_id: z.uuid(),
	view_name: z.string(),
	lanes: z.array(linkLaneSchema),
	created_at: timeSchema,
	expires_at: timeSchema.nullable().describe("Null if it never expires."),
	last_opened_at: timeSchema.nullable(),
});
