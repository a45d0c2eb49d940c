import type { ExportedSignal } from "./exported-signals.ts";
import { shortNumber, utcText } from "./number-text.ts";

/** Number of bytes from which a chunk is full. */
const CHUNK_BYTES = 131_072;

/** The texts of 2 ** CACHE_BITS numbers are cached. A converter with 12 bits produces no more distinct values. */
const CACHE_BITS = 12;

/** Size of a cache entry in bytes. The longest text of a number has 25 characters. */
const ENTRY_BYTES = 32;

const ZERO = 48;

const encoder = new TextEncoder();
const float = new Float64Array(1);
const floatWords = new Int32Array(float.buffer);

/** A text that is encoded once and appended often. Its bytes are padded, so that they can be copied four at a time. */
export class Snippet {
	readonly words: DataView;
	readonly length: number;

	constructor(text: string) {
		const padded = encoder.encode(`${text}   `);
		this.words = new DataView(padded.buffer, padded.byteOffset, padded.length);
		this.length = padded.length - 3;
	}
}

/**
 * Builds a text file as chunks of UTF-8. Joining and encoding strings takes several times as long, because a signal
 * repeats its values and the digits of each second.
 */
export class TextBytes {
	#bytes = new Uint8Array(2 * CHUNK_BYTES);
	#words = new DataView(this.#bytes.buffer);
	#length = 0;
	readonly #cachedValues = new Float64Array(2 ** CACHE_BITS).fill(Number.NaN);
	readonly #cachedLengths = new Uint8Array(2 ** CACHE_BITS);
	readonly #cachedTexts = new DataView(new ArrayBuffer(2 ** CACHE_BITS * ENTRY_BYTES));
	/** The start of the second whose texts are cached, in ms. */
	#secondMs = Number.NaN;
	#secondAsNumber = new Snippet("");
	#secondAsUtc = new Snippet("");

	/** Whether the caller should {@link take} the bytes. */
	get isFull(): boolean {
		return this.#length >= CHUNK_BYTES;
	}

	/** Returns the bytes that were appended since the last call. */
	take(): Uint8Array {
		const chunk = this.#bytes.slice(0, this.#length);
		this.#length = 0;
		return chunk;
	}

	text(text: string): void {
		this.#reserve(3 * text.length);
		this.#length += encoder.encodeInto(text, this.#bytes.subarray(this.#length)).written;
	}

	snippet({ length, words }: Snippet): void {
		this.#copy(words, 0, length);
	}

	/** Appends a number as {@link shortNumber} rounds it. */
	number(value: number, precision: ExportedSignal["precision"]): void {
		float[0] = value;
		const hash = Math.imul(floatWords[0]! ^ floatWords[1]!, 0x9e37_79b1) >>> (32 - CACHE_BITS);
		// The text depends on the precision, so each has half of the entries.
		const entry = precision === 32 ? hash | 1 : hash & ~1;
		if (this.#cachedValues[entry] !== value) {
			const text = String(shortNumber(value, precision));
			this.#cachedValues[entry] = value;
			this.#cachedLengths[entry] = text.length;
			for (let at = 0; at < text.length; at++)
				this.#cachedTexts.setUint8(entry * ENTRY_BYTES + at, text.charCodeAt(at));
		}
		this.#copy(this.#cachedTexts, entry * ENTRY_BYTES, this.#cachedLengths[entry]!);
	}

	/** Appends a time as a number of ms. */
	milliseconds(ms: number): void {
		if (!this.#selectSecond(ms)) {
			this.number(ms, 64);
			return;
		}
		this.snippet(this.#secondAsNumber);
		this.#setDigits(this.#length - 3, ms - this.#secondMs);
	}

	/** Appends a time as {@link utcText} formats it. */
	utc(ms: number): void {
		if (!this.#selectSecond(ms)) {
			this.text(utcText(ms));
			return;
		}
		this.snippet(this.#secondAsUtc);
		this.#setDigits(this.#length - 4, ms - this.#secondMs);
	}

	/** Caches the texts of a time's second. Returns false if the time is not one of these with three other digits. */
	#selectSecond(ms: number): boolean {
		if (!Number.isInteger(ms) || ms < 1_000) return false;
		if (ms >= this.#secondMs && ms < this.#secondMs + 1_000) return true;
		this.#secondMs = ms - (ms % 1_000);
		this.#secondAsNumber = new Snippet(String(this.#secondMs));
		this.#secondAsUtc = new Snippet(utcText(this.#secondMs));
		return true;
	}

	#setDigits(at: number, ms: number): void {
		const integer = ms | 0;
		this.#bytes[at] = ZERO + ((integer / 100) | 0);
		this.#bytes[at + 1] = ZERO + (((integer / 10) | 0) % 10);
		this.#bytes[at + 2] = ZERO + (integer % 10);
	}

	#copy(source: DataView, from: number, length: number): void {
		this.#reserve(length + 3);
		const target = this.#words;
		const to = this.#length;
		for (let at = 0; at < length; at += 4) target.setInt32(to + at, source.getInt32(from + at, true), true);
		this.#length = to + length;
	}

	#reserve(count: number): void {
		if (this.#length + count <= this.#bytes.length) return;
		const larger = new Uint8Array(2 * (this.#length + count));
		larger.set(this.#bytes.subarray(0, this.#length));
		this.#bytes = larger;
		this.#words = new DataView(larger.buffer);
	}
}
