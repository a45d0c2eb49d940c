import { clipRanges, mergeRanges, type ReadableRange, subtractRanges } from "../../policy/grants.ts";
import { type Edit, MAX_EDITS, rangeOfEdit } from "../history/removal/edit-list.ts";
import { reverseOf, type Shift } from "../history/removal/shift-samples.ts";

/**
 * Returns the shifts that move samples from their later times to those in the backup. The times differ if a shift was in
 * effect at only one of the two moments, because a restore repeats neither shifts nor their undos.
 *
 * @param later The sensor's edits in the replaced database, newest first.
 * @param restored Its edits in the backup, newest first.
 * @param at The later edit whose times are meant. By default, they are the last ones.
 */
export function shiftsToBackup(later: readonly Edit[], restored: readonly Edit[], at?: Edit): Shift[] {
	const inEffect = later.filter(
		({ kind, number, undone_at }) =>
			kind === "shift" &&
			(at === undefined
				? undone_at === null
				: number < at.number && (undone_at === null || undone_at > at.created_at)),
	);
	// A shift that a full list has dropped is still in effect.
	const isComparable = (shift: Edit): boolean => later.length < MAX_EDITS || includes(later, shift);
	const inBackup = restored.filter((edit) => edit.kind === "shift" && edit.undone_at === null);
	return [
		...inEffect.filter((shift) => !includes(inBackup, shift)).map(reverseOf),
		...inBackup
			.filter((shift) => isComparable(shift) && !includes(inEffect, shift))
			.map((shift) => ({ ...rangeOfEdit(shift), byMs: shift.by_ms! }))
			.reverse(),
	];
}

/** Returns the times that the samples of a later deletion have in the backup. See {@link shiftsToBackup}. */
export function timesInBackup(
	deletion: Edit,
	later: readonly Edit[],
	restored: readonly Edit[],
): ReadableRange[] {
	const { fromMs, toMs } = rangeOfEdit(deletion);
	return shiftsToBackup(later, restored, deletion).reduce(follow, [{ from: fromMs, to: toMs }]);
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
