import { LIVE_LINK_PATH } from "@sensocto/protocol";

/** Whether this tab shows a live link. Any site may frame that page, so it never acts as the browser's user. */
export const isLiveLinkPage: boolean = globalThis.location?.pathname === LIVE_LINK_PATH;

/** Takes the place of the server for the page's REST requests. The link's channel has sent all that they can read. */
export const linkRequests: { respond(path: string): Promise<Response> } = {
	respond: () => Promise.reject(new TypeError("offline")),
};
