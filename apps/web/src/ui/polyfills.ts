// Adds what the UI uses and Safari 16.4 lacks. e2e/browser-support.spec.ts checks the bundle for anything else.

import { withResolvers } from "@sensocto/client/polyfills";

Map.groupBy ??= <K, T>(items: Iterable<T>, keyOf: (item: T, index: number) => K): Map<K, T[]> => {
	const groups = new Map<K, T[]>();
	for (const [index, item] of [...items].entries()) {
		const key = keyOf(item, index);
		if (!groups.has(key)) groups.set(key, []);
		groups.get(key)!.push(item);
	}
	return groups;
};

URL.parse ??= (url: string | URL, base?: string | URL): URL | null => {
	try {
		return new URL(url, base);
	} catch {
		return null;
	}
};

Promise.withResolvers ??= withResolvers;

/** Loads the larger polyfills in the browsers that need them. */
export async function loadPolyfills(): Promise<void> {
	if ("popover" in HTMLElement.prototype) return;
	const { apply } = await import("@oddbird/popover-polyfill/fn");
	// In a layer of its own, the polyfill's default styles would override Tailwind's.
	apply({ layerName: "theme" });
}
