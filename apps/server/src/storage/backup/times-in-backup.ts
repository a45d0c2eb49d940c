import { clipRanges, mergeRanges, type ReadableRange, subtractRanges } from "../../policy/grants.ts";
import { type Edit, MAX_EDITS, rangeOfEdit } from "../history/removal/edit-list.ts";
import { reverseOf, type Shift } from "../history/removal/shift-samples.ts";

/**
 * Returns the times that the samples of a later deletion have in the backup. They differ if a shift was in effect at only
 * one of the two moments, because a restore repeats neither shifts nor their undos.
 *
 * @param later The sensor's edits in the replaced database, newest first.
 * @param restored Its edits in the backup, newest first.
 */
export function timesInBackup(
	deletion: Edit,
	later: readonly Edit[],
	restored: readonly Edit[],
): ReadableRange[] {
	const atDeletion = later.filter(
		({ kind, number, undone_at }) =>
			kind === "shift" && number < deletion.number && (undone_at === null || undone_at > deletion.created_at),
	);
	// A shift that a full list has dropped is still in effect.
	const isComparable = (shift: Edit): boolean => later.length < MAX_EDITS || includes(later, shift);
	const inBackup = restored.filter((edit) => edit.kind === "shift" && edit.undone_at === null);
	const moves: Shift[] = [
		...atDeletion.filter((shift) => !includes(inBackup, shift)).map(reverseOf),
		...inBackup
			.filter((shift) => isComparable(shift) && !includes(atDeletion, shift))
			.map((shift) => ({ ...rangeOfEdit(shift), byMs: shift.by_ms! }))
			.reverse(),
	];
	const { fromMs, toMs } = rangeOfEdit(deletion);
	return moves.reduce(follow, [{ from: fromMs, to: toMs }]);
}

const includes = (edits: readonly Edit[], { id }: Edit): boolean => edits.some((edit) => edit.id === id);

/** Returns the times that select the same samples after a shift. */
function follow(ranges: readonly ReadableRange[], { byMs, fromMs, toMs }: Shift): ReadableRange[] {
	const moved = ({ from, to }: ReadableRange): ReadableRange => ({ from: from + byMs, to: to + byMs });
	const source = { from: fromMs, to: toMs };
	const both = [source, moved(source)];
	// This keeps a deletion of all times in one piece.
	if (subtractRanges(mergeRanges(both), ranges).length === 0) return [...ranges];
	return mergeRanges([...subtractRanges(ranges, both), ...clipRanges(ranges, source).map(moved)]);
}
