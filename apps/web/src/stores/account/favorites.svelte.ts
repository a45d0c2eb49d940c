import { rest } from "../../api/rest-client.ts";
import { person } from "./me.svelte.ts";

const PATH = "/api/me/favorites";

/** The current user's favourite sensors. They are stored in the account, not in the browser. */
class Favorites {
	#ids = $state.raw<ReadonlySet<string>>(new Set());
	#loadedFor: string | undefined;
	#isShown = false;

	/** Whether the user has an account in which favourites can be stored. */
	get areAvailable(): boolean {
		if (this.#isShown) return true;
		return person.me?.role === "user" || person.me?.role === "admin";
	}

	has(sensorId: string): boolean {
		return this.#ids.has(sensorId);
	}

	/**
	 * Uses these ids instead of loading favourites from the server. The playground needs this for its synthetic sensors.
	 */
	showInstead(sensorIds: readonly string[]): void {
		this.#isShown = true;
		this.#ids = new Set(sensorIds);
	}

	/** Loads the favourites once per signed-in user. */
	async load(): Promise<void> {
		const id = person.me?.id;
		if (this.#isShown || !this.areAvailable || id === this.#loadedFor) return;
		this.#loadedFor = id;
		try {
			this.#ids = new Set((await rest.request<{ favorites: string[] }>(PATH)).favorites);
		} catch {
			// On failure, lists are shown without favourite stars, and the next page retries the request.
			this.#loadedFor = undefined;
		}
	}

	/** Toggles a favourite optimistically, and reverts and throws if the server rejects the change. */
	async toggle(sensorId: string): Promise<void> {
		const before = this.#ids;
		const isStarred = before.has(sensorId);
		const after = new Set(before);
		if (isStarred) after.delete(sensorId);
		else after.add(sensorId);
		this.#ids = after;
		try {
			await rest.request(`${PATH}/${encodeURIComponent(sensorId)}`, { method: isStarred ? "DELETE" : "PUT" });
		} catch (error) {
			this.#ids = before;
			throw error;
		}
	}
}

export const favorites = new Favorites();
