import type { Worker } from "@sensocto/supervision";
import type { Registry } from "./registry.ts";

/** Loads the stored entries into a registry, so that their names are known before live entries register. */
export class RegistryWorker<T> implements Worker {
	readonly #registry: Registry<T>;
	readonly #load: (registry: Registry<T>) => Promise<void>;

	constructor(registry: Registry<T>, load: (registry: Registry<T>) => Promise<void>) {
		this.#registry = registry;
		this.#load = load;
	}

	async start(): Promise<void> {
		await this.#load(this.#registry);
	}
}
