import { isMissing, isRecord, readNumberText } from "@sensocto/protocol";

/** Returns the number of a bare, textual or wrapped value. It is NaN if the value is missing. */
export function numberIn(value: unknown): number | undefined {
	const plain = isRecord(value) ? value.value : value;
	if (typeof plain === "number" || isMissing(plain)) return typeof plain === "number" ? plain : Number.NaN;
	const read = typeof plain === "string" ? readNumberText(plain) : "words";
	return typeof read === "object" ? read.value : undefined;
}

/** Whether a value is a number, or a string that contains only a number. */
export function isNumeric(value: unknown): boolean {
	return (
		typeof value === "number" ||
		(typeof value === "string" && /^ ?[-+]?(?:\d+(?:[.,]\d+)?|\.\d+)(?:e[-+]?\d+)? ?$/i.test(value))
	);
}

/** Whether any field of a value, at any depth, passes a test. */
export function hasField(value: unknown, test: (key: string, value: unknown) => boolean): boolean {
	if (typeof value !== "object" || value === null) return false;
	if (Array.isArray(value)) return value.some((item) => test("", item) || hasField(item, test));
	return Object.entries(value).some(([key, member]) => test(key, member) || hasField(member, test));
}
