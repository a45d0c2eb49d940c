import type { JsonValue } from "@sensocto/protocol";
import type { Sample } from "../attribute.ts";
import type { AttributeRing } from "../attribute-ring.ts";

/** Number of samples with one timestamp among which a repeated point is searched. */
const MAX_SEARCHED = 64;

/** Recognises samples that a device sends again, as long as the originals are in memory. */
export class ResentSamples {
	/** Ring position of the original of the last sample, or -1 if that sample was new. */
	position = -1;
	readonly #ring: AttributeRing<number | JsonValue>;
	/** The timestamp of the last resent sample. */
	#sent = Number.NaN;

	constructor(ring: AttributeRing<number | JsonValue>) {
		this.#ring = ring;
	}

	/** Whether the device is resending older samples, and has not reached the newest one yet. */
	get isUnderway(): boolean {
		return this.position >= 0 && this.position + 1 < this.#ring.head;
	}

	/**
	 * Returns whether a sample repeats one in the ring, and sets {@link position}.
	 *
	 * @param first The ring position of the first sample with this timestamp, if samples share timestamps.
	 */
	find(sent: number, sample: Sample, first: number | undefined): boolean {
		const continues = this.position >= 0 && sent === this.#sent;
		const expected = continues ? this.position + 1 : -1;
		const own = first ?? this.#positionOf(sent);
		this.#sent = sent;
		this.position = [expected, own].find((position) => this.#matches(position, sample)) ?? -1;
		return this.position >= 0;
	}

	/** Like {@link find}, among the sample at position `first` and the newest ones after it. */
	findFrom(first: number, sample: Sample): boolean {
		const from = Math.max(first, this.#ring.head - MAX_SEARCHED);
		for (this.position = this.#ring.head - 1; this.position >= from; this.position--)
			if (this.#matches(this.position, sample)) return true;
		this.position = this.#matches(first, sample) ? first : -1;
		return this.position >= 0;
	}

	/** Returns whether the ring has a sample at a time. */
	isTaken(time: number): boolean {
		return this.#positionOf(time) >= 0;
	}

	#positionOf(time: number): number {
		const position = this.#ring.positionAt(time);
		return position < this.#ring.head && this.#ring.timeAt(position) === time ? position : -1;
	}

	#matches(position: number, sample: Sample): boolean {
		const ring = this.#ring;
		if (position < ring.tail || position >= ring.head) return false;
		if (!(sample instanceof Float64Array)) return isEqual(ring.valueAt(position), sample);
		return sample.every((value, k) => isEqual(ring.valueAt(position, k), value));
	}
}

/** Returns whether two values are equal, allowing for a stored number having been rounded to 32 bits. */
export function isEqual(stored: Sample, value: Sample): boolean {
	if (typeof stored !== "number" || typeof value !== "number")
		return JSON.stringify(stored) === JSON.stringify(value);
	return Object.is(stored, value) || stored === Math.fround(value);
}
