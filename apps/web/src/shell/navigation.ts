import Activity from "@lucide/svelte/icons/activity";
import CalendarClock from "@lucide/svelte/icons/calendar-clock";
import CircleUser from "@lucide/svelte/icons/circle-user";
import DoorOpen from "@lucide/svelte/icons/door-open";
import House from "@lucide/svelte/icons/house";
import TrendingUp from "@lucide/svelte/icons/trending-up";
import type { Component } from "svelte";
import { person } from "../stores/account/me.svelte.ts";
import { usage } from "../stores/account/usage.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import { router } from "../stores/navigation/router.svelte.ts";

/** A page that the navigation links to. */
export interface NavTab {
	readonly href: string;
	readonly label: string;
	readonly page: PageName;
	/** Limits who is offered the tab. It grants nothing. */
	readonly onlyFor?: "hosts" | "operators";
}

/** An entry of the main navigation. It opens its first tab. */
interface NavSection {
	readonly label: string;
	readonly icon: Component;
	readonly tabs: readonly [NavTab, ...NavTab[]];
}

/** The main navigation. Six entries fill a phone's bar, so a new page becomes a tab of one of them. */
export const SECTIONS = [
	{ label: "Home", icon: House, tabs: [{ href: "/", label: "Home", page: "home" }] },
	{
		label: "Progress",
		icon: TrendingUp,
		tabs: [
			{ href: "/progress", label: "Your progress", page: "progress" },
			{ href: "/people", label: "People", page: "people", onlyFor: "hosts" },
		],
	},
	{ label: "Rooms", icon: DoorOpen, tabs: [{ href: "/rooms", label: "Rooms", page: "rooms" }] },
	{
		label: "Sensors",
		icon: Activity,
		tabs: [
			{ href: "/sensors", label: "Sensors", page: "sensors" },
			{ href: "/lobby", label: "Lobby", page: "lobby" },
			{ href: "/alarms", label: "Alarms", page: "alarms" },
			{ href: "/formulas", label: "Formulas", page: "formulas" },
			{ href: "/sense", label: "This device", page: "sense" },
		],
	},
	{
		label: "History",
		icon: CalendarClock,
		tabs: [
			{ href: "/sessions", label: "Sessions", page: "sessions" },
			{ href: "/recordings", label: "Recordings", page: "recordings" },
		],
	},
	{
		label: "Settings",
		icon: CircleUser,
		tabs: [
			{ href: "/settings", label: "Settings", page: "settings" },
			{ href: "/my-data", label: "My data", page: "my-data" },
			{ href: "/help", label: "Help", page: "help" },
			{ href: "/admin/dashboard", label: "Operations", page: "admin", onlyFor: "operators" },
			{ href: "/simulator", label: "Simulator", page: "simulator", onlyFor: "operators" },
		],
	},
] as const satisfies readonly NavSection[];

/** The tab to which each other page belongs. */
const PART_OF: Partial<Record<PageName, PageName>> = {
	sensor: "sensors",
	compare: "sensors",
	view: "home",
	"new-dashboard": "sensors",
	statistics: "sensors",
	train: "sensors",
	formula: "formulas",
	messages: "sensors",
	board: "sensors",
	conditions: "recordings",
	report: "sessions",
	"other-device": "settings",
	resources: "admin",
	"iroh-gossip": "admin",
	room: "rooms",
	"new-room": "rooms",
	"room-settings": "rooms",
	session: "rooms",
};

/** Returns the page of the tab that contains a page. */
export function tabOf(page: PageName | undefined): PageName | undefined {
	if (page !== "progress") return page && (PART_OF[page] ?? page);
	const personId = router.query.get("person");
	return personId === null || personId === person.me?.id ? "progress" : "people";
}

/** Whether a section contains a page. */
export const contains = ({ tabs }: NavSection, page: PageName | undefined): boolean =>
	tabs.some((tab) => tab.page === tabOf(page));

/** Returns the tabs to show above a page. A page about one thing, such as a sensor, has none. */
export function tabsAbove(page: PageName | undefined): NavTab[] {
	const section = SECTIONS.find(({ tabs }: NavSection) => tabs.some((tab) => tab.page === page));
	const offered = { hosts: usage.isHost, operators: person.isOperator };
	const tabs: readonly NavTab[] = section?.tabs ?? [];
	return tabs.filter((tab) => tab.page === page || tab.onlyFor === undefined || offered[tab.onlyFor]);
}
