import { tabStorage } from "../api/browser-storage.ts";

/** Maximum number of stored keys. Beyond it, the oldest dismissed notices reappear. */
const MAX_DISMISSED = 500;

const STORAGE_KEY = "sensocto.dismissed";

/** The notices that the user has dismissed in this tab. */
class Dismissed {
	#keys = $state.raw<readonly string[]>(tabStorage.getList(STORAGE_KEY, (key) => typeof key === "string"));

	has(key: string): boolean {
		return this.#keys.includes(key);
	}

	add(keys: readonly string[]): void {
		this.#keys = [...new Set([...this.#keys, ...keys])].slice(-MAX_DISMISSED);
		tabStorage.setJson(STORAGE_KEY, this.#keys);
	}
}

/** The tab's shared instance. */
export const dismissed = new Dismissed();
