import { untrack } from "svelte";
import { isPlaygroundHref } from "../playground/playground-clock.ts";
import { matchRoute, type RouteMatch } from "./route-match.ts";
import { ScrollPlace } from "./scroll-place.ts";

/**
 * The address bar as reactive state: path, query and the matching route.
 *
 * Links are ordinary `<a href="/…">` elements; `intercept` turns their clicks into navigations without a reload.
 */
class Router {
	#location = $state.raw({ path: location.pathname, search: location.search });

	#arrivals = $state(0);
	#cameFrom: RouteMatch | undefined;
	readonly #place = new ScrollPlace();

	constructor() {
		addEventListener("popstate", () => {
			this.#cameFrom = undefined;
			this.#read();
			this.#arrivals++;
			this.#place.restore();
		});
	}

	/** Changes with every address a person comes to, by a link or by going back, and not with `setQuery`. */
	get arrivals(): number {
		return this.#arrivals;
	}

	/** The page whose link led here; undefined after a load, back or forward. */
	get cameFrom(): RouteMatch | undefined {
		return this.#cameFrom;
	}

	/** Path without query, still percent-encoded, for example `/sensors/a%3Ab`. */
	get path(): string {
		return this.#location.path;
	}

	/** Query of the address; read-only, change it with `setQuery`. */
	get query(): URLSearchParams {
		return new URLSearchParams(this.#location.search);
	}

	/** Route that matches the path, with its decoded parameters; undefined when no page has this address. */
	get match(): RouteMatch | undefined {
		return matchRoute(this.#location.path);
	}

	/** Goes to another address of this app. */
	navigate(href: string, options: { replace?: boolean } = {}): void {
		// The playground has a connection and a clock of its own, which a page keeps all its life.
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

	/** Sets or, with null, removes query parameters of the present page without adding a history entry. */
	setQuery(change: Readonly<Record<string, string | null>>): void {
		const query = this.query;
		for (const [name, value] of Object.entries(change)) {
			if (value === null || value === "") query.delete(name);
			else query.set(name, value);
		}
		const text = query.toString();
		if (text === this.query.toString()) return;
		history.replaceState(history.state, "", text === "" ? this.path : `${this.path}?${text}`);
		this.#read();
	}

	/** Address of another view that keeps some of the present query, where it has them. */
	keeping(names: readonly string[], path: string): string {
		const kept = new URLSearchParams([...this.query].filter(([name]) => names.includes(name)));
		return kept.size === 0 ? path : `${path}?${kept}`;
	}

	/** Click handler of the whole page: follows plain clicks on links of this app, leaves all others to the browser. */
	intercept = (event: MouseEvent): void => {
		if (event.defaultPrevented || event.button !== 0) return;
		if (event.metaKey || event.ctrlKey || event.shiftKey || event.altKey) return;
		const link = event.target instanceof Element ? event.target.closest("a") : null;
		if (link === null || link.target !== "" || link.hasAttribute("download")) return;
		const url = new URL(link.href, location.href);
		if (url.origin !== location.origin || matchRoute(url.pathname) === undefined) return;
		event.preventDefault();
		if (url.href !== location.href) this.navigate(url.pathname + url.search + url.hash);
	};

	#read(): void {
		this.#location = { path: location.pathname, search: location.search };
	}
}

/** The one router of the app. */
export const router = new Router();
