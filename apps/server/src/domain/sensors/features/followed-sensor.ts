import type { Attribute } from "../../samples/attribute.ts";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import { isSourceState, isWatched } from "./feature-streams.ts";
import { FollowedAttribute, type StreamListener } from "./followed-attribute.ts";

/** Maximum age of a sample when it is read, in ms. Devices may buffer samples for 25 s. */
const MAX_AGE_MS = 60_000;

/**
 * Reads those attributes of one sensor that novelty detection applies to.
 *
 * Invariants:
 * 1. An attribute whose read throws is excluded from then on, and the listener is notified. The others are still read.
 * 2. An attribute without new samples costs one comparison.
 */
export class FollowedSensor {
	readonly #store: AttributeStore;
	#version = -1;
	#attributes: FollowedAttribute[] = [];
	#excluded: Set<Attribute> | null = null;

	/** @param fromStart Whether to report the samples that are already in the rings. */
	constructor(sensorId: string, store: AttributeStore, fromStart: boolean) {
		this.#store = store;
		this.#refresh(sensorId, fromStart);
	}

	/**
	 * Reports each attribute's new samples or the duration of its silence. `now` is server time in ms.
	 *
	 * @param startMs Device time before which samples are skipped.
	 */
	read(
		record: SensorRecord,
		listener: StreamListener,
		now: number,
		startMs = Number.NEGATIVE_INFINITY,
	): void {
		if (this.#version !== this.#store.version) this.#refresh(record.id, false);
		const pace = record.status === "online" ? record.sensor?.sentPace : undefined;
		const windowMs = pace === undefined || pace.paused ? null : pace.recommended_batch_window;
		let offsetMs: number | null | undefined;
		for (const followed of this.#attributes) {
			// The plausible range depends on the unit, so the reader is recreated in the next round.
			if (followed.unit !== followed.attribute.meta.unit) this.#version = -1;
			try {
				const { hasNewSamples } = followed;
				if (hasNewSamples) {
					if (offsetMs === undefined) offsetMs = record.clockOffsetMs;
					followed.read(listener, Math.max(startMs, now - (offsetMs ?? followed.lagMs) - MAX_AGE_MS));
				}
				if (windowMs === null) followed.resetSilence(now);
				else if (hasNewSamples) followed.recordArrival(windowMs);
				else if (followed.attribute.ring.lastTime >= startMs) followed.silent(listener, now, windowMs);
			} catch (error) {
				// Crashing here would recur after every restart, until the supervisor of all sensors failed too.
				this.#exclude(followed);
				listener.recordUnmonitored(record.id, followed.attribute.id, String(error));
			}
		}
	}

	#refresh(sensorId: string, fromStart: boolean): void {
		this.#version = this.#store.version;
		const known = new Map(this.#attributes.map((followed) => [followed.attribute, followed]));
		this.#attributes = [];
		for (const attribute of this.#store.values()) {
			if (!isWatched(attribute.type) || isSourceState(attribute) || this.#excluded?.has(attribute)) continue;
			const followed = known.get(attribute);
			const isSame = followed?.unit === attribute.meta.unit;
			this.#attributes.push(isSame ? followed : new FollowedAttribute(sensorId, attribute, fromStart));
		}
	}

	#exclude(followed: FollowedAttribute): void {
		// Replace the array, so that the current round continues to iterate over the old one.
		this.#attributes = this.#attributes.filter((other) => other !== followed);
		this.#excluded ??= new Set();
		this.#excluded.add(followed.attribute);
	}
}
