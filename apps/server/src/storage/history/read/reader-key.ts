/**
 * The key of the reader in the history's part. Many parts receive that part, but they need this import to get the reader,
 * so the import rules decide which of them can.
 */
export const READER = Symbol("history reader");
