/** Maximum number of recordings per user, including hosted sessions, and of sessions per practice room. */
export const MAX_RECORDINGS = 10_000;
