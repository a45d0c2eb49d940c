import { hash, timingSafeEqual } from "node:crypto";

/** Compares two secrets in constant time. It compares their digests, because `timingSafeEqual` needs equal lengths. */
export function isSameSecret(given: string, expected: string): boolean {
	return timingSafeEqual(hash("sha256", given, "buffer"), hash("sha256", expected, "buffer"));
}
