import { untrack } from "svelte";
import { session } from "../stores/session.svelte.ts";
import { Loaded } from "./loaded.svelte.ts";
import { type PageModule, pageLoader } from "./pages.ts";
import type { PageName } from "./route-match.ts";
import { sharingNow } from "./sharing-now.svelte.ts";

/**
 * Loads the code of pages. What could not be had during an outage comes with a reload once the server is back: browsers
 * remember for good that a module failed.
 *
 * A reload would end what this device shares, and lose the samples that wait in it. So a sharing device is never reloaded, and
 * asks for no page or lens during an outage.
 */
class PageCode {
	readonly #pages = new Map<PageName, Loaded<PageModule> | undefined>();
	/** Loads that begin when the server is back. */
	readonly #postponed: (() => void)[] = [];
	#isMissing = false;
	#wasOpen = false;

	constructor() {
		$effect.root(() => {
			$effect(() => {
				if (session.state !== "open") return;
				for (const begin of this.#postponed.splice(0)) begin();
				// Without an outage in between it would only fail again.
				if (this.#isMissing && this.#wasOpen && !untrack(() => sharingNow.stop)) location.reload();
				this.#wasOpen = true;
			});
		});
	}

	/** The code of a page; undefined when this build does not contain it. */
	of(page: PageName): Loaded<PageModule> | undefined {
		if (!this.#pages.has(page)) this.#pages.set(page, this.#load(page));
		return this.#pages.get(page);
	}

	/** Loads code: at once, or on a sharing device without a connection when the server is back. */
	whenSafe<Code>(load: () => Promise<Code>): Promise<Code> {
		return untrack(() => sharingNow.stop && session.state !== "open")
			? new Promise<void>((begin) => this.#postponed.push(begin)).then(load)
			: load();
	}

	#load(page: PageName): Loaded<PageModule> | undefined {
		const load = pageLoader(page);
		if (load === undefined) return undefined;
		const loading = this.whenSafe(load);
		loading.catch(() => {
			this.#isMissing = true;
		});
		return new Loaded(loading);
	}
}

/** The one loader of the app. */
export const pageCode = new PageCode();
