import type { NewView, RoomDashboard, SavedView } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

export type { NewView, RoomDashboard, SavedView };

type Response = { view: SavedView };

const at = (id: string): string => `/api/views/${encodeURIComponent(id)}`;
const inRoom = (roomId: string): string => `/api/rooms/${encodeURIComponent(roomId)}/view`;

/** Returns the URL with which a saved view opens. */
export const viewHref = ({ id, wall }: Pick<SavedView, "id" | "wall">): string =>
	`/views/${id}${wall ? "?wall=1" : ""}`;

/** REST calls for the user's saved views, and for the one that a room shows. */
export const viewApi = {
	list: async () => (await rest.request<{ views: SavedView[] }>("/api/views")).views,
	show: async (id: string) => (await rest.request<Response>(at(id))).view,
	create: async (body: NewView) =>
		(await rest.request<Response>("/api/views", { method: "POST", body })).view,
	/** @param showMore Confirms that the view's live links show more afterwards. */
	replace: async (id: string, body: NewView, showMore = false) =>
		(await rest.request<Response>(at(id) + (showMore ? "?show_more=true" : ""), { method: "PUT", body }))
			.view,
	remove: (id: string) => rest.request(at(id), { method: "DELETE" }),
	ofRoom: async (roomId: string) => (await rest.request<{ view: RoomDashboard | null }>(inRoom(roomId))).view,
	showInRoom: (roomId: string, view_id: string) =>
		rest.request(inRoom(roomId), { method: "PUT", body: { view_id } }),
	hideInRoom: (roomId: string) => rest.request(inRoom(roomId), { method: "DELETE" }),
};
