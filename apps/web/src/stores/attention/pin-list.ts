import type { BrowserStorage } from "../../api/browser-storage.ts";

/** Maximum number of pinned sensors per tab. The oldest pin is evicted first. */
const MAX_PINS = 50;

const KEY = "sensocto.pins";

/**
 * The sensors pinned in this tab, each with its lease.
 *
 * Pins last only as long as the tab: a pin keeps a device at full rate, so it must not outlive its viewer.
 */
export class PinList {
	readonly #storage: BrowserStorage;
	readonly #hold: (sensorId: string) => () => void;
	readonly #pins = new Map<string, () => void>();

	/**
	 * @param storage persists the pins
	 * @param hold acquires a pin's lease and returns a function that releases it
	 */
	constructor(storage: BrowserStorage, hold: (sensorId: string) => () => void) {
		this.#storage = storage;
		this.#hold = hold;
		for (const id of storage.getList(KEY, (item) => typeof item === "string")) this.#add(id);
	}

	/** Pinned sensors, the oldest pin first. */
	get ids(): string[] {
		return [...this.#pins.keys()];
	}

	/** Pins or unpins a sensor. */
	toggle(sensorId: string): void {
		if (!this.#drop(sensorId)) this.#add(sensorId);
		this.#storage.setJson(KEY, this.ids);
	}

	#add(sensorId: string): void {
		if (this.#pins.has(sensorId)) return;
		const [oldest] = this.#pins.keys();
		if (this.#pins.size >= MAX_PINS && oldest !== undefined) this.#drop(oldest);
		this.#pins.set(sensorId, this.#hold(sensorId));
	}

	#drop(sensorId: string): boolean {
		this.#pins.get(sensorId)?.();
		return this.#pins.delete(sensorId);
	}
}
