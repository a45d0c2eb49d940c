import type { Report } from "@sensocto/protocol/schemas";
import type { TimeRange } from "@sensocto/signals";

/** A phase of a report, with its end and its pauses. */
export type EndedPhase = Report["phases"][number];

/** Converts a range from ISO 8601 to ms. */
export const rangeOf = ({ from, to }: { from: string; to: string }): TimeRange => ({
	from: Date.parse(from),
	to: Date.parse(to),
});
