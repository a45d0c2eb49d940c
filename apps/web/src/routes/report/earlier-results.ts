import type { Report } from "@sensocto/protocol/schemas";
import { practiceApi } from "../../features/practice/practice-api.ts";
import type { ProgressEntry } from "../../features/practice/progress-measures.ts";

/** A person in a report. */
export type ReportPerson = Report["people"][number];

/** Whether a person is a sensor without a known wearer. Someone else may have worn it in an earlier session. */
export const isLentSensor = ({ id, is_simulated }: ReportPerson): boolean =>
	id.startsWith("sensor:") && !is_simulated;

/** Returns a person's results in the paced sessions before a report's, oldest first. */
export async function earlierResults(
	report: Report,
	person: string,
	limit: number,
): Promise<ProgressEntry[]> {
	return (await practiceApi.progress({ person, before: report.from, limit })).sessions.toReversed();
}
