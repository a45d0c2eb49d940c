/** The marks of the two history entries that a guard uses. */
interface EntryState {
	readonly backGuard?: "spare" | "guarded";
}

const markOf = (): EntryState["backGuard"] => (history.state as EntryState | null)?.backGuard;

/**
 * Lets a page ask before Back leaves it.
 *
 * A browser cannot cancel Back, and sends no event if Back leaves the document. The guard therefore adds a spare history
 * entry with the page's URL, so that Back first arrives at the page's own entry. When nothing is guarded any more, Back
 * skips that entry.
 */
export class BackGuard {
	#ask: (() => void) | undefined;
	/** The URL of the spare entry, while it is the current one. */
	#spareHref: string | undefined;

	/** Calls `ask` when the user goes back, until the returned function is called. */
	start(ask: () => void): () => void {
		this.#ask = ask;
		this.arm();
		return () => {
			if (this.#ask === ask) this.#ask = undefined;
		};
	}

	/** Makes the next Back ask. Call it when the user has chosen to stay. */
	arm(): void {
		if (this.#ask === undefined || markOf() === "spare") return;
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
		if (href === undefined || markOf() !== "guarded") return false;
		this.#spareHref = undefined;
		if (this.#ask === undefined) {
			history.back();
			// There may be no earlier entry, so the router still has to show this one.
			return false;
		}
		// The query may have changed since the spare entry was added.
		history.replaceState(history.state, "", href);
		this.#ask();
		return true;
	}
}
