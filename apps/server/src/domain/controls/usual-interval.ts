import { BoundedMap, MINUTE_MS, type SensorSummary, typeOfAttribute } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { type LastSamples, storedInterval } from "../thresholds/stored-interval.ts";

const MAX_CACHED = 1_000;

/** Estimates how often devices are awake. */
export class UsualIntervals {
	readonly #clock: Clock;
	/** A dragged slider must not read the history for each value. */
	readonly #stored = new BoundedMap<string, { readonly until: number; readonly ms: Promise<number> }>(
		MAX_CACHED,
	);

	constructor(clock: Clock) {
		this.#clock = clock;
	}

	/**
	 * Returns the usual time between a device's messages in ms, or 0 if it is unknown. It is that of its most frequent
	 * signal, or of its requests. Memory has no intervals of a device that connects for each message, but the history does.
	 */
	async of(
		record: SensorRecord,
		{ attributes }: SensorSummary,
		open: (attributeId: string) => LastSamples,
	): Promise<number> {
		const requestMs = record.lastRequest?.intervalMs ?? 0;
		const known = attributes.filter((each) => {
			const isStated = typeof record.store?.get(each.attribute_id)?.meta.samplingRateHz === "number";
			return (each.rate_hz > 0 || isStated) && typeOfAttribute(each).delivery !== "event";
		});
		if (known.length > 0) return Math.max(requestMs, Math.min(...known.map((each) => each.interval_ms)));
		const reported = attributes.flatMap(({ attribute_id, last_value }) =>
			last_value === null ? [] : { id: attribute_id, at: last_value.timestamp },
		);
		const [latest] = reported.sort((a, b) => b.at - a.at);
		if (latest === undefined) return requestMs;
		const now = this.#clock.monotonic();
		const key = `${latest.at} ${record.id}`;
		let stored = this.#stored.get(key);
		if (stored === undefined || stored.until < now) {
			const ms = storedInterval(open(latest.id), latest.at).then(
				(found) => found ?? 0,
				() => 0,
			);
			stored = { ms, until: now + MINUTE_MS };
			this.#stored.set(key, stored);
		}
		return Math.max(requestMs, await stored.ms);
	}
}
