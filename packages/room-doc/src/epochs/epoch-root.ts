import { isMap, type JsonMap } from "../values/json.ts";
import { AutomergeDoc } from "./automerge-doc.ts";

/** Actor of every epoch's first change. */
const ROOT_ACTOR = "ee".repeat(16);

/** Number of map entries written per step. */
const ENTRIES_PER_STEP = 64;

/** Epoch metadata, stored in the message of the root change. */
export interface EpochStart {
	readonly epoch: number;
	/** Heads of the previous epoch at which the state was captured. */
	readonly base: readonly string[];
	/** Number of each actor's changes that the state includes. */
	readonly seen: Readonly<Record<string, number>>;
	/** The {@link shortHash} of the previous epoch's root. A stored root may lack this field and the following ones. */
	readonly parent?: number | undefined;
	/** The entries that were deleted in earlier epochs, oldest first. */
	readonly tombstones?: readonly string[] | undefined;
	/** Set if the earlier epochs contain erased content, so that every copy discards them. */
	readonly forgets?: true | undefined;
}

/** The first change of an epoch, which recreates the full state. */
export interface EpochRoot extends EpochStart {
	readonly hash: string;
	readonly bytes: Uint8Array;
}

/** A copy of a document at one point in time. */
export interface Contents {
	readonly root: EpochRoot;
	readonly state: JsonMap;
	/** The tombstones of the root and of the later changes. */
	readonly tombstones: readonly string[];
}

/** Caches roots by their bytes, because the creator of a root reads it again after storing it. */
const made = new WeakMap<Uint8Array, EpochRoot>();

/** Caches the documents that contain only a root, until the root's epoch starts. */
const opened = new WeakMap<EpochRoot, AutomergeDoc>();

/** Returns the first 32 bits of a root's hash, which identify its epoch in frames. */
export const shortHash = (hash: string): number => Number.parseInt(hash.slice(0, 8), 16);

/** Builds the first change of an epoch. Deterministic: the same arguments always produce the same bytes. */
export function makeRoot(state: JsonMap, start: EpochStart): EpochRoot {
	return runSteps(rootSteps(state, start));
}

/** Builds a root without pauses. */
export function runSteps(steps: Generator<void, EpochRoot>): EpochRoot {
	for (;;) {
		const step = steps.next();
		if (step.done) return step.value;
	}
}

/** Builds the first change of an epoch in steps of a few ms. The last step returns the root. */
export function* rootSteps(state: JsonMap, start: EpochStart): Generator<void, EpochRoot> {
	const doc = AutomergeDoc.create(ROOT_ACTOR);
	for (const key of Object.keys(state).sort()) {
		const value = state[key]!;
		if (!isMap(value) || Object.keys(value).length <= ENTRIES_PER_STEP) {
			doc.write([key], value);
			continue;
		}
		doc.write([key], {});
		for (const [index, inner] of Object.keys(value).sort().entries()) {
			if (index % ENTRIES_PER_STEP === 0) yield;
			doc.write([key, inner], value[inner]!);
		}
	}
	yield;
	const hash = doc.commit(JSON.stringify(fieldsOf(start)), state);
	yield;
	const bytes = doc.lastChange;
	const root = { ...fieldsOf(start), hash, bytes };
	made.set(bytes, root);
	opened.set(root, doc);
	return root;
}

/** Parses the first change of an epoch. Returns undefined if the bytes are not a root. */
export function readRoot(bytes: Uint8Array): EpochRoot | undefined {
	const known = made.get(bytes);
	if (known !== undefined) return known;
	try {
		const doc = AutomergeDoc.open(bytes);
		const [change, ...others] = doc.changesSince([]);
		const start: unknown = JSON.parse(change?.message ?? "null");
		if (change?.actor !== ROOT_ACTOR || others.length > 0 || !isEpochStart(start)) return undefined;
		const root = { ...fieldsOf(start), hash: change.hash, bytes };
		opened.set(root, doc);
		return root;
	} catch {
		// Automerge throws for malformed input.
		return undefined;
	}
}

/** Returns a document that contains only the root. The caller owns it and may free it. */
export function openRoot(root: EpochRoot): AutomergeDoc {
	const doc = opened.get(root) ?? AutomergeDoc.open(root.bytes);
	opened.delete(root);
	return doc;
}

/** Returns the contents with which an epoch starts. */
export function contentsOf(root: EpochRoot): Contents {
	const doc = openRoot(root);
	opened.set(root, doc);
	return { root, state: doc.state, tombstones: root.tombstones ?? [] };
}

/** Returns the known fields. Their order determines the bytes of the root. */
function fieldsOf({ base, epoch, forgets, parent, seen, tombstones }: EpochStart): EpochStart {
	return { epoch, base, seen, parent, tombstones, forgets };
}

const isEpochStart = (value: unknown): value is EpochStart =>
	isMap(value) &&
	Number.isSafeInteger(value.epoch) &&
	Array.isArray(value.base) &&
	value.base.every((hash) => typeof hash === "string") &&
	isMap(value.seen) &&
	Object.values(value.seen).every(Number.isSafeInteger) &&
	(value.tombstones === undefined || Array.isArray(value.tombstones));
