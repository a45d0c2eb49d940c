/** The marks of the two history entries that a guard uses. */
interface EntryState {
	readonly backGuard?: "spare" | "guarded";
}

const markOf = (): EntryState["backGuard"] => (history.state as EntryState | null)?.backGuard;

/**
 * Lets a page ask before Back leaves it.
 *
 * A browser cannot cancel Back, and sends no event if Back leaves the document. The guard therefore adds a spare history
 * entry with the page's URL, so that Back first arrives at the page's own entry. From there the guard goes forward again.
 * It adds no new entry, because Chromium's Back button skips a page that does so without a tap. When nothing is guarded any
 * more, Back skips the page's own entry.
 */
export class BackGuard {
	#ask: (() => void) | undefined;
	/** The URL of the spare entry, while it is the current one or the guard is returning to it. */
	#spareHref: string | undefined;

	/** Calls `ask` when the user goes back, until the returned function is called. */
	start(ask: () => void): () => void {
		this.#ask = ask;
		this.#addSpare();
		return () => {
			if (this.#ask === ask) this.#ask = undefined;
		};
	}

	#addSpare(): void {
		if (markOf() === "spare") return;
		history.replaceState({ ...history.state, backGuard: "guarded" }, "");
		history.pushState({ backGuard: "spare" }, "");
		this.noteEntry();
	}

	/** Call it after each change of the current history entry or its URL. */
	noteEntry(): void {
		this.#spareHref = markOf() === "spare" ? location.href : undefined;
	}

	/** Handles `popstate`. Returns true if the page stays as it is. */
	intercept(): boolean {
		const href = this.#spareHref;
		if (href === undefined) return false;
		if (markOf() === "spare") return location.href === href;
		if (markOf() !== "guarded") return false;
		if (this.#ask === undefined) {
			history.back();
			// There may be no earlier entry, so the router still has to show this one.
			return false;
		}
		history.forward();
		this.#ask();
		return true;
	}
}
