import { LENSES } from "../../lenses/registry.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { type ThemeChoice, theme } from "../../stores/account/theme.svelte.ts";
import type { PageName } from "../../stores/navigation/route-match.ts";
import { type NavTab, SECTIONS } from "../navigation.ts";
import { OTHER_PAGES } from "./other-pages.ts";
import type { PaletteItem } from "./palette-match.ts";

const THEMES: readonly (readonly [ThemeChoice, string])[] = [
	["system", "System theme"],
	["light", "Light theme"],
	["dark", "Dark theme"],
	["contrast", "High contrast theme"],
];

/** Describes the tabs that a user would look for under other words. */
const DETAILS: Partial<Record<PageName, string>> = {
	"my-data": "privacy, export, delete",
	recordings: "history of signals",
	sense: "sense with the camera, motion or a chest strap",
	sessions: "history, reports",
	settings: "profile, sessions, access tokens",
};

/** Returns the built-in pages, views and actions that the user can use, including those that the navigation hides. */
export function ownItems(): readonly PaletteItem[] {
	const entries = SECTIONS.flatMap(({ tabs }): readonly NavTab[] => tabs).filter(
		({ onlyFor }) => person.isOperator || onlyFor !== "operators",
	);
	const others = Object.values(OTHER_PAGES).filter(
		({ isForOperators }) => person.isOperator || !isForOperators,
	);
	return [
		...entries.map(({ href, label, page }) => ({
			id: href,
			title: label,
			detail: DETAILS[page] ?? "page",
			href,
		})),
		...others.map(({ detail, href, title }) => ({ id: title, title, detail, href })),
		...VIEWS_AND_ACTIONS,
	];
}

const VIEWS_AND_ACTIONS: readonly PaletteItem[] = [
	...LENSES.map(({ id, title }) => ({ id: `/lobby/${id}`, title, detail: "view", href: `/lobby/${id}` })),
	...THEMES.map(([choice, title]) => ({
		id: `theme ${choice}`,
		title,
		detail: "action",
		run: () => theme.choose(choice),
	})),
];
