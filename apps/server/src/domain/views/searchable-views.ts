import { actorOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Searchable } from "../search/searchable.ts";
import type { ViewStore } from "./view-store.ts";

/** Finds a user's saved views by their names. */
export function searchableViews(store: ViewStore): Searchable {
	return {
		kind: "view",
		all: () => store.ids(),
		onChange: (listener) => store.listeners.add(({ id }) => listener(id)),
		text: (id) => store.head(id) && { name: store.head(id)!.name },
		candidatesFor: (who) => store.idsOf(actorOf(who)?.id ?? ""),
		isVisibleTo: (who, id) => {
			const view = store.head(id);
			return view !== undefined && may(who, "see", view);
		},
		show: (id) => store.head(id) && { kind: "view", id, title: store.head(id)!.name, path: `/views/${id}` },
	};
}
