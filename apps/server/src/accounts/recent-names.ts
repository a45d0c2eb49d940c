import { BoundedMap } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Identity, personOf } from "../policy/identity.ts";
import type { Me } from "./me.ts";
import type { RenamedPeople } from "./names/renamed-people.ts";

/** A person as shown to others in a room. */
export interface Named {
	readonly id: string;
	readonly name: string;
}

/** Time for which a name is cached, in ms. */
const CACHE_MS = 5_000;

/** Maximum number of cached names; the oldest is evicted first. */
const MAX_NAMES = 1_000;

/**
 * Caches the display names of connecting users for {@link CACHE_MS}.
 *
 * When many clients join together, one database query per client costs more memory than the client itself: the objects
 * of each join stay alive until the query returns, and are promoted to the old generation of the heap.
 */
export class RecentNames {
	readonly #clock: Pick<Clock, "monotonic">;
	readonly #renamed: Pick<RenamedPeople, "find">;
	readonly #me: Pick<Me, "view">;
	readonly #names = new BoundedMap<string, { readonly at: number; readonly named: Named }>(MAX_NAMES);

	constructor(clock: Pick<Clock, "monotonic">, me: Pick<Me, "view">, renamed: Pick<RenamedPeople, "find">) {
		this.#renamed = renamed;
		this.#clock = clock;
		this.#me = me;
	}

	/** Returns a cached name synchronously, otherwise a promise. @throws SensoctoError `account_needed` */
	of(who: Identity): Named | Promise<Named> {
		if (who.kind === "guest") return this.#following(who);
		const key = who.kind === "open" ? "" : personOf(who)?.id;
		const known = key === undefined ? undefined : this.#names.get(key);
		if (known !== undefined && this.#clock.monotonic() - known.at < CACHE_MS) return known.named;
		return this.#load(who, key);
	}

	/** A person can change their name while their connection stays open. */
	#following({ id, name }: Named): Named {
		const renamed = this.#renamed;
		return {
			id,
			get name() {
				return renamed.find(id)?.name ?? name;
			},
		};
	}

	async #load(who: Identity, key: string | undefined): Promise<Named> {
		const { display_name: name, id } = await this.#me.view(who);
		const named = this.#following({ id, name });
		if (key === undefined) return named;
		this.#names.set(key, { at: this.#clock.monotonic(), named });
		return named;
	}
}
