import { randomUUID } from "node:crypto";

/** Any UUID as the database writes it. */
export const UUID = /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/;

/** Where the randomness of a version 4 UUID begins behind the digit of its version. */
const NOISE = 15;

/**
 * Makes version 7 UUIDs (RFC 9562, section 5.7): 48 bits of time, then randomness.
 *
 * Ids come from here and not from a column default, because PostgreSQL has `uuidv7()` only since version 18.
 * @param nowMs milliseconds since 1970
 * @param random makes a version 4 UUID; Node draws the randomness of many at once, which costs less than bytes for each
 */
export function uuidV7(nowMs: number, random: () => string = randomUUID): string {
	// Joined, it is one piece of text; a template keeps all of its parts, which take four times the memory.
	return [hex(nowMs / 0x1_0000, 8), hex(nowMs % 0x1_0000, 4), `7${random().slice(NOISE)}`].join("-");
}

const hex = (value: number, digits: number): string => (value >>> 0).toString(16).padStart(digits, "0");
