import type { SealedRow } from "./flush.ts";
import type { SensorHandle } from "./sensor-handle.ts";

/**
 * Keeps the samples of one numbered batch out of the queue while they are appended over several turns of the event loop.
 * A flush in between would store them without the batch's number. Rows that are never committed are discarded.
 */
export class HeldRows {
	readonly #sensor: SensorHandle;
	readonly #rows: SealedRow[] = [];

	constructor(sensor: SensorHandle) {
		this.#sensor = sensor;
	}

	/** Calls `append`, and holds the samples that it appends for the sensor. Its other samples are queued as usual. */
	collect(append: () => void): void {
		this.#seal();
		this.#sensor.heldRows = this.#rows;
		try {
			append();
		} finally {
			this.#seal();
			this.#sensor.heldRows = null;
		}
	}

	/** Queues the rows. Add the batch's barrier in the same turn of the event loop. */
	commit(): void {
		for (const row of this.#rows.splice(0)) this.#sensor.queue.enqueue(row);
	}

	#seal(): void {
		for (const series of this.#sensor.allSeries) series.seal();
	}
}
