import { deviceStorage } from "../../api/browser-storage.ts";
import { preferences } from "./user-preferences.ts";

/** A user preference (one of a list of options, or any string), stored in this browser and in the account. */
export class StoredChoice<Option extends string = string> {
	readonly #key: string;
	readonly #options: readonly Option[] | undefined;
	readonly #keep: (option: Option) => void;
	#value = $state<Option>();

	/**
	 * @param name preference name, used both in the browser and in the account
	 * @param options allowed values; if omitted, any string is allowed
	 */
	constructor(name: string, options?: readonly Option[]) {
		this.#key = `sensocto:${name}`;
		this.#options = options;
		this.#value = this.#known(deviceStorage.get(this.#key));
		this.#keep = preferences.register(name, (value) => {
			const option = this.#known(value);
			if (option !== undefined) this.#set(option);
		});
	}

	/** The selected value; undefined until the user selects one. */
	get value(): Option | undefined {
		return this.#value;
	}

	choose(option: Option): void {
		this.#set(option);
		this.#keep(option);
	}

	#set(option: Option): void {
		this.#value = option;
		deviceStorage.set(this.#key, option);
	}

	/** Validates a stored value: another app version may have stored an option that no longer exists. */
	#known(value: unknown): Option | undefined {
		if (this.#options !== undefined) return this.#options.find((option) => option === value);
		return typeof value === "string" ? (value as Option) : undefined;
	}
}
