/** A named URL of the viewer. */
export interface SavedView {
	readonly name: string;
	readonly href: string;
}

/** Every tab loads all preferences, so the views must stay small. Lengths are in characters. */
export const VIEW_LIMITS = { count: 100, name: 80, href: 8_000 } as const;

const PREFIX = "view:";

const VIEWER_PATH = /^\/(?:compare|sensors\/[^/\\?#]+)(?:[?#]|$)/;

/** Returns the key of a view's preference. The server merges by key, so two tabs never overwrite each other's views. */
export const viewKey = (name: string): string => PREFIX + name;

/** Returns the views among the preferences, by name. It ignores links that lead anywhere but to the viewer. */
export function viewsIn(preferences: Readonly<Record<string, unknown>>): SavedView[] {
	const views = Object.entries(preferences).flatMap(([key, href]) => {
		const isView = key.startsWith(PREFIX) && typeof href === "string" && VIEWER_PATH.test(href);
		return isView ? { name: key.slice(PREFIX.length), href } : [];
	});
	return views.sort((a, b) => a.name.localeCompare(b.name, undefined, { numeric: true }));
}
