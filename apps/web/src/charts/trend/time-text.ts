import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { dateText } from "../../text/date-text.ts";
import { duration } from "../../text/duration.ts";
import { numberText, roundedText } from "../../text/number-text.ts";
import { perLocale } from "../../text/per-locale.ts";
import { playingTime } from "../../text/playing-time.ts";

const toMinute = perLocale((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "short" }));
const toSecond = perLocale((locale) => new Intl.DateTimeFormat(locale, { timeStyle: "medium" }));
const toTenth = perLocale((locale) => withFraction(locale, 1));
const toMilli = perLocale((locale) => withFraction(locale, 3));
const month = perLocale((locale) => new Intl.DateTimeFormat(locale, { month: "short", year: "numeric" }));
const day = perLocale((locale) => new Intl.DateTimeFormat(locale, { day: "numeric", month: "short" }));

/** Formats a tick label in the user's time zone. `stepMs` is the distance between ticks. */
export function tickText(timeMs: number, stepMs: number): string {
	if (stepMs >= 28 * DAY_MS) return month().format(timeMs);
	if (stepMs < 100) return toMilli().format(timeMs);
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

/** Formats the time since a start with the digits that `stepMs` needs: "2:56.400", "1:02:03", "4 d". */
export function elapsedText(ms: number, stepMs: number): string {
	const whole = Math.round(Math.abs(ms));
	const sign = ms <= -0.5 ? "−" : "";
	if (stepMs >= DAY_MS) return `${sign}${roundedText(whole / DAY_MS)} d`;
	const decimals = 3 - Math.floor(Math.log10(stepMs));
	const fraction = decimals > 0 ? numberText((whole % 1_000) / 1_000, decimals).slice(1) : "";
	return sign + playingTime(whole) + fraction;
}

/** Parses "90", "1:30" or "1:02:03.5" to ms. Returns NaN for any other text. */
export function readElapsed(text: string): number {
	if (!/^(\d+:){0,2}\d+([.,]\d+)?$/.test(text.trim())) return Number.NaN;
	const parts = text.replace(",", ".").split(":").map(Number);
	return Math.round(1_000 * parts.reduce((seconds, part) => 60 * seconds + part));
}

/** Formats the length of a window. */
export const windowText = (ms: number): string => (duration(ms) === "1 d" ? "24 h" : duration(ms));

/** Formats the length of a selection: "82 ms", "2.344 s", "2:56.400", "3 d 4.5 h". */
export function lengthText(ms: number): string {
	if (ms < 1_000) return `${roundedText(ms, 2)} ms`;
	if (ms < 60_000) return `${numberText(ms / 1_000, 3)} s`;
	if (ms < DAY_MS) return elapsedText(ms, 1);
	return `${Math.floor(ms / DAY_MS)} d ${roundedText(Math.floor((100 * (ms % DAY_MS)) / HOUR_MS) / 100, 2)} h`;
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
