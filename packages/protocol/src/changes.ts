import { isEntityId } from "./ids.ts";
import { isRecord } from "./json.ts";

/** The kinds of things whose changes a viewer can follow. */
export const FOLLOWED_KINDS = ["sensors", "rooms", "people", "views"] as const;

/** One of {@link FOLLOWED_KINDS}. */
export type FollowedKind = (typeof FOLLOWED_KINDS)[number];

/** Maximum number of IDs of each kind in a `follow` request. */
export const MAX_FOLLOWED = 1_000;

/** Payload pushed as `changed`: the IDs whose data the viewer should load again. */
export type Changed = Partial<Record<FollowedKind, string[]>>;

/** Payload of `follow`: replaces the IDs that a viewer follows. */
export interface Follow extends Changed {
	/** After a reconnect, the server time in ms from which the viewer may have missed edits of samples. */
	since?: number;
}

/** Parses a `follow` request. */
export function readFollow(payload: unknown): Follow | { reason: "invalid_payload" } {
	if (!isRecord(payload)) return { reason: "invalid_payload" };
	const { since } = payload;
	if (since !== undefined && typeof since !== "number") return { reason: "invalid_payload" };
	const follow: Follow = since === undefined ? {} : { since };
	for (const kind of FOLLOWED_KINDS) {
		const ids = payload[kind] ?? [];
		if (!Array.isArray(ids) || ids.length > MAX_FOLLOWED || !ids.every(isEntityId))
			return { reason: "invalid_payload" };
		follow[kind] = ids;
	}
	return follow;
}
