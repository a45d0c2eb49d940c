import { untrack } from "svelte";
import { callNow } from "../stores/call-now.svelte.ts";
import { loadWhenSafe } from "../stores/load-when-safe.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import { isTabOutdated } from "../stores/served-version.ts";
import { session } from "../stores/session.svelte.ts";
import { sharingNow } from "../stores/sharing-now.svelte.ts";
import { LoadedCode } from "../ui/loaded-code.svelte.ts";
import { type PageModule, pageLoader } from "./pages.ts";

/**
 * Loads page modules lazily. If a module failed to load during an outage, the tab is reloaded once the server is back,
 * because older browsers cache failed imports permanently.
 *
 * The tab is never reloaded while this device is sharing its sensors, because that would stop the sharing and lose
 * queued samples.
 */
class PageCode {
	readonly #pages = new Map<PageName, LoadedCode<PageModule> | undefined>();
	#wasOpen = false;

	constructor() {
		$effect.root(() => {
			$effect(() => {
				if (session.state !== "open") return;
				// Reload only after a reconnect. If the import failed without an outage, it would fail again after the reload.
				if (this.#wasOpen) untrack(() => this.#reloadIfMissing());
				this.#wasOpen = true;
			});
		});
	}

	/** Returns a page's module, or undefined if this build does not contain the page. */
	of(page: PageName): LoadedCode<PageModule> | undefined {
		if (!this.#pages.has(page)) this.#pages.set(page, this.#load(page));
		return this.#pages.get(page);
	}

	/** Reloads the tab if an upgrade has deleted the modules of its build. */
	async reloadIfOutdated(): Promise<void> {
		if (await isTabOutdated()) reloadIfIdle();
	}

	#reloadIfMissing(): void {
		if ([...this.#pages.values()].some((code) => code?.hasFailed)) reloadIfIdle();
	}

	#load(page: PageName): LoadedCode<PageModule> | undefined {
		const load = pageLoader(page);
		if (load === undefined) return undefined;
		return new LoadedCode(() => loadWhenSafe(load));
	}
}

function reloadIfIdle(): void {
	if (!sharingNow.isSending && !callNow.hasStage) location.reload();
}

export const pageCode = new PageCode();
