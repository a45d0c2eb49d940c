import { deviceStorage } from "../api/browser-storage.ts";

/** A number stored in this browser, such as a column width. */
export class StoredNumber {
	readonly #key: string;
	#value = $state(0);

	constructor(name: string, fallback: number) {
		this.#key = `sensocto.${name}`;
		const stored = Number(deviceStorage.get(this.#key));
		this.#value = Number.isFinite(stored) ? stored : fallback;
	}

	get value(): number {
		return this.#value;
	}

	set value(value: number) {
		this.#value = value;
		deviceStorage.set(this.#key, String(value));
	}
}
