/** Letters and digits that are hard to confuse when read aloud or from a screen. */
const ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZ23456789";

const LENGTH = 8;

/** @param bytes Returns random bytes. The alphabet's size divides 256, so all characters are equally likely. */
export function makeJoinCode(bytes: (count: number) => Uint8Array, length: number = LENGTH): string {
	return Array.from(bytes(length), (byte) => ALPHABET[byte % ALPHABET.length]).join("");
}

/** Normalises a typed code, ignoring case, spaces and dashes. Returns null if it is malformed. */
export function readJoinCode(text: string, length: number = LENGTH): string | null {
	const code = text.replace(/[\s-]/g, "").toUpperCase();
	return code.length === length && [...code].every((sign) => ALPHABET.includes(sign)) ? code : null;
}
