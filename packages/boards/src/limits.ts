/** Limits on what a board can make the reader keep. */
export const BOARD_LIMITS = {
	/** Longest line, in UTF-16 units. */
	lineLength: 4_096,
	/** Signals of one sensor. The rest of a sensor's attributes remain for derived signals. */
	signals: 200,
	/** Labels that have not recurred yet. The oldest one is forgotten first. */
	labels: 1_000,
} as const;

/** The usual baud rates, most common first. */
export const BAUD_RATES: readonly number[] = [
	115_200, 9_600, 57_600, 38_400, 19_200, 230_400, 74_880, 250_000, 460_800, 500_000, 921_600, 1_000_000,
	2_000_000, 4_800,
];
