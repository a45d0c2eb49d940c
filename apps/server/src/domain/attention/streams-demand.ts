import { ListenerSet } from "@sensocto/protocol";
import type { Stream } from "../../bio/budget/allocate.ts";
import { DemandClasses } from "../../bio/budget/allocate-classes.ts";
import { messageCost } from "../../bio/budget/budget-cost.ts";
import type { DemandSource } from "../../bio/resource-arbiter.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { AttentionTable } from "./attention-table.ts";
import { deviceCap } from "./device-battery.ts";
import { boundedBy } from "./viewer-cap.ts";

/** Size of one scalar sample in a frame, in bytes. */
const SAMPLE_BYTES = 60;

/**
 * Returns a sensor's claim on the budget, capped by its devices' battery.
 *
 * Waveform samples add no cost. They arrive regardless of the batching window, which only determines how many messages
 * carry them.
 */
export function streamOf(record: SensorRecord, attention: AttentionTable): Stream {
	const { level, pool, viewers, weight, without } = attention.demandOf(record.id);
	const bytes = SAMPLE_BYTES * (record.store?.scalars ?? 0);
	const cap = deviceCap(record);
	return {
		level: boundedBy(level, cap),
		weight,
		cost: messageCost(bytes, viewers),
		...(pool && { pool }),
		...(without && { without: { level: boundedBy(without.level, cap), weight: without.weight } }),
	};
}

/** The demand of all live sensors, for the arbiter. */
export class StreamsDemand implements DemandSource {
	readonly #registry: Registry<SensorRecord>;
	readonly #attention: AttentionTable;
	readonly #listeners = new ListenerSet();

	constructor(registry: Registry<SensorRecord>, attention: AttentionTable) {
		this.#registry = registry;
		this.#attention = attention;
	}

	classes(): DemandClasses {
		const classes = new DemandClasses();
		for (const record of this.#registry.active()) {
			if (record.sensor !== null && record.devices.size > 0) classes.add(streamOf(record, this.#attention));
		}
		return classes;
	}

	onChange(listener: () => void): () => void {
		const stops = [
			this.#attention.onInterest(listener),
			this.#attention.onLobby(listener),
			this.#listeners.add(listener),
		];
		return () => {
			for (const stop of stops) stop();
		};
	}

	/** Notifies listeners that a sensor was added or removed, or that its attributes changed. */
	sensorChanged(): void {
		this.#listeners.emit();
	}
}
