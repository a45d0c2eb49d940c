/** A difference from the previous release that breaks no promise. */
interface AcceptedDifference {
	readonly kind: "corrected result" | "closed hole" | "new route" | "not in the manual";
	readonly reason: string;
	/** Patterns for the lines of the comparison. Each must occur. */
	readonly lines: readonly string[];
	/** Patterns for lines that depend on the timing of the previous release. */
	readonly occasionalLines?: readonly string[];
}

/** Every way in which this version responds differently to the script, other than with a new field. */
export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
	{
		kind: "not in the manual",
		reason: "The search has one list, and a deletion is undone like any other edit.",
		lines: [
			"account, *: GET /api/search?* .body.sensors: * → nothing",
			"OpenAPI: routes .GET /api/search.responses.*.sensors: * → nothing",
			"OpenAPI: routes .POST /api/sensors/{id}/removals/{removal}/undo: * → nothing",
		],
	},
];
