import type { TimeCorrection } from "@sensocto/protocol";
import { AttributeStore } from "../../domain/samples/attribute-store.ts";
import { DeviceClock } from "../../domain/samples/times/device-clock.ts";
import { SERVER_CLOCK, type TimeSource } from "../../domain/samples/times/sample-clock.ts";
import { timeCorrections } from "../../domain/samples/times/time-corrections.ts";
import type { ReadSample } from "../../domain/sensors/live/frame-reader.ts";
import type { PendingFrame } from "../../domain/sensors/live/pending-frame.ts";

/** Assigns times to the samples of a preview, with the code that does so for a live sensor. */
export class PreviewTimes {
	readonly #clock: DeviceClock;
	readonly #store = new AttributeStore();

	/** @param offsetMs The known offset of the device's clock, before corrections. */
	constructor(offsetMs = 0) {
		this.#clock = new DeviceClock(offsetMs);
	}

	/** How the times so far differ from their timestamps. */
	get corrections(): TimeCorrection[] {
		return timeCorrections(this.#clock, this.#store.values());
	}

	/**
	 * Returns a frame's samples with their times, without the duplicates.
	 *
	 * @param source Null if the samples get their arrival time.
	 */
	assign(
		{ registrations, rounds, samples }: PendingFrame,
		arrived: number,
		source: TimeSource | null,
	): ReadSample[] {
		for (const { metadata, type } of registrations)
			this.#store.define(metadata.attribute_id, type, {
				unit: null,
				displayName: null,
				samplingRateHz: metadata.sampling_rate_stated ? metadata.sampling_rate : null,
				provenance: "real",
				derivedFrom: null,
			});
		this.#clock.source = source ?? this.#clock.source;
		const clock = source === null ? SERVER_CLOCK : this.#clock;
		clock.resolve(samples, arrived);
		const placed: ReadSample[] = [];
		for (const each of samples) {
			const attribute = this.#store.get(each.attributeId)!;
			const time = attribute.times.place(each, { arrived, clock, rounds });
			if (typeof time !== "number") continue;
			attribute.append(time, each.sample, arrived);
			placed.push({ ...each, time });
		}
		return placed;
	}
}
