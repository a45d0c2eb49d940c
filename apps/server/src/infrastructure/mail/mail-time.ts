import type { MailLanguage } from "./mail-language.ts";

/** The settings of a user that determine how an email shows a time. */
export interface TimeSettings {
	readonly language: MailLanguage;
	readonly time_zone: string | null;
}

/** Formats a time in a recipient's language and time zone. */
export function mailTime(time: Date, { language, time_zone }: TimeSettings): string {
	const timeZone = time_zone ?? "UTC";
	return `${time.toLocaleString(language, { timeZone, dateStyle: "long", timeStyle: "short" })} (${timeZone})`;
}
