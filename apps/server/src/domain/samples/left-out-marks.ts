import type { GapReason } from "@sensocto/protocol";

/** A gap up to this length in ms is never a hole. */
export const MIN_HOLE_MS = 1_000;

/** The gap reason that viewers receive for a marked sample. */
export const LEFT_OUT: GapReason = "left out while the server was busy";

/** Maximum number of marks per ring. The oldest are dropped first. */
const MAX_MARKS = 16;

/**
 * Marks the samples that follow a gap caused by a pause that the server requested. Each mark is the sample's position
 * in the attribute's ring buffer.
 */
export class LeftOutMarks {
	readonly #positions: number[] = [];

	/** Marks the newest sample. */
	add(position: number): void {
		this.#positions.push(position);
		if (this.#positions.length > MAX_MARKS) this.#positions.shift();
	}

	/** Shifts the marks at or after `position`, where a late sample has been inserted. */
	insertedAt(position: number): void {
		for (let k = 0; k < this.#positions.length; k++)
			if (this.#positions[k]! >= position) this.#positions[k]!++;
	}

	/** Returns whether the sample at a position is marked. */
	has(position: number): boolean {
		return this.#positions.includes(position);
	}

	/** Returns the first marked position in [from, before), or undefined if there is none. */
	first(from: number, before: number): number | undefined {
		return this.#positions.find((position) => position >= from && position < before);
	}
}
