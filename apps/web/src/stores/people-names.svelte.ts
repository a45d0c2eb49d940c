import type { SensorSummary } from "@sensocto/protocol";
import { SvelteMap } from "svelte/reactivity";
import { rest } from "../api/rest-client.ts";
import { withTaggedNames } from "../text/tagged-names.ts";
import { changes } from "./changes.svelte.ts";

/** Maximum number of ids per request. */
const MAX_IDS = 100;

/** Display names of the owners of the displayed sensors, as far as the user is allowed to see them. */
class PeopleNames {
	readonly #names = new SvelteMap<string, string>();
	readonly #tagged = $derived.by(() => {
		const people = withTaggedNames(Array.from(this.#names, ([id, name]) => ({ id, name })));
		return new Map(people.map(({ id, name }) => [id, name]));
	});
	readonly #requested = new Set<string>();

	constructor() {
		changes.people.listeners.add((id) => {
			if (this.#requested.delete(id)) void this.#learn([id]);
		});
	}

	/** Returns a user's name, or undefined if it is not loaded or not accessible. */
	of(id: string | null): string | undefined {
		return id === null ? undefined : this.#tagged.get(id);
	}

	/** Replaces a name that has changed since it was loaded. */
	update(id: string, name: string): void {
		if (this.#names.has(id)) this.#names.set(id, name);
	}

	/** Loads the names of these sensors' owners while the calling component is mounted. */
	follow(sensors: () => readonly SensorSummary[]): void {
		// Sensors change four times per second, but their owners rarely do. The string keeps the effect from running again.
		const owners = $derived([...new Set(sensors().map(({ owner_id }) => owner_id))].join());
		$effect(() => {
			const ids = owners.split(",").filter(Boolean);
			changes.people.of(ids);
			void this.#learn(ids);
		});
	}

	/** Fetches the names that have not been requested yet. */
	async #learn(ids: readonly string[]): Promise<void> {
		const unknown = ids.filter((id) => !this.#requested.has(id));
		for (const id of unknown) this.#requested.add(id);
		for (let start = 0; start < unknown.length; start += MAX_IDS) {
			const some = unknown.slice(start, start + MAX_IDS);
			try {
				const query = new URLSearchParams({ ids: some.join(",") });
				const { people } = await rest.request<{ people: { id: string; name: string }[] }>(
					`/api/people?${query}`,
				);
				for (const { id, name } of people) this.#names.set(id, name);
			} catch {
				// If the request fails, sensor names are shown instead until the next call retries.
				for (const id of some) this.#requested.delete(id);
			}
		}
	}
}

export const peopleNames = new PeopleNames();
