/** Returns whether the built web UI was made from the current sources. */
export function isWebBuildCurrent(root: string): boolean;

/** Records the inputs of a finished build. */
export function recordWebBuild(root: string, modules: Iterable<string>, startedAt: number): void;
