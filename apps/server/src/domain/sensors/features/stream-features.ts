import type { Ref, Scope, Worker } from "@sensocto/supervision";
import type { NoveltyDetector } from "../../../bio/novelty-detector.ts";
import { everyWhile } from "../../../infrastructure/idle-timers.ts";
import type { AttributeStore } from "../../samples/attribute-store.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { Sources } from "../../sensor-index/sources.ts";
import { FollowedSensor } from "./followed-sensor.ts";

/** Dependencies of {@link StreamFeatures}. */
export interface StreamFeaturesContext {
	readonly registry: Registry<SensorRecord>;
	readonly novelty: Ref<NoveltyDetector>;
	readonly sources?: Pick<Sources, "onRestart" | "startOf">;
}

/** Number of slices in one round over all live sensors. */
const SLICES = 10;

/** Interval between slices in ms, so that each sensor is read once per second. */
const SLICE_MS = 100;

/** Placeholder used instead of a reader while a sensor has no samples. Most idle sensors never need a reader. */
const NOTHING_YET = "nothing yet";

/**
 * Reads the samples of live sensors once per second and passes their values to the NoveltyDetector.
 *
 * It uses its own cursors, so it never blocks the hot path, and it reads nothing while the detector is down. Events,
 * structured values, poses and locations are skipped. No reader is created for a sensor that has never sent a sample.
 */
export class StreamFeatures implements Worker {
	readonly #context: StreamFeaturesContext;
	/** Weak, so that a reader is garbage-collected with its store. */
	readonly #followed = new WeakMap<AttributeStore, FollowedSensor | typeof NOTHING_YET>();
	#round: SensorRecord[] = [];
	#slice = 0;

	constructor(context: StreamFeaturesContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const { registry, sources } = this.#context;
		const restart = (sensorId: string): void => {
			const store = registry.lookup(sensorId)?.store;
			if (store) this.#followed.set(store, new FollowedSensor(sensorId, store, false));
		};
		if (sources !== undefined) scope.defer(sources.onRestart(restart));
		// A few sensors are read without noticeable delay in larger steps.
		const hasMany = (): boolean => this.#round.length > SLICES;
		everyWhile(scope, SLICE_MS, hasMany, (elapsedMs) => {
			for (let ms = 0; ms < elapsedMs; ms += SLICE_MS) this.#readSlice(scope.clock.now());
		});
	}

	#readSlice(now: number): void {
		if (this.#slice === 0) {
			this.#round = [];
			for (const record of this.#context.registry.active())
				if (record.store !== null && record.remote === null) this.#round.push(record);
		}
		const novelty = this.#context.novelty.peek();
		if (novelty !== undefined) {
			for (let i = this.#slice; i < this.#round.length; i += SLICES) {
				const record = this.#round[i]!;
				this.#follow(record)?.read(record, novelty, now, this.#context.sources?.startOf(record));
			}
		}
		this.#slice = (this.#slice + 1) % SLICES;
	}

	#follow({ id, store }: SensorRecord): FollowedSensor | null {
		if (store === null) return null;
		const known = this.#followed.get(store);
		if (typeof known === "object") return known;
		if (!hasSamples(store)) {
			if (known === undefined) this.#followed.set(store, NOTHING_YET);
			return null;
		}
		const followed = new FollowedSensor(id, store, known === NOTHING_YET);
		this.#followed.set(store, followed);
		return followed;
	}
}

function hasSamples(store: AttributeStore): boolean {
	for (const { ring } of store.values()) if (ring.head > 0) return true;
	return false;
}
