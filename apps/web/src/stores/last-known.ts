import { tabStorage } from "../api/browser-storage.ts";

const PREFIX = "last-known:";

/** Per-tab cache of the last server responses, used when the tab is reloaded while the server is unreachable. */
export const lastKnown = {
	keep(name: string, value: object): void {
		tabStorage.setJson(PREFIX + name, value);
	},

	read<T extends object>(name: string): T | undefined {
		return tabStorage.getJson<T>(PREFIX + name);
	},

	/** Clears the cache when the user is signed out. */
	forget(): void {
		try {
			for (const key of Object.keys(sessionStorage))
				if (key.startsWith(PREFIX)) sessionStorage.removeItem(key);
		} catch {
			// Without storage, there is nothing to clear.
		}
	},
};
