import { isMap, type Json } from "../values/json.ts";
import type { AutomergeDoc, MadeChange } from "./automerge-doc.ts";
import { type Edit, editsOf, redo } from "./late-edits.ts";
import { tombstoneOf } from "./tombstones.ts";

/** Returns the last edit of each path that the changes after these heads have written, in causal order. */
export function editsSince(doc: AutomergeDoc, heads: readonly string[]): Edit[] {
	const edits = doc.changesSince(heads).flatMap(({ deps, hash }) => editsOf(doc, deps, hash));
	const last = new Map<string, Edit>();
	for (const edit of edits.flatMap(splitTopLevelMap)) {
		const key = JSON.stringify(edit.path);
		// A top-level map must still be created before its entries.
		if (edit.path.length > 1) last.delete(key);
		last.set(key, edit);
	}
	return [...last.values()];
}

/** The other copy may have created the same top-level map, whose entries must stay. */
function splitTopLevelMap(edit: Edit): Edit[] {
	const { path, value } = edit;
	if (path.length > 1 || !isMap(value)) return [edit];
	const entries = Object.entries(value).map(([key, entry]) => ({
		...edit,
		path: [...path, key],
		value: entry,
	}));
	return [{ ...edit, value: {} }, ...entries];
}

/**
 * Applies the edits of a replaced copy to a document, each as one change.
 *
 * @param tombstones The entries that the document has deleted. An edit does not create them again.
 */
export function reapply(
	doc: AutomergeDoc,
	edits: readonly Edit[],
	tombstones: ReadonlySet<string>,
): MadeChange[] {
	return edits.flatMap((edit) => {
		const writes = writesFor(edit, doc.read(edit.path), tombstones);
		return writes.flatMap((write) => doc.change(() => redo(doc, write)) ?? []);
	});
}

function writesFor(edit: Edit, current: Json | undefined, tombstones: ReadonlySet<string>): Edit[] {
	const { path, value } = edit;
	if (current !== undefined) {
		const isExistingMap = path.length === 1 && isMap(current) && isMap(value);
		return isExistingMap || JSON.stringify(current) === JSON.stringify(value) ? [] : [edit];
	}
	if (path.length > 1 && tombstones.has(tombstoneOf(path.at(-1)!))) return [];
	// Another copy may still have the deleted entry. Only a value that exists can be deleted, and so get a tombstone.
	return value === undefined ? [{ ...edit, value: null }, edit] : [edit];
}
