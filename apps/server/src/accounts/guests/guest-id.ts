import { randomBytes } from "node:crypto";
import { GUEST_ID_PREFIX, SERIES_COLORS, seriesColor } from "@sensocto/protocol";

/**
 * Returns a random id for a new guest, whose colour is one of the least used among the people that the guest joins.
 *
 * A person's colour follows from their id, so that it is the same everywhere without being stored. The choice of the id
 * is therefore the only way to avoid another person's colour. It takes at most ten attempts on average.
 */
export function newGuestId(companionIds: readonly string[]): string {
	const byColor = Map.groupBy(companionIds, seriesColor);
	const usesOf = (color: string): number => byColor.get(color)?.length ?? 0;
	const minUses = Math.min(...SERIES_COLORS.map(usesOf));
	for (;;) {
		const id = `${GUEST_ID_PREFIX}${randomBytes(16).toString("base64url")}`;
		if (usesOf(seriesColor(id)) === minUses) return id;
	}
}
