/**
 * Minimum fraction of a column's cells that must have a type for the column to get that type. The other cells are
 * skipped and reported in a note.
 */
const MAJORITY = 0.75;

/** Returns the cells that pass the test, or undefined if too few do. */
export function filterIfMajority<T>(cells: readonly T[], test: (cell: T) => boolean): T[] | undefined {
	const passed = cells.filter(test);
	return passed.length > 0 && passed.length >= cells.length * MAJORITY ? passed : undefined;
}
