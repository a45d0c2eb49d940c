import type { Measurement } from "@sensocto/protocol";
import { Fifo } from "./fifo.ts";
import { measurementBytes, type WaitingSample } from "./waiting-sample.ts";

/** Order in which samples are dropped on overflow: waveforms first, events last. */
const DROP_ORDER = { waveform: 0, value: 1, event: 2 } as const;

/** The waiting samples of one attribute. */
interface Waiting {
	readonly samples: Fifo<WaitingSample>;
	/** `order` of the newest sample with an `event`, even if it has since been removed; -1 if there was none. */
	lastEvent: number;
}

/**
 * Samples that are not in a batch yet, with one queue per attribute.
 *
 * 1. An attribute's samples are taken in recording order. Taking an event also takes the samples before it.
 * 2. A batch takes samples from all attributes in turn. After a long outage, slow attributes therefore catch up in
 *    the first batch and do not wait behind a waveform.
 * 3. On overflow, the oldest waveform sample is dropped first, then the oldest other value. A sample with an `event`
 *    is dropped only if there is no other candidate.
 */
export class SampleBacklog {
	readonly #isWaveform: (attributeId: string) => boolean;
	readonly #queues = new Map<string, Waiting>();
	#order = 0;
	#size = 0;
	#bytes = 0;

	constructor(isWaveform: (attributeId: string) => boolean) {
		this.#isWaveform = isWaveform;
	}

	get size(): number {
		return this.#size;
	}

	/** Upper bound on the samples' size as JSON, in bytes. */
	get bytes(): number {
		return this.#bytes;
	}

	/** @param isUrgent whether {@link take} treats the sample as an event. */
	add(measurement: Measurement, isUrgent = false): void {
		const id = measurement.attribute_id;
		let queue = this.#queues.get(id);
		if (!queue) {
			queue = { samples: new Fifo(), lastEvent: -1 };
			this.#queues.set(id, queue);
		}
		const sample = { measurement, order: this.#order++, bytes: measurementBytes(measurement) };
		queue.samples.push(sample);
		if (isUrgent || measurement.event !== undefined) queue.lastEvent = sample.order;
		this.#size += 1;
		this.#bytes += sample.bytes;
	}

	/** Inserts the samples from a saved state before all current samples. */
	restore(measurements: readonly Measurement[]): void {
		const later = this.toArray();
		this.#queues.clear();
		this.#size = 0;
		this.#bytes = 0;
		for (const measurement of [...measurements, ...later]) this.add(measurement);
	}

	/**
	 * Removes and returns up to `count` samples in recording order. Their total size is at most `maxBytes`, except that
	 * the first sample is always taken.
	 *
	 * @param isUrgent if given, only events are taken: samples with an `event`, the earlier samples of their
	 * attributes, and all samples of attributes for which it returns true.
	 */
	take(count: number, maxBytes: number, isUrgent?: (attributeId: string) => boolean): WaitingSample[] {
		const taken: WaitingSample[] = [];
		let bytes = 0;
		for (let before = -1; taken.length > before;) {
			before = taken.length;
			for (const [id, queue] of this.#queues) {
				const next = queue.samples.peek()!;
				if (isUrgent && next.order > queue.lastEvent && !isUrgent(id)) continue;
				if (taken.length === count || (taken.length > 0 && bytes + next.bytes > maxBytes)) {
					return sorted(taken);
				}
				taken.push(this.#shift(id, queue));
				bytes += next.bytes;
			}
		}
		return sorted(taken);
	}

	/** Removes and returns the least important sample, or undefined if the backlog is empty. */
	evict(): WaitingSample | undefined {
		let victim: { id: string; queue: Waiting; rank: number; order: number } | undefined;
		for (const [id, queue] of this.#queues) {
			const { measurement, order } = queue.samples.peek()!;
			const rank = this.#rank(measurement);
			if (!victim || rank < victim.rank || (rank === victim.rank && order < victim.order)) {
				victim = { id, queue, rank, order };
			}
		}
		return victim && this.#shift(victim.id, victim.queue);
	}

	/** Returns all samples in recording order. */
	toArray(): Measurement[] {
		const all = [...this.#queues.values()].flatMap(({ samples }) => samples.toArray());
		return sorted(all).map((sample) => sample.measurement);
	}

	#rank({ attribute_id, event }: Measurement): number {
		if (event !== undefined) return DROP_ORDER.event;
		return this.#isWaveform(attribute_id) ? DROP_ORDER.waveform : DROP_ORDER.value;
	}

	/** Removes the oldest sample from a non-empty queue, and deletes the queue if it becomes empty. */
	#shift(id: string, { samples }: Waiting): WaitingSample {
		const sample = samples.shift()!;
		if (samples.size === 0) this.#queues.delete(id);
		this.#size -= 1;
		this.#bytes -= sample.bytes;
		return sample;
	}
}

function sorted(samples: WaitingSample[]): WaitingSample[] {
	return samples.sort((a, b) => a.order - b.order);
}
