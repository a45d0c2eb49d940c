/** The names of pages that a release has had, and of the pages that have their content now. */
export const MOVED_PAGES: ReadonlyMap<string, string> = new Map([["scaling", "cluster"]]);
