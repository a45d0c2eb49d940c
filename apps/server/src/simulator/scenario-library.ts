import { SensoctoError } from "@sensocto/protocol";
import {
	loadScenario,
	readReadyMadeScenario,
	readyMadeScenarioNames,
	type Scenario,
} from "@sensocto/simulator";
import { parseScenario } from "./parse-scenario.ts";
import type { SimulatorStateStore, StoredScenario } from "./simulator-state-store.ts";

/** A named scenario, as YAML and in parsed form. */
export interface LibraryEntry {
	readonly name: string;
	readonly source: "ready-made" | "custom";
	readonly yaml: string;
	readonly scenario: Scenario;
}

const NAME = /^[a-z0-9][a-z0-9-]{0,63}$/;

/** The available scenarios: built-in (ready-made) ones and custom ones saved by users. */
export class ScenarioLibrary {
	readonly #store: SimulatorStateStore;
	#readyMade: Promise<ReadonlyMap<string, LibraryEntry>> | null = null;

	constructor(store: SimulatorStateStore) {
		this.#store = store;
	}

	/** Returns all scenarios: built-in ones first, then custom ones sorted by name. */
	async all(): Promise<LibraryEntry[]> {
		return [...(await this.#loadReadyMade()).values(), ...(await this.#custom())];
	}

	/** Returns the named scenario. @throws SensoctoError `scenario_not_found`. */
	async get(name: string): Promise<LibraryEntry> {
		const readyMade = (await this.#loadReadyMade()).get(name);
		if (readyMade !== undefined) return readyMade;
		const custom = (await this.#custom()).find((entry) => entry.name === name);
		if (custom === undefined) throw new SensoctoError("scenario_not_found", { name });
		return custom;
	}

	/**
	 * Saves a custom scenario.
	 *
	 * @throws ScenarioError if the YAML is not a valid scenario.
	 * @throws SensoctoError if the name is invalid or belongs to a built-in scenario.
	 */
	async save(name: string, yaml: string): Promise<LibraryEntry> {
		if (!NAME.test(name)) {
			const received = "a name that is not 1 to 64 lower-case letters, digits and hyphens";
			throw new SensoctoError("validation_failed", { received });
		}
		await this.#requireCustom(name);
		const entry = await customEntry(name, yaml);
		await this.#store.saveScenario({
			name,
			source: "custom",
			yaml,
			running: false,
			startedAtMs: null,
			connectors: [],
		});
		return entry;
	}

	/** Deletes a custom scenario. @throws SensoctoError if the scenario is built in or does not exist. */
	async delete(name: string): Promise<void> {
		await this.#requireCustom(name);
		if (!(await this.#store.deleteScenario(name))) throw new SensoctoError("scenario_not_found", { name });
	}

	async #custom(): Promise<LibraryEntry[]> {
		const stored = await this.#store.loadScenarios();
		return Promise.all(stored.filter(isCustom).map(({ name, yaml }) => customEntry(name, yaml)));
	}

	/** Returns the built-in scenarios, which are read once and cached. */
	#loadReadyMade(): Promise<ReadonlyMap<string, LibraryEntry>> {
		this.#readyMade ??= readReadyMade();
		return this.#readyMade;
	}

	async #requireCustom(name: string): Promise<void> {
		if ((await this.#loadReadyMade()).has(name)) throw new SensoctoError("scenario_read_only", { name });
	}
}

async function readReadyMade(): Promise<ReadonlyMap<string, LibraryEntry>> {
	const entries = new Map<string, LibraryEntry>();
	for (const name of await readyMadeScenarioNames()) {
		const yaml = await readReadyMadeScenario(name);
		if (yaml !== undefined)
			entries.set(name, { name, source: "ready-made", yaml, scenario: loadScenario(yaml) });
	}
	return entries;
}

function isCustom(scenario: StoredScenario): scenario is StoredScenario & { yaml: string } {
	return scenario.source === "custom" && scenario.yaml !== null;
}

async function customEntry(name: string, yaml: string): Promise<LibraryEntry> {
	return { name, source: "custom", yaml, scenario: await parseScenario(yaml) };
}
