import type { Identity } from "../../policy/identity.ts";

/** The searchable text of an item, in fields of different weight. */
export interface SearchText {
	readonly name: string;
	/** A user-visible id. */
	readonly id?: string;
	/** Names of the item's signals. */
	readonly signals?: string;
	/** Any other text. */
	readonly about?: string;
}

/** A search result. */
export interface SearchResult {
	readonly kind: string;
	readonly id: string;
	readonly title: string;
	/** URL path of the item's page. */
	readonly path: string;
}

/** Fields of {@link SearchText} in which each word was found. */
export type Matches = Readonly<Record<string, readonly string[]>>;

/** A source of searchable items of one kind, declared by its feature. */
export interface Searchable<Result extends SearchResult = SearchResult> {
	readonly kind: Result["kind"];
	/** Returns the ids of all items. */
	all(): Iterable<string>;
	/** Subscribes to the ids of changed, added and removed items. Returns a function that unsubscribes. */
	onChange(listener: (id: string) => void): () => void;
	/** Returns an item's text, or undefined if it no longer exists or is not searchable. */
	text(id: string): SearchText | undefined;
	/** Returns ids that include all that a caller may see, so that a search can skip the others. Null stands for all ids. */
	candidatesFor?(who: Identity): ReadonlySet<string> | null;
	isVisibleTo(who: Identity, id: string): boolean;
	show(id: string, matches: Matches): Result | undefined;
}
