import { tabStorage } from "../../api/browser-storage.ts";
import { pin } from "./attention.ts";
import { PinList } from "./pin-list.ts";

/** The sensors that the user has pinned in this tab. */
class Pins {
	readonly #list = new PinList(tabStorage, pin);
	#ids = $state.raw(this.#list.ids);

	has(sensorId: string): boolean {
		return this.#ids.includes(sensorId);
	}

	/** Pins or unpins a sensor. */
	toggle(sensorId: string): void {
		this.#list.toggle(sensorId);
		this.#ids = this.#list.ids;
	}
}

export const pins = new Pins();
