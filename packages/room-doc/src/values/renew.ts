import { isMap, type Json, type JsonMap, type Path } from "./json.ts";

/** A tree of written paths: `true` marks a value to reread, and a map contains the written paths below a key. */
export type PathTree = Map<string, PathTree | true>;

/** How {@link renew} made a map. It lets readers skip the unchanged entries of a large map. */
interface Renewal {
	/** Stands for the map in its successor, which would otherwise retain all earlier maps. */
	readonly version: object;
	/** The version of the map that was renewed, if that map has one. */
	readonly base: object | undefined;
	readonly keys: readonly string[];
	readonly reread: readonly string[];
}

const renewals = new WeakMap<object, Renewal>();

/** Returns how a map was renewed, or undefined if it was read in full. */
export const renewalOf = (map: object): Renewal | undefined => renewals.get(map);

/** Returns the keys of a map. `Object.keys` takes milliseconds for thousands of keys. */
export const keysOf = (map: object): readonly string[] => renewals.get(map)?.keys ?? Object.keys(map);

/** Adds a path, unless one of its ancestors is already marked. */
export function addPath(places: PathTree, path: Path): void {
	let within = places;
	for (const key of path.slice(0, -1)) {
		const next = within.get(key) ?? new Map();
		if (next === true) return;
		within.set(key, next);
		within = next;
	}
	within.set(path.at(-1)!, true);
}

/**
 * Rereads some paths of a state. All other objects keep their identity, and keys stay sorted.
 *
 * @param read Returns the current value at a path, or undefined if there is none.
 */
export function renew(
	map: JsonMap,
	places: PathTree,
	read: (path: Path) => Json | undefined,
	path: Path = [],
): JsonMap {
	const keys = [...keysOf(map)];
	const known = keys.length;
	for (const key of places.keys()) if (!Object.hasOwn(map, key) && key !== "__proto__") keys.push(key);
	if (keys.length > known) keys.sort();
	const next: Record<string, Json> = {};
	const copiedKeys: string[] = [];
	for (const key of keys) {
		const within = places.get(key);
		const before = map[key];
		let value = before;
		if (within === true) value = read([...path, key]);
		else if (within !== undefined)
			value = isMap(before) ? renew(before, within, read, [...path, key]) : read([...path, key]);
		if (value === undefined) continue;
		next[key] = value;
		copiedKeys.push(key);
	}
	renewals.set(next, {
		version: {},
		base: renewalOf(map)?.version,
		keys: copiedKeys,
		reread: [...places.keys()].sort(),
	});
	return next;
}
