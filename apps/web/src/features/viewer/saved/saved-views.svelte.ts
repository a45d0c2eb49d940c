import { accountApi } from "../../../api/account-api.ts";
import { deviceStorage } from "../../../api/browser-storage.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { type SavedView, viewKey, viewsIn } from "./saved-view.ts";

/** The user's saved views. Unlike other preferences, a failed change is reported, and each list reads them again. */
class SavedViews {
	#loaded = $state.raw<{ personId: string | undefined; views: readonly SavedView[] }>();
	#requestCount = 0;

	get all(): readonly SavedView[] {
		const loaded = this.#loaded;
		return loaded !== undefined && loaded.personId === person.me?.id ? loaded.views : [];
	}

	/** Whether the views stay in this browser, because a guest or an operator token has no account. */
	get isLocal(): boolean {
		return person.me?.role === "guest" || person.me?.role === "token";
	}

	get #storageKey(): string {
		return `sensocto:views:${person.me?.id}`;
	}

	/** Reads the views, which another tab may have changed. In an effect, it runs again when the user changes. */
	async refresh(): Promise<void> {
		const personId = person.me?.id;
		if (personId === undefined) return;
		const request = ++this.#requestCount;
		try {
			const views = viewsIn(this.isLocal ? this.#readLocal() : await accountApi.preferences());
			if (request === this.#requestCount) this.#loaded = { personId, views };
		} catch {
			// The list stays as it is. The connection banner reports an outage.
		}
	}

	/** Stores a view, and replaces one of the same name. */
	save({ href, name }: SavedView): Promise<void> {
		return this.#write(viewKey(name), href);
	}

	remove(name: string): Promise<void> {
		return this.#write(viewKey(name), null);
	}

	async #write(key: string, href: string | null): Promise<void> {
		if (this.isLocal)
			deviceStorage.setJson(this.#storageKey, { ...this.#readLocal(), [key]: href ?? undefined });
		else await accountApi.prefer({ [key]: href });
		await this.refresh();
	}

	#readLocal(): Record<string, unknown> {
		return deviceStorage.getJson(this.#storageKey) ?? {};
	}
}

/** The tab's shared instance. */
export const savedViews = new SavedViews();
