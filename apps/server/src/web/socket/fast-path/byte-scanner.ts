import type { JsonRef } from "@sensocto/protocol";
import { longDecimal, POWERS } from "./long-decimal.ts";
import { type ScanKeys, startsWith } from "./scan-keys.ts";

const QUOTE = 0x22;
const PLUS = 0x2b;
const COMMA = 0x2c;
const MINUS = 0x2d;
const DOT = 0x2e;
const ZERO = 0x30;
const NINE = 0x39;
const BACKSLASH = 0x5c;
const LOWER_E = 0x65;

const NO_JOIN_REF = Buffer.from("[null");
const NULL = Buffer.from("null");

/** Checks whether a byte is a decimal digit. */
export function isDigit(byte: number | undefined): boolean {
	return byte !== undefined && byte >= ZERO && byte <= NINE;
}

/** Scans the parts common to all frames of a joined topic without decoding them. Hot path. */
export abstract class ByteScanner {
	/** The number that {@link ByteScanner.numberAt} read last. */
	protected number = 0;
	#refFrom = 0;

	/** Returns the offset after `[join_ref,ref,topic` and the event, or -1. A null join_ref is also accepted. */
	protected head(bytes: Buffer, keys: ScanKeys, event: Buffer): number {
		const at = this.#refs(bytes, keys);
		if (at < 0 || !keys.isTopicAt(bytes, at)) return -1;
		const end = at + keys.topic.length;
		return startsWith(bytes, end, event) ? end + event.length : -1;
	}

	/** Returns the ref of the last head, which ends at offset `to`. */
	protected decodeRef(bytes: Buffer, to: number): JsonRef {
		return startsWith(bytes, this.#refFrom, NULL)
			? null
			: JSON.parse(bytes.toString("utf8", this.#refFrom, to));
	}

	/** Parses a number into `number`. Returns the offset after it, or -1 if it needs the full decoder. */
	protected numberAt(bytes: Buffer, from: number, fraction: boolean): number {
		let at = from;
		const negative = bytes[at] === MINUS;
		if (negative) at++;
		const first = at;
		let mantissa = 0;
		let byte = bytes[at]!;
		while (byte >= ZERO && byte <= NINE) {
			mantissa = mantissa * 10 + (byte - ZERO);
			byte = bytes[++at]!;
		}
		if (at === first || (at > first + 1 && bytes[first] === ZERO)) return -1;
		let decimals = 0;
		if (byte === DOT) {
			if (!fraction) return -1;
			const point = at;
			byte = bytes[++at]!;
			while (byte >= ZERO && byte <= NINE) {
				mantissa = mantissa * 10 + (byte - ZERO);
				byte = bytes[++at]!;
			}
			decimals = at - point - 1;
			if (decimals === 0) return -1;
		}
		if (byte === LOWER_E && fraction) return this.#exponent(bytes, from, at + 1);
		// The quotient of two exact numbers is rounded correctly.
		const isExact = mantissa <= Number.MAX_SAFE_INTEGER && decimals < POWERS.length;
		const size = isExact ? mantissa / POWERS[decimals]! : longDecimal(bytes, first, at, decimals);
		this.number = negative ? -size : size;
		return Number.isFinite(size) ? at : -1;
	}

	/** Parses a number with an exponent, through a string. Python and Swift print values below 0.0001 that way. */
	#exponent(bytes: Buffer, from: number, exponent: number): number {
		let at = bytes[exponent] === MINUS || bytes[exponent] === PLUS ? exponent + 1 : exponent;
		while (isDigit(bytes[at])) at++;
		this.number = Number(bytes.toString("latin1", from, at));
		return Number.isFinite(this.number) ? at : -1;
	}

	/** Returns the offset after `[join_ref,ref`, or -1. */
	#refs(bytes: Buffer, keys: ScanKeys): number {
		let at: number;
		if (startsWith(bytes, 0, keys.joinRef)) at = keys.joinRef.length;
		else if (startsWith(bytes, 0, NO_JOIN_REF)) at = NO_JOIN_REF.length;
		else return -1;
		if (bytes[at++] !== COMMA) return -1;
		this.#refFrom = at;
		if (bytes[at] === QUOTE) return endOfPlainString(bytes, at + 1);
		if (startsWith(bytes, at, NULL)) return at + NULL.length;
		return this.numberAt(bytes, at, false);
	}
}

/** Returns the offset after the closing quote of a string without escapes or control characters, or -1. */
function endOfPlainString(bytes: Uint8Array, from: number): number {
	for (let at = from; at < bytes.length; at++) {
		const byte = bytes[at]!;
		if (byte === QUOTE) return at + 1;
		if (byte === BACKSLASH || byte < 0x20) return -1;
	}
	return -1;
}
