import { SERIES_COLORS } from "@sensocto/protocol";
import { seriesStyle } from "../charts/series-color.ts";

/**
 * Returns colour tokens for people or sensors shown together. The tokens are distinct until the palette runs out.
 *
 * If two ids have the same default colour, the earlier one keeps it and the later one gets the next free colour.
 *
 * @param chosen returns the custom colour (`#rrggbb`) of an id, which always takes precedence.
 * @param reserved tokens already used in the same view.
 */
export function groupColors(
	ids: readonly string[],
	chosen: (id: string) => string | null | undefined = () => undefined,
	reserved: readonly string[] = [],
): ReadonlyMap<string, string> {
	const tokens = new Map<string, string>();
	for (const id of ids) {
		const color = chosen(id);
		if (color) tokens.set(id, seriesStyle(id, color).token);
	}
	const taken = new Set([...reserved, ...tokens.values()]);
	for (const id of ids) {
		if (tokens.has(id)) continue;
		// Use the whole palette again, so that neighbours in a large group still differ.
		if (SERIES_COLORS.every((_, k) => taken.has(`--s${k + 1}`))) taken.clear();
		const preferred = seriesStyle(id).token;
		const first = Number(preferred.slice(3)) - 1;
		const free = SERIES_COLORS.map((_, k) => `--s${((first + k) % SERIES_COLORS.length) + 1}`).find(
			(token) => !taken.has(token),
		);
		tokens.set(id, free ?? preferred);
		taken.add(free ?? preferred);
	}
	return tokens;
}
