import { CONTENTS } from "../../routes/help/manual-contents.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { word } from "../../text/word.ts";
import type { PaletteItem } from "./palette-match.ts";

const CARDS = [
	{ anchor: "tree-title", title: "Supervision tree", keywords: "supervision,workers,crash,restart" },
	{ anchor: "attention-title", title: "Attention", keywords: "attention" },
	{ anchor: "modules-title", title: "Adaptive modules", keywords: "biomimetic" },
] as const;

/** Tasks that have no page of their own. The link leads to the control, or to the part of the manual that names it. */
const TASKS = [
	{ title: "Change password", href: "/settings?password", keywords: "my,new,account" },
	{
		title: "Delete a sensor",
		href: "/help/sensors#deleting-and-restoring",
		keywords: "remove,restore,samples,device",
	},
	{ title: "Rename a sensor", href: "/help/sensors#renaming", keywords: "name,colour,hide,device" },
	{
		title: "Repair samples",
		href: "/help/sensors#repairing-samples",
		keywords: "rescale,shift,missing,undo",
	},
	{ title: "Transfer a sensor", href: "/help/sensors#transferring-a-sensor", keywords: "owner" },
	{ title: "Import a file", href: "/help/files#import", keywords: "upload,csv,edf" },
	{
		title: "Export the shown lanes or events",
		href: "/help/viewer#exporting",
		keywords: "download,csv,edf,trigger,markers,signals",
	},
	{ title: "Record sensors", href: "/help/rooms#recordings", keywords: "start,recording" },
	{
		title: "Follow the room's video or 3D scene",
		href: "/help/rooms#the-stage",
		keywords: "watch,media,guest,phone",
	},
] as const;

/** Returns common tasks, the main cards of Operations, and the pages of the manual. */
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
	const tasks = TASKS.map(({ href, keywords, title }) => ({
		id: href,
		title: word(title),
		detail: word(href.startsWith("/help") ? "Help" : "Settings"),
		href,
		keywords,
	}));
	return [...tasks, ...(person.isOperator ? cards : []), ...pages];
}
