import type { Json, Path } from "../values/json.ts";
import type { AutomergeDoc } from "./automerge-doc.ts";
import type { EpochRoot } from "./epoch-root.ts";

/** A path that a change wrote, and the resulting value (undefined for a deletion). */
export interface Edit {
	readonly path: Path;
	readonly value: Json | undefined;
	/** Write time of the enclosing register (a map with `updated_at`), in ms. Undefined if there is none. */
	readonly writtenAt: number | undefined;
}

/** A rebased late change. */
export interface Rebased {
	readonly hash: string;
	readonly parents: readonly string[];
	readonly bytes: Uint8Array;
}

/**
 * Rebases late changes onto the root of the next epoch. A change is late if it belongs to the ended epoch but is not
 * included in that root.
 *
 * Every peer produces the same bytes, so an edit that several peers rebase is applied only once. A rebased change
 * depends only on the original, its ancestors and the root. Its actor is the original's hash, its time is 0, and its
 * parents are the root and the rebased versions of the original's late parents.
 */
export class LateEdits {
	readonly #root: EpochRoot;
	/** Contains only the root. */
	readonly #base: AutomergeDoc;
	/** The rebased changes, by their new hash. */
	readonly #rebased = new Map<string, Rebased>();
	/** Maps an original hash to its hash in the new epoch, or to its parents' hashes if the rebased change was empty. */
	readonly #followers = new Map<string, readonly string[]>();
	/** Heads of the ended epoch up to which all changes are rebased. */
	#done: readonly string[];
	/** A cached document with the last rebased change and its ancestors. The next change usually builds on it. */
	#context: AutomergeDoc;

	/** @param base A document that contains only the root. This object frees it. */
	constructor(root: EpochRoot, base: AutomergeDoc) {
		this.#root = root;
		this.#base = base;
		this.#context = base;
		this.#done = root.base;
	}

	/** Number of changes that have been rebased. */
	get count(): number {
		return this.#followers.size;
	}

	/** Rebases the changes that have not been processed yet, in causal order. */
	rebase(ended: AutomergeDoc): Rebased[] {
		const { seen } = this.#root;
		const done = this.#done.filter((hash) => ended.has(hash));
		const made: Rebased[] = [];
		for (const { actor, deps, hash, seq } of ended.changesSince(done)) {
			if (seq <= (seen[actor] ?? 0) || this.#followers.has(hash)) continue;
			const parents = [...new Set(deps.flatMap((parent) => this.#followers.get(parent) ?? []))].sort();
			const remade = this.#rebaseOne(hash, parents, editsOf(ended, deps, hash));
			this.#followers.set(hash, remade === undefined ? parents : [remade.hash]);
			if (remade !== undefined) made.push(remade);
		}
		this.#done = ended.heads;
		return made;
	}

	/** Frees the documents. The object cannot be used afterwards. */
	free(): void {
		if (this.#context !== this.#base) this.#context.free();
		this.#base.free();
	}

	#rebaseOne(original: string, parents: readonly string[], edits: readonly Edit[]): Rebased | undefined {
		const context = this.#contextOf(parents);
		const next = context.fork(original.slice(0, 32));
		const made = next.change(() => {
			for (const edit of edits) redo(next, edit);
		});
		if (made === undefined) {
			next.free();
			return undefined;
		}
		const remade = { ...made, parents };
		this.#rebased.set(made.hash, remade);
		this.#setContext(next);
		return remade;
	}

	/** Returns a document that contains exactly the root, these changes and their ancestors. */
	#contextOf(parents: readonly string[]): AutomergeDoc {
		const heads = parents.length === 0 ? [this.#root.hash] : parents;
		if (String(this.#context.heads) !== String(heads)) {
			const needed = new Set(parents);
			// Iterating over a Set also visits the entries that are added meanwhile.
			for (const hash of needed) for (const parent of this.#rebased.get(hash)!.parents) needed.add(parent);
			const changes = [...this.#rebased.values()].filter(({ hash }) => needed.has(hash));
			const context = this.#base.fork(this.#root.hash.slice(0, 32));
			context.load(changes.map(({ bytes }) => bytes));
			this.#setContext(context);
		}
		return this.#context;
	}

	#setContext(context: AutomergeDoc): void {
		if (this.#context !== this.#base) this.#context.free();
		this.#context = context;
	}
}

/** Returns a change's edits relative to its own parents. The result is the same on every peer. */
export function editsOf(doc: AutomergeDoc, parents: readonly string[], hash: string): Edit[] {
	const paths = new Map<string, Path>();
	for (const { path } of doc.diff(parents, [hash])) {
		// Lists and texts are written as one value.
		const end = path.findIndex((key) => typeof key === "number");
		const keys = (end < 0 ? path : path.slice(0, end)).map(String);
		paths.set(JSON.stringify(keys), keys);
	}
	const isWithinAnother = (path: Path): boolean =>
		path.some((_, length) => length > 0 && paths.has(JSON.stringify(path.slice(0, length))));
	const read = (path: Path): Json | undefined => doc.read(path, [hash]);
	return [...paths]
		.filter(([, path]) => !isWithinAnother(path))
		.sort(([a], [b]) => (a < b ? -1 : 1))
		.map(([, path]) => ({ path, value: read(path), writtenAt: writtenAt(path, read) }));
}

/** Returns the write time of the register that contains a path: the nearest map with a numeric `updated_at`. */
function writtenAt(path: Path, read: (path: Path) => Json | undefined): number | undefined {
	for (let length = path.length; length > 0; length--) {
		const time = read([...path.slice(0, length), "updated_at"]);
		if (typeof time === "number") return time;
	}
	return undefined;
}

/** Writes an edit, unless its parent was deleted or its register has a later value. */
export function redo(
	doc: AutomergeDoc,
	{ path, value, writtenAt: then = Number.POSITIVE_INFINITY }: Edit,
): void {
	// The parent was deleted meanwhile. It stays deleted, as it would within one epoch.
	if (!doc.hasMap(path.slice(0, -1))) return;
	const now = writtenAt(path, (place) => doc.read(place));
	if (now === undefined || now <= then) doc.write(path, value);
}
