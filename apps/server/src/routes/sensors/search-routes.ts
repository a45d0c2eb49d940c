import type { Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { SearchIndex } from "../../domain/search/search-index.ts";
import type { SearchResult } from "../../domain/search/searchable.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

const query = z.object({
	q: z.string().trim().min(1).max(100).describe("Search terms or prefixes. All must match."),
	limit: z.coerce.number().int().min(1).max(50).default(10),
});

const found = z.looseObject({
	kind: z.string().describe("`sensor`, `room`, `person` or `view`."),
	id: z.string(),
	title: z.string(),
	path: z.string().describe("URL path of the result's page."),
});

/** Registers the search route. Results are limited to what the caller may see. */
export async function searchRoutes(app: TypedApp, index: Ref<SearchIndex>): Promise<void> {
	app.get(
		"/api/search",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Search sensors, signals, rooms, people and saved views",
				tags: ["sensors"],
				querystring: query,
				response: {
					200: z.object({
						results: z.array(found).describe("Sorted by relevance."),
					}),
				},
			},
		},
		async ({ identity, query: { limit, q } }) => {
			const results: SearchResult[] = [];
			for (const { show } of index.get().find(q, identity)) {
				const result = show();
				if (result !== undefined && results.push(result) === limit) break;
			}
			return { results: results.map((result) => ({ ...result })) };
		},
	);
}
