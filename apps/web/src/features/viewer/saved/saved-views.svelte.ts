import { writeViewQuery } from "@sensocto/protocol";
import { ApiError } from "../../../api/api-error.ts";
import { deviceStorage } from "../../../api/browser-storage.ts";
import { type NewView, type SavedView, viewApi, viewHref } from "../../../api/view-api.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { word } from "../../../text/word.ts";
import { ask, type Question } from "../../../ui/action/ask.ts";
import { type ListedView, storageKey, viewKey, viewsIn } from "./browser-views.ts";

const readStored = (personId: string): Record<string, unknown> =>
	deviceStorage.getJson(storageKey(personId)) ?? {};

/** Returns the question before a view is deleted from the server. */
export const deletionOf = (name: string): Question => ({
	title: `Delete “${name}”?`,
	loss: "Its live links stop working, and rooms no longer show it. No samples are deleted.",
	action: word("Delete"),
});

/** The user's saved views: those of the account, and those that they have saved in this browser as a guest. */
class SavedViews {
	#loaded = $state.raw<{ personId: string | undefined; views: readonly ListedView[] }>();
	#requestCount = 0;

	/** The views by name. */
	get all(): readonly ListedView[] {
		const loaded = this.#loaded;
		return loaded !== undefined && loaded.personId === person.me?.id ? loaded.views : [];
	}

	/** Whether new views stay in this browser, because a guest or an operator token has no account. */
	get isLocal(): boolean {
		return person.me?.role === "guest" || person.me?.role === "token";
	}

	/** The person's id, and those of the guests that were merged into their account. */
	get #personIds(): string[] {
		return person.me ? [person.me.id, ...(person.me.guest_ids ?? [])] : [];
	}

	/** Reads the views, which another tab may have changed. In an effect, it runs again when the user changes. */
	async refresh(): Promise<void> {
		const personId = person.me?.id;
		if (personId === undefined) return;
		const request = ++this.#requestCount;
		const views = viewsIn(Object.assign({}, ...this.#personIds.map(readStored)));
		try {
			for (const view of this.isLocal ? [] : await viewApi.list())
				views.push({ id: view.id, name: view.name, href: viewHref(view) });
			views.sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
			if (request === this.#requestCount) this.#loaded = { personId, views };
		} catch {
			// The list stays as it is. The connection banner reports an outage.
		}
	}

	/** Saves a view, in the place of `replaced` if there is one. Returns the URL that opens it. */
	async save(view: NewView, replaced?: ListedView): Promise<string> {
		if (replaced?.id !== undefined) return viewHref(await this.replace(replaced.id, view));
		const href = this.isLocal ? `/compare?${writeViewQuery(view)}` : viewHref(await viewApi.create(view));
		if (this.isLocal) await this.storeInBrowser({ name: view.name, href });
		else await (replaced ? this.remove(replaced) : this.refresh());
		return href;
	}

	/** Replaces one of the account's views. */
	async replace(id: string, view: NewView): Promise<SavedView> {
		const saved = await viewApi.replace(id, view).catch(async (error: unknown) => {
			if (ApiError.from(error).code !== "link_shows_more") throw error;
			const question = {
				title: `Show more of “${view.name}”?`,
				loss: "This view has a live link. Everyone who has it will see the added signals and times.",
				action: "Save and show",
			};
			if (await ask(question, undefined)) return viewApi.replace(id, view, true);
			const message = "The view was not saved. To keep the changes private, save a copy.";
			throw new Error(message);
		});
		changes.views.report(id);
		await this.refresh();
		return saved;
	}

	/** @throws Error if the browser's storage is blocked or full */
	async storeInBrowser({ href, name }: ListedView): Promise<void> {
		const { id } = person.me!;
		deviceStorage.setJson(storageKey(id), { ...readStored(id), [viewKey(name)]: href });
		if (readStored(id)[viewKey(name)] !== href) throw new Error("This browser could not store the view.");
		await this.refresh();
	}

	async remove({ id, name }: Omit<ListedView, "href">): Promise<void> {
		if (id !== undefined) await viewApi.remove(id);
		else
			for (const personId of this.#personIds)
				deviceStorage.setJson(storageKey(personId), { ...readStored(personId), [viewKey(name)]: undefined });
		await this.refresh();
	}
}

/** The tab's shared instance. */
export const savedViews = new SavedViews();
