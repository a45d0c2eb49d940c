import { Position } from "../writing/merged-rows.ts";
import { Slots } from "../writing/sample-grid.ts";
import type { EdfKind } from "./edf-kind.ts";
import type { PlannedSignal } from "./record-plan.ts";

/** Encodes one signal's part of each record, in ascending order. */
export class RecordEncoder {
	readonly #planned: PlannedSignal;
	readonly #width: number;
	readonly #position: Position;
	readonly #grid: Slots;
	/** The slots of the current page. */
	#slots: Float64Array = new Float64Array(0);
	readonly #digits: Int32Array;
	readonly #padding: number;

	constructor(planned: PlannedSignal, { width }: EdfKind) {
		const { grid, samples, scale, signal } = planned;
		this.#planned = planned;
		this.#width = width;
		this.#position = new Position(signal);
		this.#grid = new Slots(grid);
		this.#padding = scale.resting === undefined ? scale.digitalMin : scale.digitise(scale.resting);
		this.#digits = new Int32Array(samples).fill(this.#padding);
	}

	/** Adds the current page's samples to a record. Returns false if the next page may have more. */
	fill(record: number): boolean {
		const { samples, scale } = this.#planned;
		const position = this.#position;
		const { values } = position.page;
		const [slots, digits] = [this.#slots, this.#digits];
		const first = record * samples;
		let { index } = position;
		for (; index < slots.length && slots[index]! < first + samples; index++) {
			const value = values[index] as number;
			if (Number.isFinite(value)) digits[slots[index]! - first] = scale.digitise(value);
		}
		position.index = index;
		return !position.needsPage;
	}

	/** Loads the next page. */
	async turn(): Promise<void> {
		await this.#position.turn();
		if (this.#position.index === 0) this.#slots = this.#grid.of(this.#position.page.times);
	}

	/** Writes the record's samples to `bytes`, starts the next record, and returns their size. */
	moveTo(bytes: Uint8Array, start: number): number {
		const [digits, width] = [this.#digits, this.#width];
		for (let sample = 0, at = start; sample < digits.length; sample++, at += width) {
			const digital = digits[sample]!;
			bytes[at] = digital;
			bytes[at + 1] = digital >> 8;
			if (width === 3) bytes[at + 2] = digital >> 16;
		}
		digits.fill(this.#padding);
		return digits.length * width;
	}

	close(): Promise<void> {
		return this.#position.close();
	}
}
