import { perLocale } from "./per-locale.ts";

const day = perLocale((locale) => new Intl.DateTimeFormat(locale, { dateStyle: "medium" }));
const dayOfYear = perLocale((locale) => new Intl.DateTimeFormat(locale, { day: "numeric", month: "short" }));
const weekday = perLocale((locale) => new Intl.DateTimeFormat(locale, { weekday: "long" }));
const month = perLocale((locale) => new Intl.DateTimeFormat(locale, { month: "long", year: "numeric" }));
const minute = perLocale((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "short" }));
const dayAndMinute = perLocale(
	(locale) => new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeStyle: "short" }),
);

/** A time in epoch ms, or a date string from the API. */
type Instant = number | string;

/** Formats a date: "2 Jan 2026", "02.01.2026". */
export const dateText = (at: Instant): string => day().format(new Date(at));

/** Formats a date without its year: "2 Jan". */
export const dayText = (at: Instant): string => dayOfYear().format(new Date(at));

/** Names a day of the week: "Friday". */
export const weekdayText = (at: Instant): string => weekday().format(new Date(at));

/** Formats a month: "January 2026". */
export const monthText = (at: Instant): string => month().format(new Date(at));

/** Formats a time of day to the minute: "14:05", "2:05 PM". */
export const timeText = (at: Instant): string => minute().format(new Date(at));

/** Formats a date and time: "2 Jan 2026, 14:05". */
export const dateTimeText = (at: Instant): string => dayAndMinute().format(new Date(at));
