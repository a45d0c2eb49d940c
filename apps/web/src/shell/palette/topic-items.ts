import { CONTENTS } from "../../routes/help/manual-contents.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { word } from "../../text/word.ts";
import type { PaletteItem } from "./palette-match.ts";

const CARDS = [
	{ anchor: "tree-title", title: "Supervision tree", keywords: "supervision,workers,crash,restart" },
	{ anchor: "attention-title", title: "Attention", keywords: "attention" },
	{ anchor: "modules-title", title: "Adaptive modules", keywords: "biomimetic" },
] as const;

/** Returns the main cards of Operations, and the pages of the manual. */
export function topicItems(): PaletteItem[] {
	const cards = CARDS.map(({ anchor, keywords, title }) => ({
		id: anchor,
		title: word(title),
		detail: word("Operations"),
		href: `/admin/dashboard#${anchor}`,
		keywords,
	}));
	const pages = CONTENTS.flatMap(({ entries }) => entries).map(({ html, title, url }) => ({
		id: url,
		title,
		detail: word("Help"),
		href: url,
		keywords: html.replace(/<[^>]*>/g, ""),
	}));
	return person.isOperator ? [...cards, ...pages] : pages;
}
