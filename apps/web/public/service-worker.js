// Allows the app to be reloaded while the server is unreachable. The cache never serves an outdated version while the
// server is up: the HTML is always requested from the network first, and asset names contain a content hash.

/** cache-page.ts also fills this cache, with the files that were loaded before this worker started. */
const CACHE = "page";

/** Paths for which the server does not return the app's HTML. Must match the server's list. */
const isServerPath = (path) => /^\/(api|assets|socket|health|metrics)(\/|$)|^\/live(\.html)?$/.test(path);

/** A tab can also open other files, such as the icon. */
const isHtml = (response) => response.ok && response.headers.get("content-type")?.startsWith("text/html");

/** Another application can share the site, or use the port later. Only our pages have this script. */
const isOwnPage = (html) => html.includes('src="/browser-check.js"');

const findCached = (request) => caches.match(request, { cacheName: CACHE });

/** A full or failing storage must not fail a request to which the server has responded. */
const ignoreStorageError = () => {};

/** Time after which a server that does not respond counts as unreachable, in ms. */
const PATIENCE_MS = 5_000;

/** A phone's network can accept a connection and then deliver nothing. */
async function fetchPage(request) {
	// Other pages, such as a sign-in that takes long, must still get their own response.
	const worksOffline = /^\/(practice(\/|$)|progress$|peer$|$)/.test(new URL(request.url).pathname);
	if (!worksOffline || !(await findCached("/").catch(ignoreStorageError))) return fetch(request);
	return Promise.race([fetch(request), new Promise((_, reject) => setTimeout(reject, PATIENCE_MS))]);
}

async function servePage(request) {
	try {
		const response = await fetchPage(request);
		// A reverse proxy responds with a 5xx status while the server is down.
		if (response.status < 500) {
			if (isHtml(response)) await cachePage(response.clone()).catch(ignoreStorageError);
			return response;
		}
	} catch {
		// Offline.
	}
	return (await findCached("/")) ?? Response.error();
}

/** Caches the HTML, and discards the assets that were cached for a different version of it. */
async function cachePage(response) {
	const text = await response.clone().text();
	if (!isOwnPage(text)) return;
	const kept = await findCached("/");
	if ((await kept?.text()) === text) return;
	await caches.delete(CACHE);
	await (await caches.open(CACHE)).put("/", response);
}

async function serveAsset(request) {
	const kept = await findCached(request);
	if (kept !== undefined) return kept;
	const response = await fetch(request);
	if (response.ok) await cacheAsset(request, response.clone()).catch(ignoreStorageError);
	return response;
}

async function cacheAsset(request, response) {
	await (await caches.open(CACHE)).put(request, response);
}

addEventListener("install", () => skipWaiting());
addEventListener("activate", (event) => event.waitUntil(clients.claim()));
addEventListener("fetch", (event) => {
	const { method, mode, url } = event.request;
	const { origin, pathname } = new URL(url);
	if (method !== "GET" || origin !== location.origin) return;
	if (pathname.startsWith("/assets/")) event.respondWith(serveAsset(event.request));
	else if (mode === "navigate" && !isServerPath(pathname)) event.respondWith(servePage(event.request));
});
