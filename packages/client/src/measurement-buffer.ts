import type { Measurement } from "@sensocto/protocol";
import { Fifo } from "./durable/fifo.ts";

/** This many plain numbers count as one measurement, because they are small and a waveform has many of them. */
const NUMBERS_PER_MEASUREMENT = 16;

/** A bounded FIFO buffer of measurements that drops the oldest when it is full. */
export class MeasurementBuffer {
	readonly #maxWeight: number;
	readonly #items = new Fifo<Measurement>();
	#weight = 0;

	/** @param limit Maximum number of measurements; see {@link NUMBERS_PER_MEASUREMENT}. */
	constructor(limit: number) {
		this.#maxWeight = limit * NUMBERS_PER_MEASUREMENT;
	}

	get size(): number {
		return this.#items.size;
	}

	/** Adds a measurement. Returns how many of the oldest were dropped to make room. */
	add(measurement: Measurement): number {
		this.#items.push(measurement);
		this.#weight += weightOf(measurement);
		let dropped = 0;
		for (; this.#weight > this.#maxWeight; dropped++) this.#shift();
		return dropped;
	}

	/** Removes and returns up to `count` measurements, oldest first. */
	take(count: number): Measurement[] {
		return Array.from({ length: Math.min(count, this.size) }, () => this.#shift());
	}

	#shift(): Measurement {
		const oldest = this.#items.shift()!;
		this.#weight -= weightOf(oldest);
		return oldest;
	}
}

function weightOf({ payload }: Measurement): number {
	return typeof payload === "number" ? 1 : NUMBERS_PER_MEASUREMENT;
}
