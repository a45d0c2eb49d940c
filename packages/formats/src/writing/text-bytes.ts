import type { ExportedSignal } from "./exported-signals.ts";
import { shortNumber, utcText } from "./number-text.ts";

/** Number of bytes from which a chunk is full. */
const CHUNK_BYTES = 131_072;

/** The texts of 2 ** CACHE_BITS numbers are cached. A converter with 12 bits produces no more distinct values. */
const CACHE_BITS = 12;

/** Size of a cache entry in bytes. The longest text of a number has 25 characters, and that of a time has 27. */
const ENTRY_BYTES = 32;

const ZERO = 48;
const NONE = -1;

const encoder = new TextEncoder();
const float = new Float64Array(1);
const floatWords = new Int32Array(float.buffer);

/** The samples of a signal with one number per sample. */
export interface NumberPage {
	readonly times: Float64Array;
	readonly values: Float64Array;
}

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
	readonly #secondAsNumber = { words: new DataView(new ArrayBuffer(ENTRY_BYTES)), length: 0 };
	readonly #secondAsUtc = { words: new DataView(new ArrayBuffer(ENTRY_BYTES)), length: 0 };
	/** Positions in the current row. Those of its ms digits and of its number are {@link NONE} until it has them. */
	readonly #row = { start: 0, utcDigits: NONE, msDigits: NONE, numberStart: NONE, numberEnd: NONE };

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
		const entry = this.#entryOf(value, precision);
		this.#row.numberStart = this.#length;
		this.#copy(this.#cachedTexts, entry * ENTRY_BYTES, this.#cachedLengths[entry]!);
		this.#row.numberEnd = this.#length;
	}

	/** Appends a time as a number of ms. */
	milliseconds(ms: number): void {
		if (!this.#selectSecond(ms)) {
			this.number(ms, 64);
			return;
		}
		this.snippet(this.#secondAsNumber);
		this.#row.msDigits = this.#length - 3;
		setDigits(this.#bytes, this.#row.msDigits, ms - this.#secondMs);
	}

	/** Appends a time as {@link utcText} formats it. */
	utc(ms: number): void {
		if (!this.#selectSecond(ms)) {
			this.text(utcText(ms));
			return;
		}
		this.snippet(this.#secondAsUtc);
		this.#row.utcDigits = this.#length - 4;
		setDigits(this.#bytes, this.#row.utcDigits, ms - this.#secondMs);
	}

	/** Marks the start of a row for {@link repeatRow}. */
	startRow(): void {
		const row = this.#row;
		row.start = this.#length;
		row.utcDigits = NONE;
		row.msDigits = NONE;
		row.numberStart = NONE;
	}

	/**
	 * Appends a copy of the current row for each following sample of the same second, with that sample's time and value.
	 * The row must be that of the sample before `from`, and vary only in its time and its last number. It is not copied
	 * unless {@link milliseconds} wrote that time as an integer.
	 *
	 * @returns The index of the first sample that has no row yet.
	 */
	repeatRow({ times, values }: NumberPage, from: number, precision: ExportedSignal["precision"]): number {
		const { msDigits, numberEnd, numberStart, start, utcDigits } = this.#row;
		if (msDigits === NONE || numberStart < msDigits || !Number.isFinite(values[from - 1])) return from;
		const secondMs = this.#secondMs;
		const headLength = numberStart - start;
		const tailLength = this.#length - numberEnd;
		let index = from;
		for (; index < times.length && !this.isFull; index++) {
			const ms = times[index]! - secondMs;
			const value = values[index]!;
			if (!(ms >= 0 && ms < 1_000 && Number.isInteger(ms) && Number.isFinite(value))) break;
			const entry = this.#entryOf(value, precision);
			const numberLength = this.#cachedLengths[entry]!;
			this.#reserve(headLength + numberLength + tailLength + 3);
			const words = this.#words;
			const at = this.#length;
			copyWords(words, start, words, at, headLength);
			setDigits(this.#bytes, at + msDigits - start, ms);
			if (utcDigits !== NONE) setDigits(this.#bytes, at + utcDigits - start, ms);
			copyWords(this.#cachedTexts, entry * ENTRY_BYTES, words, at + headLength, numberLength);
			copyWords(words, numberEnd, words, at + headLength + numberLength, tailLength);
			this.#length = at + headLength + numberLength + tailLength;
		}
		return index;
	}

	/** Returns the cache entry with the text of a number. */
	#entryOf(value: number, precision: ExportedSignal["precision"]): number {
		float[0] = value;
		const hash = Math.imul(floatWords[0]! ^ floatWords[1]!, 0x9e37_79b1) >>> (32 - CACHE_BITS);
		// The text depends on the precision, so each has half of the entries.
		const entry = precision === 32 ? hash | 1 : hash & ~1;
		if (this.#cachedValues[entry] !== value) {
			const text = String(shortNumber(value, precision));
			this.#cachedValues[entry] = value;
			this.#cachedLengths[entry] = setAscii(this.#cachedTexts, entry * ENTRY_BYTES, text);
		}
		return entry;
	}

	/** Caches the texts of a time's second. Returns false if the time is not one of these with three other digits. */
	#selectSecond(ms: number): boolean {
		if (!Number.isInteger(ms) || ms < 1_000) return false;
		if (ms >= this.#secondMs && ms < this.#secondMs + 1_000) return true;
		this.#secondMs = ms - (ms % 1_000);
		this.#secondAsNumber.length = setAscii(this.#secondAsNumber.words, 0, String(this.#secondMs));
		this.#secondAsUtc.length = setAscii(this.#secondAsUtc.words, 0, utcText(this.#secondMs));
		return true;
	}

	#copy(source: DataView, from: number, length: number): void {
		this.#reserve(length + 3);
		copyWords(source, from, this.#words, this.#length, length);
		this.#length += length;
	}

	#reserve(count: number): void {
		if (this.#length + count <= this.#bytes.length) return;
		const larger = new Uint8Array(2 * (this.#length + count));
		larger.set(this.#bytes.subarray(0, this.#length));
		this.#bytes = larger;
		this.#words = new DataView(larger.buffer);
	}
}

/** Copies four bytes at a time, so it may read and overwrite up to three bytes too many. */
function copyWords(source: DataView, from: number, target: DataView, to: number, length: number): void {
	for (let at = 0; at < length; at += 4) target.setInt32(to + at, source.getInt32(from + at, true), true);
}

/** Writes an integer below 1 000 as three digits. */
function setDigits(bytes: Uint8Array, at: number, ms: number): void {
	const integer = ms | 0;
	bytes[at] = ZERO + ((integer / 100) | 0);
	bytes[at + 1] = ZERO + (((integer / 10) | 0) % 10);
	bytes[at + 2] = ZERO + (integer % 10);
}

/** Writes an ASCII text, and returns its length. */
function setAscii(target: DataView, at: number, text: string): number {
	for (let index = 0; index < text.length; index++) target.setUint8(at + index, text.charCodeAt(index));
	return text.length;
}
