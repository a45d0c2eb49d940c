/** One minute, in ms. */
export const MINUTE_MS = 60_000;
/** One hour, in ms. */
export const HOUR_MS = 3_600_000;
/** 24 hours, in ms. */
export const DAY_MS = 86_400_000;
/** 7 days, in ms. */
export const WEEK_MS = 7 * DAY_MS;
/** 365 days, in ms. */
export const YEAR_MS = 365 * DAY_MS;
/** 24 hours, in seconds. */
export const DAY_S = 86_400;

/** No current device has measurements from before 2010, so a smaller timestamp does not count ms since 1970. */
export const EARLIEST_DATE_MS = Date.UTC(2010, 0);

/** An integer that is a later date in seconds than this many ms from now is taken for an uptime in ms. */
export const MAX_SECONDS_AHEAD_MS = 2 * YEAR_MS;
