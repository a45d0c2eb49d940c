import { entryScript } from "../../../stores/served-version.ts";

/** Must match the service worker's cache name. */
const CACHE = "page";

interface CacheOptions {
	readonly withPractice?: boolean;
	/** A path at which the host serves the app. */
	readonly path?: string;
	/** Paths of the files that workers load. */
	readonly assets?: readonly string[];
}

/** Caches the app so that it can be reloaded while the server is unreachable, optionally with Home and practice. */
export async function cachePage({
	withPractice = false,
	path = "/",
	assets = [],
}: CacheOptions = {}): Promise<void> {
	// Service workers require a secure context. Caching is disabled in development.
	if (!("serviceWorker" in navigator) || import.meta.env.DEV) return;
	await navigator.serviceWorker.register("/service-worker.js");
	await navigator.serviceWorker.ready;
	// The service worker did not see the files that this tab loaded before it started, so cache them here. Another tab or
	// a notification may have started it, or an earlier attempt may have failed.
	const page = await fetch(path);
	const entry = entryScript();
	// Stop if the server already has a newer version of the app. The next page load caches that version.
	if (!(await page.clone().text()).includes(entry)) return;
	const loaded = performance.getEntriesByType("resource").map(({ name }) => name);
	loaded.push(...assets.map((asset) => location.origin + asset));
	if (withPractice) {
		// The build writes this list; see offline-files.ts.
		const paths: string[] = await (await fetch(entry.replace(/\.js$/, ".json"))).json();
		loaded.push(...paths.map((path) => location.origin + path));
	}
	const cache = await caches.open(CACHE);
	const cached = new Set((await cache.keys()).map(({ url }) => url));
	const missing = loaded.filter((url) => url.startsWith(`${location.origin}/assets/`) && !cached.has(url));
	await cache.addAll(new Set(missing));
	await cache.put("/", page);
}
