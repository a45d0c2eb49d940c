/** A difference from the previous release that breaks no promise. */
interface AcceptedDifference {
	readonly kind: "corrected result" | "closed hole" | "new route";
	readonly reason: string;
	/** Patterns for the lines of the comparison. Each must occur. */
	readonly lines: readonly string[];
	/** Patterns for lines that depend on the timing of the previous release. */
	readonly occasionalLines?: readonly string[];
}

/** Every way in which this version responds differently to the script, other than with a new field. */
export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason:
			"A new sensor's recipe names the rules of 1.7, under which a stated unit wins. Existing sensors keep theirs.",
		lines: ['new: *.rules: "1.4" → "1.7"'],
	},
	{
		kind: "new route",
		reason: "The error for an unknown export format also lists Parquet.",
		lines: ["mistake: GET /api/export?sensors=clumsy&format=xlsx .body.details[0].message: *"],
	},
];
