import { HOUR_MS } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { SeedWarmer } from "../../bio/predictive-load-balancer.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";

/** Dependencies of {@link HistoryWarmer}. */
export interface HistoryWarmerContext {
	readonly clock: Clock;
	readonly registry: Registry<SensorRecord>;
	readonly history: Pick<HistoryPart, "warm">;
}

/** Length of the time range that a sensor's chart view (lens) shows initially, in ms. */
const RANGE_MS = HOUR_MS;

/** Minimum time before a sensor is prefetched again, in ms. */
const WARM_MS = 600_000;

/** Maximum number of queued sensors. Further requests are dropped. */
const MAX_WAITING = 100;

/** Points to read per attribute. */
const POINTS = 1_000;

/**
 * Prefetches the last hour of sensors that are likely to be opened next, to warm the database cache.
 *
 * Reads one attribute at a time and does not repeat a sensor soon. After a failure, the sensor opens at normal speed.
 */
export class HistoryWarmer implements SeedWarmer {
	readonly #context: HistoryWarmerContext;
	readonly #warmUntil = new Map<string, number>();
	readonly #waiting = new Set<string>();
	#isWorking = false;

	constructor(context: HistoryWarmerContext) {
		this.#context = context;
	}

	warm(sensorId: string): void {
		const now = this.#context.clock.monotonic();
		if ((this.#warmUntil.get(sensorId) ?? 0) > now || this.#waiting.size >= MAX_WAITING) return;
		this.#waiting.add(sensorId);
		if (!this.#isWorking) void this.#work();
	}

	async #work(): Promise<void> {
		this.#isWorking = true;
		for (const sensorId of this.#waiting) {
			this.#waiting.delete(sensorId);
			this.#forgetOld();
			this.#warmUntil.set(sensorId, this.#context.clock.monotonic() + WARM_MS);
			try {
				await this.#read(sensorId);
			} catch {
				// Prefetching is optional. If the database is still unavailable or busy when a client opens the sensor, that
				// request reports the error.
			}
		}
		this.#isWorking = false;
	}

	async #read(sensorId: string): Promise<void> {
		const { clock, history, registry } = this.#context;
		const record = registry.lookup(sensorId);
		const live = Array.from(record?.store?.values() ?? [], ({ id }) => id);
		const known = record?.lastSummary?.attributes.map(({ attribute_id }) => attribute_id) ?? [];
		const toMs = clock.now();
		for (const attributeId of live.length > 0 ? live : known) {
			await history.warm({ sensorId, attributeId, fromMs: toMs - RANGE_MS, toMs, maxPoints: POINTS });
		}
	}

	#forgetOld(): void {
		const now = this.#context.clock.monotonic();
		for (const [sensorId, until] of this.#warmUntil) {
			if (until > now) return;
			this.#warmUntil.delete(sensorId);
		}
	}
}
