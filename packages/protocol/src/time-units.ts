/** One minute, in ms. */
export const MINUTE_MS = 60_000;
/** One hour, in ms. */
export const HOUR_MS = 3_600_000;
/** 24 hours, in ms. */
export const DAY_MS = 86_400_000;
/** 24 hours, in seconds. */
export const DAY_S = 86_400;
