import { isAttributeId } from "@sensocto/protocol";

/** Maximum number of attribute ids cached per topic, which keeps the byte comparison short. */
export const MAX_CACHED_ATTRIBUTES = 32;

const QUOTE = 0x22;

/** Cached view. Frames that arrive together share one buffer, so they can share the view. */
let viewed: DataView = new DataView(new ArrayBuffer(0));

/** The byte patterns that identify the frames of one joined topic. */
export class ScanKeys {
	/** The topic as JSON, with the preceding comma. */
	readonly topic: Buffer;
	/** The join reference as JSON, with the opening bracket. */
	readonly joinRef: Buffer;
	/** The topic as 32-bit words. The last word may overlap the previous one. */
	readonly #words: Int32Array;
	readonly #attributes: { readonly bytes: Buffer; readonly id: string }[] = [];

	constructor(topic: string, joinRef: string | number | null) {
		this.topic = Buffer.from(`,${JSON.stringify(topic)}`);
		this.joinRef = Buffer.from(`[${JSON.stringify(joinRef)}`);
		const count = Math.ceil(this.topic.length / 4);
		this.#words = Int32Array.from({ length: count }, (_, k) =>
			this.topic.readInt32LE(Math.min(4 * k, this.topic.length - 4)),
		);
	}

	/** Checks for the topic at an offset in a frame. Topics are long, and this is four times as fast as {@link startsWith}. */
	isTopicAt(bytes: Buffer, at: number): boolean {
		const last = this.topic.length - 4;
		const words = this.#words;
		if (at + last + 4 > bytes.length) return false;
		if (viewed.buffer !== bytes.buffer) viewed = new DataView(bytes.buffer);
		const from = bytes.byteOffset + at;
		const end = words.length - 1;
		for (let k = 0; k < end; k++) if (viewed.getInt32(from + 4 * k, true) !== words[k]) return false;
		return viewed.getInt32(from + last, true) === words[end];
	}

	/** Caches an attribute id that was seen in a fully decoded frame. A valid id needs no escapes. */
	learn(id: unknown): void {
		if (this.#attributes.length >= MAX_CACHED_ATTRIBUTES || this.#attributes.some((known) => known.id === id))
			return;
		if (isAttributeId(id)) this.#attributes.push({ bytes: Buffer.from(id), id });
	}

	/**
	 * Returns the cached attribute id at offset `at`, if a quote follows it. The matching id moves up one place in the
	 * cache, so that frequent ids are found first.
	 */
	attributeAt(bytes: Buffer, at: number): string | null {
		const attributes = this.#attributes;
		for (let k = 0; k < attributes.length; k++) {
			const known = attributes[k]!;
			if (bytes[at + known.bytes.length] !== QUOTE || !startsWith(bytes, at, known.bytes)) continue;
			if (k > 0) {
				attributes[k] = attributes[k - 1]!;
				attributes[k - 1] = known;
			}
			return known.id;
		}
		return null;
	}
}

/** Checks whether `bytes` contains `expected` at offset `at`. */
export function startsWith(bytes: Buffer, at: number, expected: Buffer): boolean {
	const { length } = expected;
	if (at + length > bytes.length) return false;
	for (let k = 0; k < length; k++) if (bytes[at + k] !== expected[k]) return false;
	return true;
}
