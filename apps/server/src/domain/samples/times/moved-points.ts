import { MINUTE_MS } from "@sensocto/protocol";
import type { Sample } from "../attribute.ts";

/** Number of values retained. InfluxDB's clients write 1 000 points per request by default. */
const MAX_VALUES = 2_048;

/** How long a value is retained, in ms. InfluxDB's clients retry for three minutes by default. */
const RETAINED_MS = 5 * MINUTE_MS;

/** The values of one timestamp, and the frame and arrival time of the last one. */
interface Point {
	readonly values: Set<number | string>;
	frame: number;
	arrived: number;
}

/**
 * Remembers the recent points of line protocol that were stored at another time than their timestamp. Their new times
 * depended on their neighbours, so a retried request could not find them in the ring.
 */
export class MovedPoints {
	readonly #byTimestamp = new Map<number, Point>();
	#count = 0;

	/** Returns whether an earlier frame had this timestamp and value. */
	has(reported: number, sample: Sample, frame: number): boolean {
		const point = this.#byTimestamp.get(reported);
		return point !== undefined && point.frame !== frame && point.values.has(keyOf(sample));
	}

	/** Records a point, and forgets the oldest ones. */
	add(reported: number, sample: Sample, frame: number, arrived: number): void {
		const point = this.#byTimestamp.get(reported) ?? { values: new Set(), frame, arrived };
		const key = keyOf(sample);
		if (!point.values.has(key)) this.#count++;
		point.values.add(key);
		point.frame = frame;
		point.arrived = arrived;
		this.#byTimestamp.set(reported, point);
		for (const [timestamp, oldest] of this.#byTimestamp) {
			if (this.#count <= MAX_VALUES && arrived - oldest.arrived < RETAINED_MS) break;
			this.#byTimestamp.delete(timestamp);
			this.#count -= oldest.values.size;
		}
	}
}

function keyOf(sample: Sample): number | string {
	return typeof sample === "number" ? sample : JSON.stringify(sample);
}
