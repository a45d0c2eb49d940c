import { ERRORS, isRecord, type PhraseData, phraseText } from "@sensocto/protocol";
import { word } from "../text/word.ts";

/** Messages of the HTTP server and the authentication library that the catalogue does not have. */
const OTHER_MESSAGES: readonly string[] = [
	"Internal server error. Try again, or see the server log for details.",
	"Invalid email or password",
	"Invalid password",
	"Invalid code",
	"Invalid backup code",
	"Invalid two factor cookie",
	"Password too short",
	"Password too long",
	"Email not verified",
	"This email address is not supported. Check it or use another one.",
];

/** Translates a message that has arrived without its code or details, by recognising the catalogue's sentences. */
export function translateError(english: string): string {
	if (OTHER_MESSAGES.includes(english)) return word(english);
	for (const { advice, also, expected, message, received } of Object.values(ERRORS)) {
		const sentences = [expected, received, also, advice].filter((each) => each !== undefined);
		if (!english.startsWith(expected.split("{")[0]!)) continue;
		const names = [...sentences.join().matchAll(/\{(\w+)\}/g)].map(([, name]) => name);
		const pattern = sentences.map((each) => {
			const literals = each.split(/\{\w+\}/).map((text) => text.replace(/\W/g, "\\$&"));
			// The catalogue omits a sentence whose details are missing.
			return `(?:${literals.join("(.*?)")} ?)${literals.length > 1 ? "?" : ""}`;
		});
		const values = new RegExp(`^${pattern.join("")}$`, "s").exec(english);
		if (values) return message(Object.fromEntries(names.map((name, at) => [name, values[at + 1]])), word);
	}
	return english;
}

/** Returns an error message, translated if it matches the error catalogue. */
export function errorText(code: string, details: unknown, english: string): string {
	if (!Object.hasOwn(ERRORS, code)) return translateError(english);
	const { message } = ERRORS[code as keyof typeof ERRORS];
	const known = isRecord(details) ? details : {};
	if (message(known) !== english) return translateError(english);
	const phrases = Object.entries((known.phrases ?? {}) as Record<string, PhraseData>);
	const translated = Object.fromEntries(phrases.map(([name, each]) => [name, phraseText(each, word)]));
	return message({ ...known, ...translated }, word);
}
