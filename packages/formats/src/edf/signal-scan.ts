import type { SamplePage } from "../writing/exported-signals.ts";
import type { FileSampling } from "../writing/nominal-rate.ts";
import { type Grid, Slots } from "../writing/sample-grid.ts";
import { ScaleFinder } from "./value-scale.ts";

/** A period without samples, in ms since the start of the file. */
export interface Gap {
	readonly fromMs: number;
	toMs: number;
}

/** A signal with its slots, and their number per record. */
type Channel = FileSampling & { readonly grid: Grid; readonly samples: number; readonly stepMs: number };

/** Maximum number of gaps per signal. Further gaps are merged into the last one. */
const MAX_GAPS = 10_000;

/** Finds a signal's range of values, its gaps and the records that it fills. */
export class SignalScan {
	readonly finder: ScaleFinder;
	readonly gaps: Gap[] = [];
	/** Number of slots up to and including the last sample. */
	end = 0;
	/** Number of samples that share a slot with an earlier one. */
	dropped = 0;
	readonly #channel: Channel;
	readonly #slots: Slots;
	readonly #records: Set<number>;
	/** The first slot after the record of the last sample. */
	#recordEnd = 0;

	/** @param records Receives the indices of the records that have samples. */
	constructor(channel: Channel, records: Set<number>) {
		this.finder = new ScaleFinder(channel.signal.precision as 32 | 64, channel.fileHz);
		this.#channel = channel;
		this.#slots = new Slots(channel.grid);
		this.#records = records;
	}

	add({ times, values }: SamplePage): void {
		const slots = this.#slots.of(times);
		for (let index = 0; index < slots.length; index++) {
			const slot = slots[index]!;
			const value = values[index] as number;
			if (!Number.isFinite(value)) continue;
			this.finder.add(value);
			if (slot < this.end) this.dropped++;
			else if (slot > this.end) this.#addGap(slot);
			if (slot >= this.#recordEnd) this.#addRecord(slot);
			this.end = slot + 1;
		}
	}

	#addGap(slot: number): void {
		const { stepMs } = this.#channel;
		if (this.gaps.length < MAX_GAPS) this.gaps.push({ fromMs: this.end * stepMs, toMs: slot * stepMs });
		else this.gaps.at(-1)!.toMs = slot * stepMs;
	}

	#addRecord(slot: number): void {
		const { samples } = this.#channel;
		const record = Math.floor(slot / samples);
		this.#records.add(record);
		this.#recordEnd = (record + 1) * samples;
	}
}
