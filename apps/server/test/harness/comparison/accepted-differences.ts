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
		reason: "A new sensor gets the corrected reading rules. An existing one keeps those of 1.3.",
		lines: ['new: *recipe*.rules: "1.3" → "1.4"'],
	},
	{
		kind: "corrected result",
		reason: "A line that is written again replaces the earlier one, as in InfluxDB.",
		lines: [],
		occasionalLines: [
			'new: line protocol, rewritten: samples of rewritten [total].samples *"0 now" → "2 now"',
		],
	},
	{
		kind: "corrected result",
		reason: "The remedy also covers a table whose times were not found.",
		lines: ["mistake: import of untimed.csv .details.remedy: *If the table has times*"],
	},
];
