import type { Scope, Worker } from "@sensocto/supervision";
import MiniSearch from "minisearch";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { Identity } from "../../policy/identity.ts";
import type { Searchable, SearchResult, SearchText } from "./searchable.ts";

/** Interval for indexing changes, in ms. */
const EVERY_MS = 250;

/** Items indexed per interval, which takes a few milliseconds. */
const BATCH_SIZE = 250;

/** Maximum edit distance of a fuzzy match, as a fraction of the term's length. */
const FUZZY = 0.2;

/** Minimum term length for fuzzy matching. Shorter terms give too many false matches. */
const FUZZY_FROM = 4;

/** An indexed item. Its key includes the kind, because different kinds may use the same ids. */
interface Entry {
	readonly key: string;
	readonly id: string;
	readonly source: Searchable;
}

/** A match whose result is built on demand. */
export interface Hit {
	readonly kind: string;
	/** Returns the result, or undefined if the item no longer exists. */
	show(): SearchResult | undefined;
}

/**
 * Searches items of all kinds by name, id, signals and other text. Every term must match, by prefix or with small
 * typos.
 *
 * Changes are indexed in batches, at up to 1000 items per second.
 */
export class SearchIndex implements Worker {
	readonly #sources: () => readonly Searchable[];
	readonly #changed = new Map<string, Entry>();
	readonly #known = new Map<string, { readonly entry: Entry; readonly text: SearchText }>();
	readonly #index = new MiniSearch<SearchText & { key: string }>({
		idField: "key",
		fields: ["name", "id", "signals", "about"],
		searchOptions: {
			combineWith: "AND",
			// Each term is looked up separately, so a repeated short one would scan the index many times.
			tokenize: (text) => [...new Set<string>(MiniSearch.getDefault("tokenize")(text.toLowerCase()))],
			prefix: true,
			fuzzy: (term) => (term.length < FUZZY_FROM ? false : FUZZY),
			boost: { name: 4, id: 2, signals: 2 },
		},
	});

	/** @param sources Returns all searchable sources. */
	constructor(sources: () => readonly Searchable[]) {
		this.#sources = sources;
	}

	start(scope: Scope): void {
		const hasChanges = (): boolean => this.#changed.size > 0;
		const wake = everyWhile(scope, EVERY_MS, hasChanges, () => this.indexChanges(BATCH_SIZE));
		for (const source of this.#sources()) {
			const changed = (id: string): void => {
				const key = `${source.kind} ${id}`;
				this.#changed.set(key, { key, id, source });
				wake();
			};
			for (const id of source.all()) changed(id);
			scope.defer(source.onChange(changed));
		}
	}

	/** Indexes up to `limit` changed items. */
	indexChanges(limit = Number.POSITIVE_INFINITY): void {
		let left = limit;
		for (const [key, entry] of this.#changed) {
			if (left-- <= 0) return;
			this.#changed.delete(key);
			this.#update(entry);
		}
	}

	/** Yields the matches that the caller may see, best first. */
	*find(text: string, who: Identity): Generator<Hit> {
		const candidates = new Map(
			this.#sources().map((source) => [source, source.candidatesFor?.(who) ?? null]),
		);
		// A boost of 0 skips an item before it is scored, and leaves the other scores as they are.
		const boostDocument = (key: string): number => {
			const { id, source } = this.#known.get(key)!.entry;
			return candidates.get(source)?.has(id) === false ? 0 : 1;
		};
		for (const { id: key, match } of this.#index.search(text, { boostDocument })) {
			const { id, source } = this.#known.get(key)!.entry;
			if (source.isVisibleTo(who, id)) yield { kind: source.kind, show: () => source.show(id, match) };
		}
	}

	#update(entry: Entry): void {
		const { id, key, source } = entry;
		const before = this.#known.get(key)?.text;
		const now = source.text(id);
		if (before !== undefined && now !== undefined && isSame(before, now)) return;
		if (before !== undefined) this.#index.remove({ ...before, key });
		this.#known.delete(key);
		if (now === undefined) return;
		this.#index.add({ ...now, key });
		this.#known.set(key, { entry, text: now });
	}
}

const isSame = (a: SearchText, b: SearchText): boolean =>
	a.name === b.name && a.id === b.id && a.signals === b.signals && a.about === b.about;
