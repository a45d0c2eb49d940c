import type { LinkLane, liveLinkSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

export type { LinkLane };

/** A live link, without its key. */
export type LiveLink = ResponseBody<typeof liveLinkSchema>;

const ofView = (viewId: string): string => `/api/views/${encodeURIComponent(viewId)}/links`;
const at = ({ id, view_id }: LiveLink): string => `${ofView(view_id)}/${id}`;

/** REST calls for the user's live links. */
export const liveLinkApi = {
	list: async () => (await rest.request<{ links: LiveLink[] }>("/api/live-links")).links,
	/** Returns a view's links, and what a new one would show. */
	ofView: (viewId: string) => rest.request<{ links: LiveLink[]; lanes: LinkLane[] }>(ofView(viewId)),
	/** @param expires_in_s Null for a link that never expires. */
	create: async (viewId: string, expires_in_s: number | null) => {
		const request = { method: "POST", body: { expires_in_s } } as const;
		return (await rest.request<{ link: LiveLink & { url: string } }>(ofView(viewId), request)).link;
	},
	resume: (link: LiveLink) => rest.request(`${at(link)}/resume`, { method: "POST" }),
	revoke: (link: LiveLink) => rest.request(at(link), { method: "DELETE" }),
};
