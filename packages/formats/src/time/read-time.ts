import { readExactTimestamp, readTimestamp } from "@sensocto/protocol";

/** Reads a value that needs no notation: a timestamp as the protocol defines it, also with slashes or the word UTC. */
export function readTime(value: unknown): number | undefined {
	if (typeof value !== "string") return readExactTimestamp(value);
	return readExactTimestamp(value.replace(/^(\d{4})\/(\d\d)\//, "$1-$2-").replace(/ (?:UTC|GMT)$/, "Z"));
}

/** Converts a Unix time whose unit follows from its magnitude to ms, with fractions. Returns undefined for a smaller number. */
export function unixMs(count: number): number | undefined {
	if (!(count > 1e9)) return undefined;
	if (count < 1e11) return count * 1_000;
	return count < 1e14 ? count : readTimestamp(count);
}
