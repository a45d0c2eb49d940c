import { BoundedMap } from "@sensocto/protocol";
import type { BrowserStorage } from "../../api/browser-storage.ts";

/** Maximum number of stored drafts. The least recently changed one is evicted. */
const MAX_DRAFTS = 5;

const KEY = "sensocto.drafts";

/** An unsaved version of a scenario. */
export interface UnsavedDraft {
	readonly name: string;
	readonly text: string;
}

/** This tab's unsaved drafts, keyed by the `edit` URL parameter. They survive navigation and reloads. */
export class UnsavedDrafts {
	readonly #storage: BrowserStorage;
	readonly #drafts: Map<string, UnsavedDraft>;

	constructor(storage: BrowserStorage) {
		this.#storage = storage;
		this.#drafts = new BoundedMap(MAX_DRAFTS, storage.getList(KEY, isEntry));
	}

	/** All drafts with their keys, most recently changed last. */
	get all(): readonly (readonly [edit: string, draft: UnsavedDraft])[] {
		return [...this.#drafts];
	}

	get(edit: string): UnsavedDraft | undefined {
		return this.#drafts.get(edit);
	}

	/** Stores a draft, or deletes it if `draft` is undefined. */
	keep(edit: string, draft: UnsavedDraft | undefined): void {
		if (draft !== undefined) this.#drafts.set(edit, draft);
		else if (!this.#drafts.delete(edit)) return;
		this.#storage.setJson(KEY, this.all);
	}
}

function isEntry(entry: unknown): entry is [string, UnsavedDraft] {
	if (!Array.isArray(entry) || typeof entry[0] !== "string") return false;
	const draft = entry[1] as Partial<UnsavedDraft> | null;
	return typeof draft?.name === "string" && typeof draft.text === "string";
}
