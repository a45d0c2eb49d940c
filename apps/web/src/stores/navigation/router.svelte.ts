import { untrack } from "svelte";
import { isLiveLinkPage } from "../../api/live-link-page.ts";
import { isPlaygroundHref } from "../playground/playground-clock.ts";
import { BackGuard } from "./back-guard.ts";
import { matchRoute, type RouteMatch } from "./route-match.ts";
import { ScrollRestoration } from "./scroll-restoration.ts";

/**
 * The address bar as reactive state: path, query and the matching route.
 *
 * Links are ordinary `<a href="/…">` elements; `intercept` turns their clicks into navigations without a reload.
 */
class Router {
	readonly backGuard = new BackGuard();
	#location = $state.raw({ path: location.pathname, search: location.search });

	#arrivals = $state(0);
	#cameFrom: RouteMatch | undefined;
	readonly #place = new ScrollRestoration();

	constructor() {
		this.backGuard.noteEntry();
		addEventListener("popstate", () => {
			if (this.backGuard.intercept()) return;
			this.#cameFrom = undefined;
			this.#read();
			this.#arrivals++;
			this.#place.restore();
		});
	}

	/** Changes on every navigation by link or history, but not on `setQuery`. */
	get arrivals(): number {
		return this.#arrivals;
	}

	/** The page that linked here; undefined after a load or a history navigation. */
	get cameFrom(): RouteMatch | undefined {
		return this.#cameFrom;
	}

	/** Path without query, still percent-encoded, for example `/sensors/a%3Ab`. */
	get path(): string {
		return this.#location.path;
	}

	/** The URL's query. Read-only; change it with `setQuery`. */
	get query(): URLSearchParams {
		return new URLSearchParams(this.#location.search);
	}

	/** The matching route with its decoded parameters; undefined if no route matches. */
	get match(): RouteMatch | undefined {
		return matchRoute(this.#location.path);
	}

	/** Navigates to a URL within this app. */
	navigate(href: string, options: { replace?: boolean } = {}): void {
		// The playground has its own connection and clock, which cannot be replaced without a full page load.
		if (isPlaygroundHref(href) !== isPlaygroundHref(location.pathname)) {
			location.assign(href);
			return;
		}
		if (options.replace === true) {
			history.replaceState(history.state, "", href);
		} else {
			this.#place.keep();
			history.pushState(null, "", href);
		}
		this.#cameFrom = untrack(() => this.match);
		this.#read();
		this.#arrivals++;
		this.#place.toTop();
	}

	/** Sets query parameters without adding a history entry. Null removes a parameter. */
	setQuery(change: Readonly<Record<string, string | null>>): void {
		const query = this.query;
		for (const [name, value] of Object.entries(change)) {
			if (value === null || value === "") query.delete(name);
			else query.set(name, value);
		}
		const text = query.toString();
		// A new URL would lose a live link's key.
		if (text === this.query.toString() || isLiveLinkPage) return;
		history.replaceState(history.state, "", text === "" ? this.path : `${this.path}?${text}`);
		this.#read();
	}

	/** Adds a history entry with the current URL, so that Back undoes the next changes of the query. */
	addEntry(): void {
		this.#place.keep();
		history.pushState(null, "", location.href);
		this.#read();
	}

	/** Returns `path` with the named parameters copied from the current query, if present. */
	keeping(names: readonly string[], path: string): string {
		const carried = new URLSearchParams([...this.query].filter(([name]) => names.includes(name)));
		return carried.size === 0 ? path : `${path}?${carried}`;
	}

	/** Global click handler. Handles plain clicks on internal links and leaves all other clicks to the browser. */
	intercept = (event: MouseEvent): void => {
		if (event.defaultPrevented || event.button !== 0) return;
		if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
		const link = event.target instanceof Element ? event.target.closest("a") : null;
		if (link === null || link.target !== "" || link.hasAttribute("download")) return;
		const url = new URL(link.href, location.href);
		if (url.origin !== location.origin || matchRoute(url.pathname) === undefined) return;
		event.preventDefault();
		// A link to a part of this page moves the focus there, as the browser would.
		const isOnPage = url.pathname === location.pathname && url.search === location.search;
		if (isOnPage) document.getElementById(url.hash.slice(1))?.focus();
		if (url.href !== location.href) this.navigate(url.pathname + url.search + url.hash);
	};

	#read(): void {
		this.backGuard.noteEntry();
		this.#location = { path: location.pathname, search: location.search };
	}
}

export const router = new Router();
