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
	readonly #storage: Pick<Storage, "getItem" | "setItem"> | null;
	readonly #drafts: Map<string, UnsavedDraft>;

	/** @param storage null if unavailable. Drafts then last until the page is reloaded. */
	constructor(storage: Pick<Storage, "getItem" | "setItem"> | null) {
		this.#storage = storage;
		this.#drafts = new Map(this.#read());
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
		const isKnown = this.#drafts.delete(edit);
		if (draft === undefined && !isKnown) return;
		if (draft !== undefined) this.#drafts.set(edit, draft);
		const [oldest] = this.#drafts.keys();
		if (this.#drafts.size > MAX_DRAFTS && oldest !== undefined) this.#drafts.delete(oldest);
		try {
			this.#storage?.setItem(KEY, JSON.stringify([...this.#drafts]));
		} catch {
			// Storage is full or blocked, so drafts last until the page is reloaded.
		}
	}

	#read(): [string, UnsavedDraft][] {
		try {
			const stored: unknown = JSON.parse(this.#storage?.getItem(KEY) ?? "[]");
			return Array.isArray(stored) ? stored.filter(isEntry) : [];
		} catch {
			// Ignore invalid stored data.
			return [];
		}
	}
}

function isEntry(entry: unknown): entry is [string, UnsavedDraft] {
	if (!Array.isArray(entry) || typeof entry[0] !== "string") return false;
	const draft = entry[1] as Partial<UnsavedDraft> | null;
	return typeof draft?.name === "string" && typeof draft.text === "string";
}
