import type { ResponseBody, serverUrlsSchema } from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** Addresses at which other devices can reach this server. */
export type ShareAddresses = ResponseBody<typeof serverUrlsSchema>;

/** Path of the page where guests join without a room code. */
export const WELCOME_PATH = "/R";

/** Fetches the addresses at which other devices can reach this server. */
export const fetchShareAddresses = (): Promise<ShareAddresses> => rest.request<ShareAddresses>("/api/share");

/**
 * Returns a link that other devices can open. On the server machine, the tab's origin (such as localhost) does not work
 * on other devices.
 *
 * @param address the server's address for phones, if it has one
 */
export const linkForOthers = (address: string | null | undefined, path: string): string =>
	new URL(path, address ?? location.origin).href;

/** Whether a link works only on this machine. */
export const isLoopback = (link: string): boolean =>
	/^(localhost|127\.|\[::1\])/.test(new URL(link).hostname);
