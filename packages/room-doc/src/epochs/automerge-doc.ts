import * as A from "@automerge/automerge/slim";
import { fromJson, toJson } from "../values/automerge-values.ts";
import type { Json, JsonMap, Path } from "../values/json.ts";
import { addPath, type PathTree, renew } from "../values/renew.ts";

/** A newly created local change. */
export interface MadeChange {
	readonly hash: string;
	readonly bytes: Uint8Array;
}

/** Automerge's low-level API. */
type Backend = ReturnType<typeof A.getBackend>;

const ROOT = "_root";

/** Value types that are objects with an id. */
const OBJECTS: ReadonlySet<string> = new Set(["map", "list", "text", "table"]);

/**
 * An Automerge document that is read as plain JSON.
 *
 * Automerge's own documents keep a second copy of their content as objects with ids. That takes several times the
 * memory, and makes the cost of every change proportional to the document's size. This class builds the JSON lazily
 * and then updates only the changed parts.
 */
export class AutomergeDoc {
	/** A high-level Automerge document whose copy of the content stays empty. Some Automerge functions require one. */
	#shell: A.Doc<unknown>;
	readonly #backend: Backend;
	/** Undefined until the first read. */
	#state: JsonMap | undefined;
	/** Paths that have changed since {@link #state} was last updated. */
	readonly #stale: PathTree = new Map();
	/** Paths written by the change in progress. */
	#written: Path[] = [];

	private constructor(shell: A.Doc<unknown>, state?: JsonMap) {
		this.#shell = shell;
		this.#backend = A.getBackend(shell);
		// Turn off patch tracking. Otherwise the backend would record every write as a patch for `#shell`.
		this.#backend.resetDiffCursor();
		this.#state = state;
	}

	/** Creates an empty document. @param actor The actor id: 32 hexadecimal digits. */
	static create(actor: string): AutomergeDoc {
		return new AutomergeDoc(A.init({ actor }));
	}

	/** Opens a saved document, or one that consists of a single change. @throws Error if the bytes are corrupt */
	static open(bytes: Uint8Array, actor?: string): AutomergeDoc {
		const doc = new AutomergeDoc(A.init(actor === undefined ? {} : { actor }));
		doc.#backend.loadIncremental(bytes);
		if (doc.heads.length === 0) throw new Error("expected the bytes of a document");
		return doc;
	}

