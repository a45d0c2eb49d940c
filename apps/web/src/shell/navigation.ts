import Activity from "@lucide/svelte/icons/activity";
import Bell from "@lucide/svelte/icons/bell";
import ChartNoAxesColumn from "@lucide/svelte/icons/chart-no-axes-column";
import CircleDot from "@lucide/svelte/icons/circle-dot";
import CircleQuestionMark from "@lucide/svelte/icons/circle-question-mark";
import Gauge from "@lucide/svelte/icons/gauge";
import House from "@lucide/svelte/icons/house";
import Rows3 from "@lucide/svelte/icons/rows-3";
import Smartphone from "@lucide/svelte/icons/smartphone";
import UsersRound from "@lucide/svelte/icons/users-round";
import type { Component } from "svelte";
import { pageLoader } from "../routes/pages.ts";
import { person } from "../stores/account/me.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";

/** An entry of the main navigation. */
export interface NavEntry {
	href: string;
	label: string;
	page: PageName;
	icon: Component;
	/** On phones, the entry is in the "More" menu to save space. */
	isRare?: true;
	/** The entry is shown only to operators. */
	isForOperators?: true;
}

const ALL: readonly NavEntry[] = [
	{ href: "/", label: "Home", page: "home", icon: House },
	{ href: "/lobby", label: "Lobby", page: "lobby", icon: Activity },
	{ href: "/sense", label: "Sense", page: "sense", icon: Smartphone },
	{ href: "/rooms", label: "Rooms", page: "rooms", icon: UsersRound },
	{ href: "/sensors", label: "Sensors", page: "sensors", icon: Rows3 },
	{ href: "/alarms", label: "Alarms", page: "alarms", icon: Bell, isRare: true },
	{ href: "/recordings", label: "Recordings", page: "recordings", icon: CircleDot, isRare: true },
	{
		href: "/simulator",
		label: "Simulator",
		page: "simulator",
		icon: ChartNoAxesColumn,
		isRare: true,
		isForOperators: true,
	},
	{
		href: "/admin/dashboard",
		label: "Operations",
		page: "admin",
		icon: Gauge,
		isRare: true,
		isForOperators: true,
	},
	{ href: "/help", label: "Help", page: "help", icon: CircleQuestionMark, isRare: true },
];

const BUILT: readonly NavEntry[] = ALL.filter((entry) => pageLoader(entry.page) !== undefined);
const FOR_ALL: readonly NavEntry[] = BUILT.filter(({ isForOperators }) => !isForOperators);

/** Returns the navigation entries for the pages that this build contains and the user can use. */
export const navigation = (): readonly NavEntry[] => (person.isOperator ? BUILT : FOR_ALL);

/**
 * Whether to highlight an entry for the current page. A sensor page belongs to Sensors; tables and mesh belong to
 * Operations.
 */
export function isCurrent(entry: NavEntry, page: PageName | undefined): boolean {
	const partOf: Partial<Record<PageName, PageName>> = {
		sensor: "sensors",
		compare: "sensors",
		messages: "sensors",
		resources: "admin",
		"iroh-gossip": "admin",
		room: "rooms",
		"new-room": "rooms",
		"room-settings": "rooms",
		session: "rooms",
		report: "recordings",
		progress: "home",
	};
	return entry.page === (page && (partOf[page] ?? page));
}
