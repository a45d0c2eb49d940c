import { HIDDEN, isSecret, shownText } from "@sensocto/formats/messages";
import { isRecord } from "@sensocto/protocol";
import { parseDocument } from "./parse-text.ts";

/** Longest text that is shown, in UTF-16 units. */
const MAX_SHOWN = 16_384;

/** Returns the text of a message without its credentials. */
export function redact(text: string): string {
	const document = parseDocument(text);
	const isParsed =
		typeof document === "object" && (/^\s*[[{]/.test(text) || mentionsSecret(JSON.stringify(document)));
	const shown = isParsed ? JSON.stringify(redactValue(document)) : redactText(text);
	return (shown.length > MAX_SHOWN ? shown.slice(0, MAX_SHOWN) + HIDDEN : shown).toWellFormed();
}

const isSecretName = (value: unknown): boolean => typeof value === "string" && isSecret(value, "");

function mentionsSecret(text: string): boolean {
	return (
		/:\/\/[^/\s@]{1,200}@/.test(text) ||
		text.split(/[^\w -]+/).some((words) => [words, ...words.split(" ")].some(isSecretName))
	);
}

/** The extent of a secret in unparsed text is unknown, so all of the text is hidden. */
const redactText = (text: string): string => (mentionsSecret(text) ? HIDDEN : shownText("", text));

function redactValue(value: unknown): unknown {
	if (typeof value === "string") return redactText(value);
	if (typeof value !== "object" || value === null) return value;
	// A value can also be named by its neighbour, as in `["password", "1234"]`.
	const members = Object.entries(value);
	if (members.some(([key, each]) => !isSecret(key, each) && isSecretName(each))) return HIDDEN;
	if (!isRecord(value)) return members.map(([, each]) => redactValue(each));
	const isHidden = (key: string, each: unknown): boolean =>
		isSecret(key, typeof each === "object" ? "" : each);
	return Object.fromEntries(
		members.map(([key, each]) => [key, isHidden(key, each) ? HIDDEN : redactValue(each)]),
	);
}
