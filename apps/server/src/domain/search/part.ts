import { Ref } from "@sensocto/supervision";
import { type Base, worker } from "../../part.ts";
import { SearchIndex } from "./search-index.ts";

/** Full-text search over everything that parts declare as searchable. */
export function searchPart({ parts }: Base) {
	const index = new Ref<SearchIndex>("the search index");
	return parts.make(
		{
			workers: [worker("SearchIndex", () => new SearchIndex(() => parts.searchables), index)],
		},
		{ index },
	);
}
