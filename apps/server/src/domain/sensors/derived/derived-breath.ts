import { evenTime } from "@sensocto/formats";
import { MIN_BREATHING_HZ } from "@sensocto/results";
import { TimedBreaths } from "@sensocto/signals";
import type { Attribute } from "../../samples/attribute.ts";
import type { SampleBlock } from "../../samples/sample-block.ts";
import { type Derivation, type DerivedSink, derivedMetadata } from "./derivation.ts";

/** Interval between breathing rate samples, in ms. */
const RATE_INTERVAL_MS = 1_000;

/** Derives breaths per minute from a respiration waveform. Emits NaN while the signal does not support a value. */
export class DerivedBreath implements Derivation {
	readonly #sink: DerivedSink;
	readonly #rate;
	readonly #respiration: Attribute;
	readonly #breaths = new TimedBreaths();
	#lastRate = Number.POSITIVE_INFINITY;
	#measuredAt = Number.NEGATIVE_INFINITY;
	#isEmitting = false;

	constructor(respiration: Attribute, sink: DerivedSink) {
		this.#sink = sink;
		this.#rate = derivedMetadata(respiration, "rate", "breathing_rate", "Breathing rate", 1);
		this.#respiration = respiration;
	}

	/** The start of its values depends on the attribute's interval. */
	get needsSingleSamples(): boolean {
		return !this.#isEmitting;
	}

	process({ count, times, values }: SampleBlock, position: number, arrived: number): void {
		const isLate = position + count !== this.#respiration.ring.head;
		if (isLate) return;
		for (let k = 0; k < count; k++) this.#add(times[k]!, values[k]!, arrived);
	}

	#add(time: number, value: number, arrived: number): void {
		const pace = this.#respiration.packetPace;
		this.#measuredAt = pace === null ? time : evenTime(this.#measuredAt, time, pace);
		this.#breaths.push(this.#measuredAt, value);
		// The first sample, or a clock that was set back, starts the schedule.
		this.#lastRate = Math.min(this.#lastRate, time);
		if (time - this.#lastRate < RATE_INTERVAL_MS) return;
		this.#lastRate = time;
		this.#isEmitting ||= this.#respiration.intervalMs <= 1_000 / MIN_BREATHING_HZ;
		if (this.#isEmitting) this.#sink(this.#rate, time, this.#breaths.rate ?? Number.NaN, arrived);
	}
}
