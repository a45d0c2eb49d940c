import { doneSchema, roomDashboardSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

interface RoomViewRoutesContext {
	readonly rooms: Pick<RoomStore, "get">;
	readonly views: Pick<ViewsPart, "find" | "inRooms">;
}

const tags = ["views"];
const params = z.object({ id: z.uuid().describe("The room's id.") });
const done = { 200: doneSchema };

/** Registers the routes for the saved view that a room shows. */
export function roomViewRoutes(
	app: TypedApp,
	{ rooms, views: { find, inRooms } }: RoomViewRoutesContext,
): void {
	app.get(
		"/api/rooms/:id/view",
		{
			config: { permission: "room:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get the view that a room shows, with the signals that I may see",
				tags,
				params,
				response: { 200: z.object({ view: roomDashboardSchema.nullable() }) },
			},
		},
		async ({ identity, params: { id } }) => ({ view: await inRooms.read(identity, rooms.get(id)) }),
	);

	app.put(
		"/api/rooms/:id/view",
		{
			config: { permission: "room:change", audit: "show a view" },
			schema: {
				summary: "Show one of my saved views in a room",
				tags,
				params,
				body: z.object({ view_id: z.uuid() }),
				response: done,
			},
		},
		async ({ body, identity, params: { id } }) => {
			const view = await find(identity, "change", body.view_id);
			await inRooms.show(rooms.get(id), view.id);
			return { ok: true };
		},
	);

	app.delete(
		"/api/rooms/:id/view",
		{
			config: { permission: "room:change", audit: "stop showing a view" },
			schema: { summary: "Stop showing a view in a room", tags, params, response: done },
		},
		async ({ params: { id } }) => {
			await inRooms.hide(rooms.get(id));
			return { ok: true };
		},
	);
}
