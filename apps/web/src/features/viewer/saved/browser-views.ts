/** A saved view in a list. */
export interface ListedView {
	/** Undefined for a view that is stored in this browser, as a named URL of the viewer. */
	readonly id?: string;
	readonly name: string;
	readonly href: string;
}

const PREFIX = "view:";

const VIEWER_PATH = /^\/(?:compare|sensors\/[^/\\?#]+)(?:[?#]|$)/;

/** Returns the browser storage's key for the views of a person without an account. */
export const storageKey = (personId: string): string => `sensocto:views:${personId}`;

/** Returns the key of a view within the stored object. */
export const viewKey = (name: string): string => PREFIX + name;

/** Returns the views in a stored object. It ignores links that lead anywhere but to the viewer. */
export function viewsIn(stored: Readonly<Record<string, unknown>>): ListedView[] {
	return Object.entries(stored).flatMap(([key, href]) => {
		const isView = key.startsWith(PREFIX) && typeof href === "string" && VIEWER_PATH.test(href);
		return isView ? { name: key.slice(PREFIX.length), href } : [];
	});
}
