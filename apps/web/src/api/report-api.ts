import type { Comparison, Report } from "@sensocto/protocol/schemas";
import { withTaggedNames } from "../text/tagged-names.ts";
import { withDemoNames } from "./demo-names.ts";
import { saveDownload } from "./export-api.ts";
import { rest } from "./rest-client.ts";

function at(id: string, part: string, options: Record<string, string | null>): string {
	const query = new URLSearchParams(
		Object.entries(options).filter((each): each is [string, string] => !!each[1]),
	);
	return `/api/reports/${encodeURIComponent(id)}${part}?${query}`;
}

/** REST calls for reports. With a `person`, they return only that person's part. */
export const reportApi = {
	read: async (
		id: string,
		person: string | null,
		only: "people" | "synchrony",
		detrend: string | null = null,
	): Promise<Report> => {
		const { report } = await rest.request<{ report: Report }>(at(id, "", { person, only, detrend }));
		return withDemoNames({ ...report, people: withTaggedNames(report.people) }, report.room_id);
	},
	compare: async (
		id: string,
		roomId: string | null,
		person: string,
		detrend: string | null,
	): Promise<Comparison> => {
		const { comparison } = await rest.request<{ comparison: Comparison }>(
			at(id, "/comparison", { person, detrend }),
		);
		return { ...comparison, sessions: comparison.sessions.map((each) => withDemoNames(each, roomId)) };
	},
	saveCsv: (id: string, person: string | null, detrend: string | null) =>
		saveDownload(at(id, "/csv", { person, detrend })),
};
