/** Formats an optional time in ms for a response. */
export const toIso = (ms: number | null): string | null => (ms === null ? null : new Date(ms).toISOString());
