import { DAY_MS } from "@sensocto/protocol";
import { dateText } from "../../text/date-text.ts";
import { perLocale } from "../../text/per-locale.ts";

const toMinute = perLocale((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "short" }));
const toSecond = perLocale((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "medium" }));
const toTenth = perLocale((locale) => withFraction(locale, 1));
const toMilli = perLocale((locale) => withFraction(locale, 3));
const day = perLocale((locale) => new Intl.DateTimeFormat(locale, { day: "numeric", month: "short" }));

/** Formats a tick label in the user's time zone. `stepMs` is the distance between ticks. */
export function tickText(timeMs: number, stepMs: number): string {
	if (stepMs < 1000) return toTenth().format(timeMs);
	if (stepMs < 60_000) return toSecond().format(timeMs);
	const at = new Date(timeMs);
	const isMidnight = at.getHours() === 0 && at.getMinutes() === 0;
	return (isMidnight || stepMs >= DAY_MS ? day() : toMinute()).format(timeMs);
}

/** Formats a time to the millisecond, for a readout. Includes the date unless it is today. */
export function instantText(timeMs: number, nowMs: number): string {
	return withDay(toMilli().format(timeMs), timeMs, nowMs);
}

/** Formats a time to the second, for use in a sentence. Includes the date unless it is today. */
export function momentText(timeMs: number, nowMs: number): string {
	return withDay(toSecond().format(timeMs), timeMs, nowMs);
}

function withDay(time: string, timeMs: number, nowMs: number): string {
	if (new Date(timeMs).getFullYear() !== new Date(nowMs).getFullYear()) return `${dateText(timeMs)} ${time}`;
	const date = day().format(timeMs);
	return date === day().format(nowMs) ? time : `${date} ${time}`;
}

function withFraction(locale: string, fractionalSecondDigits: 1 | 3): Intl.DateTimeFormat {
	const is12Hour = new Intl.DateTimeFormat(locale, { hour: "numeric" }).resolvedOptions().hour12;
	return new Intl.DateTimeFormat(locale, {
		// "09:05:02.5", but "9:05:02.5 AM". `timeStyle` pads by locale, but does not support fractional seconds.
		hour: is12Hour ? "numeric" : "2-digit",
		minute: "2-digit",
		second: "2-digit",
		fractionalSecondDigits,
	});
}
