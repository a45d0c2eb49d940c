import { SERIES_COLORS } from "@sensocto/protocol";

/** Colour token and dash pattern of a line. Both vary, so that lines never differ by colour alone. */
export interface LineStyle {
	readonly token: string;
	readonly dash: readonly number[];
}

const DASHES: readonly (readonly number[])[] = [[], [7, 3], [2, 3], [9, 3, 2, 3], [4, 4], [1, 2], [12, 4]];

const PALETTE: readonly string[] = SERIES_COLORS.map((_, index) => `--s${index + 1}`);

/** Replaces each colour token that is already in use by a free one. When none is left, all are free again. */
export function distinctTokens(preferred: readonly string[]): string[] {
	const taken = new Set<string>();
	return preferred.map((wanted) => {
		if (PALETTE.every((token) => taken.has(token))) taken.clear();
		const token = [wanted, ...PALETTE].find((each) => !taken.has(each)) ?? wanted;
		taken.add(token);
		return token;
	});
}

/** Returns distinct styles for the lines of one plot. The first line is solid. */
export function lineStyles(preferred: readonly string[]): LineStyle[] {
	const tokens = distinctTokens(preferred);
	return tokens.map((token, line) => {
		// Each further line of a colour takes the pattern after that of the previous one.
		const repeats = tokens.slice(0, line).filter((earlier) => earlier === token).length;
		return { token, dash: DASHES[(tokens.indexOf(token) + repeats) % DASHES.length] ?? [] };
	});
}
