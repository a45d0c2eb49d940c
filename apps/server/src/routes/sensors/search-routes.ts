import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { SearchIndex } from "../../domain/search/search-index.ts";
import type { SearchResult } from "../../domain/search/searchable.ts";
import type { FoundSensor } from "../../domain/sensors/listing/searchable-sensors.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const query = z.object({
	q: z.string().trim().min(1).max(100).describe("Search terms or prefixes. All must match."),
	limit: z.coerce.number().int().min(1).max(50).default(10),
});

const found = z.looseObject({
	kind: z.string().describe("`sensor`, `room` or `person`."),
	id: z.string(),
	title: z.string(),
	path: z.string().describe("URL path of the result's page."),
});

const foundSensor = z.object({
	sensor_id: z.string(),
	sensor_name: z.string(),
	sensor_type: z.string(),
	status: z.string(),
	signal: z
		.object({ attribute_id: z.string(), label: z.string() })
		.nullable()
		.describe("The matching signal, if the search terms match one."),
});

/** Registers the search route. Results are limited to what the caller may see. */
export async function searchRoutes(app: TypedApp, index: Ref<SearchIndex>): Promise<void> {
	app.get(
		"/api/search",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Search sensors, signals, rooms and people",
				tags: ["sensors"],
				querystring: query,
				response: {
					200: z.object({
						results: z.array(found).describe("Sorted by relevance."),
						sensors: z.array(foundSensor).describe("The sensors among all matches."),
					}),
				},
			},
		},
		async ({ identity, query: { limit, q } }) => {
			const results: SearchResult[] = [];
			const sensors: z.infer<typeof foundSensor>[] = [];
			for (const { kind, show } of index.get().find(q, identity)) {
				if (sensors.length === limit) break;
				if (kind !== "sensor" && results.length === limit) continue;
				const result = show();
				if (result === undefined) continue;
				if (results.length < limit) results.push(result);
				if (kind === "sensor") sensors.push(asSensor(result as FoundSensor));
			}
			return { results: results.map((result) => ({ ...result })), sensors };
		},
	);
}

const asSensor = ({ id, sensor_type, signal, status, title }: FoundSensor) => ({
	sensor_id: id,
	sensor_name: title,
	sensor_type,
	status,
	signal,
});
