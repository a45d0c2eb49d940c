import { word } from "../../text/word.ts";
/** A destination or action in the command palette. */
export interface PaletteItem {
	readonly id: string;
	readonly title: string;
	/** The item's type or a short description. */
	readonly detail: string;
	/** Further words that find the item. */
	readonly keywords?: string;
	readonly href?: string;
	readonly run?: () => void;
}

/** A search result from the server. */
export interface Found {
	readonly kind: string;
	readonly id: string;
	readonly title: string;
	readonly path: string;
}

/** A search result for a sensor. */
export interface FoundSensor extends Found {
	readonly kind: "sensor";
	readonly sensor_type: string;
	readonly status: string;
	readonly signal: { readonly attribute_id: string; readonly label: string } | null;
}

/** Returns the items in which every word of `text` is a prefix of some word. */
export function matching(items: readonly PaletteItem[], text: string): PaletteItem[] {
	const wanted = text.toLowerCase().split(/\s+/).filter(Boolean);
	return items.filter(({ detail, keywords = "", title }) => {
		const words = `${title} ${detail} ${keywords}`.toLowerCase().split(/[\s,]+/);
		return wanted.every((start) => words.some((word) => word.startsWith(start)));
	});
}

/** Converts a search result to a palette item. If the search matched a signal, the signal is named first. */
export function foundItem(found: Found): PaletteItem {
	const item = {
		id: `${found.kind} ${found.id}`,
		title: found.title,
		detail: word(found.kind === "view" ? "saved view" : found.kind),
		href: found.path,
	};
	if (!isSensor(found)) return item;
	const { sensor_type, signal, status, title } = found;
	return {
		...item,
		title: signal === null ? title : `${signal.label} · ${title}`,
		detail: status === "online" ? sensor_type : `${sensor_type}, not connected`,
	};
}

const isSensor = (found: Found): found is FoundSensor => found.kind === "sensor";
