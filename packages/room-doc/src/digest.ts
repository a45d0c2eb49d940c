import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex, utf8ToBytes } from "@noble/hashes/utils.js";

/** Returns the first hexadecimal digits of a text's SHA-256 hash. */
export const digest = (text: string, digits: number): string =>
	bytesToHex(sha256(utf8ToBytes(text))).slice(0, digits);
