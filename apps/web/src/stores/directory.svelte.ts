import { applySensorChange, type DirectoryUpdate, ListenerSet, type SensorSummary } from "@sensocto/protocol";
import { SvelteMap } from "svelte/reactivity";
import { session } from "./session.svelte.ts";
import { withShownNames } from "./shown-names.ts";

/** Minimum interval between UI updates of the directory, in ms. */
const APPLY_EVERY_MS = 250;

/**
 * All sensors reported by the server, sorted by name.
 *
 * 1. `ids` changes only when a sensor is added, removed or renamed.
 * 2. A sensor's record is replaced at most 4 times per second.
 */
class Directory {
	readonly #sensors = new SvelteMap<string, SensorSummary>();
	/**
	 * Maps each sensor with display names to the server's unmodified record. Updates are applied to the unmodified one.
	 */
	readonly #sent = new WeakMap<SensorSummary, SensorSummary>();
	readonly #listeners = new ListenerSet();
	#ids = $state.raw<readonly string[]>([]);
	#known = $state(false);
	#pending: DirectoryUpdate[] = [];
	#timer: ReturnType<typeof setTimeout> | undefined;

	constructor() {
		session.viewer.onDirectory((update) => this.#receive(update));
	}

	/** Whether the sensor list has been received. */
	get known(): boolean {
		return this.#known;
	}

	/** Ids of all sensors, sorted by name; reactive. */
	get ids(): readonly string[] {
		return this.#ids;
	}

	/** The sensors shown in lists, sorted by name. Reactive to every change. */
	get sensors(): SensorSummary[] {
		return this.#all.filter(({ hidden }) => hidden !== true);
	}

	/** Sensors that their owners have hidden from lists. */
	get hidden(): SensorSummary[] {
		return this.#all.filter(({ hidden }) => hidden === true);
	}

	get #all(): SensorSummary[] {
		return this.#ids.flatMap((id) => this.#sensors.get(id) ?? []);
	}

	/** Returns a sensor by id. Reactive to changes of that sensor only. */
	get(sensorId: string): SensorSummary | undefined {
		return this.#sensors.get(sensorId);
	}

	/** Calls back after each change. Returns a function that unsubscribes. */
	onChange(callback: () => void): () => void {
		return this.#listeners.add(callback);
	}

	/** Applies a sensor from a REST response without waiting for the server's broadcast. */
	learn(sensor: SensorSummary): void {
		this.#pending.push({ sensors: [sensor], removed: [] });
		this.#apply();
	}

	/** Replaces all sensors, in a tab that has no viewer channel. */
	replace(sensors: readonly SensorSummary[]): void {
		this.#pending = [{ full: true, sensors: [...sensors], removed: [] }];
		this.#apply();
	}

	#receive(update: DirectoryUpdate): void {
		if (update.full === true) this.#pending.length = 0;
		this.#pending.push(update);
		if (this.#timer !== undefined) return;
		this.#apply();
		this.#timer = setTimeout(() => {
			this.#timer = undefined;
			this.#apply();
		}, APPLY_EVERY_MS);
	}

	#apply(): void {
		if (this.#pending.length === 0) return;
		let reordered = false;
		for (const update of this.#pending) reordered = this.#merge(update) || reordered;
		this.#pending = [];
		this.#known = true;
		if (reordered) this.#ids = sortedIds([...this.#sensors.values()]);
		this.#listeners.emit();
	}

	#merge(update: DirectoryUpdate): boolean {
		let reordered = false;
		if (update.full === true) {
			const present = new Set(update.sensors.map((sensor) => sensor.sensor_id));
			for (const id of [...this.#sensors.keys()]) {
				if (present.has(id)) continue;
				this.#sensors.delete(id);
				reordered = true;
			}
		}
		for (const id of update.removed ?? []) reordered = this.#sensors.delete(id) || reordered;
		for (const sensor of update.sensors) reordered = this.#put(sensor) || reordered;
		for (const change of update.changes ?? []) {
			const shown = this.#sensors.get(change.sensor_id);
			if (shown === undefined) continue;
			reordered = this.#put(applySensorChange(this.#sent.get(shown) ?? shown, change)) || reordered;
		}
		return reordered;
	}

	/** Returns whether the sensor is new or was renamed. */
	#put(sensor: SensorSummary): boolean {
		const before = this.#sensors.get(sensor.sensor_id);
		const shown = withShownNames(sensor);
		if (shown !== sensor) this.#sent.set(shown, sensor);
		this.#sensors.set(sensor.sensor_id, shown);
		return before?.sensor_name !== shown.sensor_name;
	}
}

const order = new Intl.Collator(undefined, { numeric: true, sensitivity: "base" });

function sortedIds(sensors: SensorSummary[]): string[] {
	return sensors
		.sort((a, b) => order.compare(a.sensor_name, b.sensor_name) || order.compare(a.sensor_id, b.sensor_id))
		.map((sensor) => sensor.sensor_id);
}

export const directory = new Directory();
