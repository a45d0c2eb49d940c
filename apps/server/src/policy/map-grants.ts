import type { Grant, LinkSharing, Sharing, Wearing } from "./grants.ts";

/** Returns a sensor's sharing with each of its grants changed. */
export function mapGrants(sharing: Sharing, change: (grant: Grant) => Grant): Sharing {
	return { ...sharing, grants: sharing.grants.map(change) };
}

/** Returns a wearer's assignment with each of its grants changed. */
export function mapWornGrants(wearing: Wearing, change: (grant: Grant) => Grant): Wearing {
	const { period, reserved } = wearing;
	return { ...wearing, period: change(period), ...(reserved && { reserved: change(reserved) }) };
}

/** Applies a change to the state of each link. */
export function mapLinks(
	links: LinkSharing | undefined,
	change: (sharing: Sharing, linkId: string) => Sharing,
): LinkSharing | undefined {
	return links && Object.fromEntries(Object.entries(links).map(([id, each]) => [id, change(each, id)]));
}
