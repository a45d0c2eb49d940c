import { isDeepStrictEqual } from "node:util";
import type { ListedRecording, RoomDoc, SharedRoom } from "@sensocto/room-doc";

/** Attached recordings by id. */
export type ListedRecordings = Readonly<Record<string, ListedRecording>>;

/** All recordings that one server has attached to a room. */
export interface OwnRecordings {
	/** The start of the URL paths of this server's files. */
	readonly prefix: string;
	readonly recordings: ListedRecordings;
}

/**
 * Makes a server's entries in a document equal to its own list. The marker of a removed recording stays until the list
 * omits that recording. A missing entry is no removal, because a merge or a restore can lose one.
 *
 * @returns whether the document has changed
 */
export function projectRecordings(doc: RoomDoc, { prefix, recordings }: OwnRecordings): boolean {
	const before = doc.state.recordings;
	for (const [id, { source }] of Object.entries(before ?? {}))
		if (source.startsWith(prefix) && !Object.hasOwn(recordings, id)) doc.setRecording(id, undefined);
	for (const [id, recording] of Object.entries(recordings)) {
		const entry = before?.[id];
		const isRemoved = entry !== undefined && "is_removed" in entry;
		if (!isRemoved && !isSame(entry, recording)) doc.setRecording(id, recording);
	}
	return doc.state.recordings !== before;
}

/** Marks the recordings with these files as removed. Returns whether the document had any. */
export function removeRecordings(doc: RoomDoc, sources: readonly string[]): boolean {
	const removed = [...doc.recordings].filter(([, { source }]) => sources.includes(source));
	for (const [id, { source }] of removed) doc.setRecording(id, { source, is_removed: true });
	return removed.length > 0;
}

/** Undoes all changes to the recordings since an earlier state. */
export function restoreRecordings(doc: RoomDoc, before: SharedRoom["recordings"]): void {
	if (doc.state.recordings === before) return;
	const earlier = new Map(Object.entries(before ?? {}));
	const current = new Map(Object.entries(doc.state.recordings ?? {}));
	for (const id of new Set([...earlier.keys(), ...current.keys()]))
		if (!isSame(earlier.get(id), current.get(id))) doc.setRecording(id, earlier.get(id));
}

/** Compares the fields only, whatever the objects' prototypes are. */
const isSame = (a: object | undefined, b: object | undefined): boolean =>
	isDeepStrictEqual({ ...a }, { ...b });
