import { z } from "zod";
import { viewLaneSchema, viewSchema } from "../view-schemas.ts";
import { type ResponseBody, timeSchema } from "./response.ts";

/** A view to save. */
export const newViewSchema = viewSchema.safeExtend({
	wall: z.boolean().optional().describe("Whether Home and the search open the view as a wall display."),
});

const lanes = z.array(viewLaneSchema).describe("Without the signals of sensors that were deleted for good.");

/** A saved view, as its owner gets it. */
export const savedViewSchema = z.object({
	id: z.uuid(),
	...newViewSchema.shape,
	lanes,
	created_at: timeSchema,
	updated_at: timeSchema,
});

/** The view that a room shows, as one member gets it. */
export const roomDashboardSchema = z.object({
	id: z.uuid(),
	...viewSchema.shape,
	name: z.string().nullable().describe("Null if signals are left out, because it can name their sensors."),
	lanes: lanes.describe("Only the signals that the caller may see."),
});

/** A view to save. */
export type NewView = z.infer<typeof newViewSchema>;

/** A saved view, as a client receives it. */
export type SavedView = z.input<typeof savedViewSchema>;

/** The view that a room shows. */
export type RoomDashboard = ResponseBody<typeof roomDashboardSchema>;
