import { SERIES_COLORS } from "@sensocto/protocol";
import { seriesLook } from "./series-color.ts";

/**
 * Colour tokens for people or sensors that are shown together: each its own, as long as there are colours enough.
 *
 * Whoever comes first keeps the usual colour; who comes later and would have the same gets the next free one.
 *
 * @param chosen colour `#rrggbb` that somebody gave to one of them, which it keeps in any case.
 * @param reserved tokens that others in the same view have.
 */
export function groupColors(
	ids: readonly string[],
	chosen: (id: string) => string | null | undefined = () => undefined,
	reserved: readonly string[] = [],
): ReadonlyMap<string, string> {
	const tokens = new Map<string, string>();
	for (const id of ids) {
		const color = chosen(id);
		if (color) tokens.set(id, seriesLook(id, color).token);
	}
	const taken = new Set([...reserved, ...tokens.values()]);
	for (const id of ids) {
		if (tokens.has(id)) continue;
		const usual = seriesLook(id).token;
		const first = Number(usual.slice(3)) - 1;
		const free = SERIES_COLORS.map((_, k) => `--s${((first + k) % SERIES_COLORS.length) + 1}`).find(
			(token) => !taken.has(token),
		);
		tokens.set(id, free ?? usual);
		taken.add(free ?? usual);
	}
	return tokens;
}