	/** The read-only content. Objects that a change does not touch keep their identity. */
	get state(): JsonMap {
		this.#state ??= toJson(this.#backend.materialize(ROOT)) as JsonMap;
		if (this.#stale.size > 0) this.#state = renew(this.#state, this.#stale, (path) => this.read(path));
		this.#stale.clear();
		return this.#state;
	}

	/** Hashes of the latest changes, sorted. */
	get heads(): string[] {
		return this.#backend.getHeads().sort();
	}

	/** Gives access to operations that only Automerge's low-level API offers. */
	get backend(): Backend {
		return this.#backend;
	}

	/** Whether the document contains a change. */
	has(hash: string): boolean {
		return this.#backend.getChangeMetaByHash(hash) !== null;
	}

	/** Returns the metadata of the changes that a document with these heads lacks, parents first. */
	changesSince(heads: readonly string[]): A.ChangeMetadata[] {
		return this.#backend.getChangesMeta([...heads]);
	}

	/** Returns the same changes as {@link changesSince}, in the same order, as bytes. */
	bytesSince(heads: readonly string[]): Uint8Array[] {
		return this.#backend.getChanges([...heads]);
	}

	/** Returns the value at a path, now or as of these heads, or undefined if there is none. */
	read(path: Path, heads?: readonly string[]): Json | undefined {
		const at = heads && [...heads];
		const map = this.#mapAt(path.slice(0, -1), at);
		const found = map === undefined ? null : this.#backend.getWithType(map, path.at(-1)!, at);
		if (found === null) return undefined;
		const [type, value] = found;
		return toJson(OBJECTS.has(type) ? this.#backend.materialize(value as string, at) : value);
	}

	/** Whether there is a map at a path. */
	hasMap(path: Path): boolean {
		return this.#mapAt(path) !== undefined;
	}

	/** Whether the map at a path has this id. */
	isMapAt(path: Path, id: string): boolean {
		return this.#mapAt(path) === id;
	}

	/**
	 * Commits the {@link write} calls of `edit` as one change. Returns undefined if it wrote nothing.
	 * @throws any error of `edit`
	 */
	change(edit: () => void): MadeChange | undefined {
		try {
			edit();
		} catch (error) {
			this.#backend.rollback();
			this.#written = [];
			throw error;
		}
		const written = this.#written;
		this.#written = [];
		if (this.#backend.pendingOps() === 0) return undefined;
		const hash = this.#backend.commit(undefined, 0)!;
		this.#renew(written);
		return { hash, bytes: this.lastChange };
	}

	/**
	 * Writes a value, or deletes it if undefined.
	 * @throws RangeError, TypeError for an invalid path or a non-JSON value
	 */
	write(path: Path, value: Json | undefined): void {
		const map = this.#mapAt(path.slice(0, -1));
		const key = path.at(-1);
		if (map === undefined || key === undefined || key === "__proto__")
			throw new RangeError(`expected a path to a map key, got ${JSON.stringify(path)}`);
		if (value === undefined) this.#backend.delete(map, key);
		else if (typeof value === "object" && value !== null)
			this.#backend.putObjectFromHydrate(map, key, fromJson(value));
		else {
			fromJson(value);
			this.#backend.put(map, key, value, typeOf(value));
		}
		this.#written.push(path);
	}

	/** Commits the pending writes as one change and returns its hash. @param state The document's full new content. */
	commit(message: string, state: JsonMap): string {
		this.#written = [];
		this.#state = state;
		this.#stale.clear();
		return this.#backend.commit(message, 0)!;
	}

	/** The latest local change. */
	get lastChange(): Uint8Array {
		return this.#backend.getLastLocalChange()!;
	}

	/**
	 * Applies changes, parents first.
	 * @throws Error if one conflicts with the document. In that case, no change is applied.
	 */
	apply(changes: readonly Uint8Array[], decoded: readonly A.DecodedChange[]): void {
		if (changes.length === 0) return;
		this.#backend.applyChanges([...changes]);
		if (this.#state !== undefined) this.#renew(this.#pathsOf(decoded));
	}

	/** Applies stored changes in bulk and invalidates the cached state. @throws Error if they are corrupt */
	load(changes: readonly Uint8Array[]): void {
		this.#state = undefined;
		this.#backend.applyChanges([...changes]);
	}

	/** Returns the patches between two sets of heads. */
	diff(before: readonly string[], after: readonly string[]): A.Patch[] {
		return this.#backend.diff([...before], [...after]);
	}

	/** Returns a copy with a different actor id. */
	fork(actor: string): AutomergeDoc {
		return new AutomergeDoc(A.clone(this.#shell, { actor }), this.#state && this.state);
	}

	save(): Uint8Array {
		return this.#backend.save();
	}

	/** Frees the document's memory. It cannot be used afterwards. */
	free(): void {
		this.#backend.free();
	}

	/** Generates the next message of Automerge's sync protocol. */
	generateSync(state: A.SyncState): [A.SyncState, Uint8Array | null] {
		return A.generateSyncMessage(this.#shell, state);
	}

	/** Handles a sync protocol message that contains no changes. */
	receiveSync(state: A.SyncState, message: Uint8Array): A.SyncState {
		// Advance the diff cursor past all existing changes, so that Automerge does not copy their content into `#shell`.
		this.#backend.updateDiffCursor();
		const [shell, next] = A.receiveSyncMessage(this.#shell, state, message);
		this.#shell = shell;
		this.#backend.resetDiffCursor();
		return next;
	}

	#mapAt(path: Path, heads?: string[]): string | undefined {
		let map = ROOT;
		for (const key of path) {
			const found = this.#backend.getWithType(map, key, heads);
			if (found?.[0] !== "map") return undefined;
			map = found[1];
		}
		return map;
	}

	/** Yields the paths that changes wrote to. */
	*#pathsOf(changes: readonly A.DecodedChange[]): Generator<Path> {
		/** Objects that these changes create. Writes inside them are skipped, because each new object is read in full. */
		const made = new Set<string>();
		for (const { actor, ops, startOp } of changes) {
			for (const [index, { action, key, obj }] of ops.entries()) {
				if (action.startsWith("make")) made.add(`${startOp + index}@${actor}`);
				if (made.has(obj)) continue;
				const path = obj === ROOT ? [] : this.#backend.objInfo(obj).path;
				// The target object has been deleted.
				if (path === undefined) continue;
				const place = key === undefined ? path : [...path, key];
				// Lists are read as a whole.
				const end = place.findIndex((part) => typeof part === "number");
				yield (end < 0 ? place : place.slice(0, end)) as string[];
			}
		}
	}

	#renew(paths: Iterable<Path>): void {
		if (this.#state === undefined) return;
		for (const path of paths) addPath(this.#stale, path);
	}
}

/** Whether a change writes a string under this key, in any map. */
export const writesText = (change: Uint8Array, key: string): boolean =>
	A.decodeChange(change).ops.some((op) => op.key === key && typeof op.value === "string");

/** Returns the keys of the maps that a change adds to existing maps. */
export function keysOfNewMaps(change: Uint8Array): string[] {
	const { actor, ops, startOp } = A.decodeChange(change);
	const made = new Set<string>();
	return ops.flatMap(({ action, key, obj }, index) => {
		if (action.startsWith("make")) made.add(`${startOp + index}@${actor}`);
		return action === "makeMap" && key !== undefined && !made.has(obj) ? [key] : [];
	});
}

function typeOf(value: string | number | boolean | null): Parameters<Backend["put"]>[3] {
	if (typeof value === "string") return "str";
	if (typeof value === "boolean") return "boolean";
	if (value === null) return "null";
	// Automerge's integers have 64 bits, and larger values would be truncated.
	return Number.isSafeInteger(value) ? "int" : "f64";
}
