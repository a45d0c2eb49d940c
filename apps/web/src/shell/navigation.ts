import Activity from "@lucide/svelte/icons/activity";
import Bell from "@lucide/svelte/icons/bell";
import CalendarClock from "@lucide/svelte/icons/calendar-clock";
import ChartNoAxesColumn from "@lucide/svelte/icons/chart-no-axes-column";
import CircleDot from "@lucide/svelte/icons/circle-dot";
import CircleQuestionMark from "@lucide/svelte/icons/circle-question-mark";
import CircleUser from "@lucide/svelte/icons/circle-user";
import DoorOpen from "@lucide/svelte/icons/door-open";
import Gauge from "@lucide/svelte/icons/gauge";
import House from "@lucide/svelte/icons/house";
import MonitorSmartphone from "@lucide/svelte/icons/monitor-smartphone";
import Rows3 from "@lucide/svelte/icons/rows-3";
import Sigma from "@lucide/svelte/icons/sigma";
import Smartphone from "@lucide/svelte/icons/smartphone";
import TrendingUp from "@lucide/svelte/icons/trending-up";
import UsersRound from "@lucide/svelte/icons/users-round";
import type { Component } from "svelte";
import { person } from "../stores/account/me.svelte.ts";
import { usage } from "../stores/account/usage.svelte.ts";
import type { PageName } from "../stores/navigation/route-match.ts";
import { router } from "../stores/navigation/router.svelte.ts";

/** An entry of the main navigation. */
export interface NavEntry {
	readonly href: string;
	readonly label: string;
	readonly page: PageName;
	readonly icon: Component;
}

const FOR_EVERYONE = [
	{ href: "/", label: "Home", page: "home", icon: House },
	{ href: "/progress", label: "Progress", page: "progress", icon: TrendingUp },
	{ href: "/rooms", label: "Rooms", page: "rooms", icon: DoorOpen },
] as const;

const FOR_HOSTS = [
	{ href: "/people", label: "People", page: "people", icon: UsersRound },
	{ href: "/sessions", label: "Sessions", page: "sessions", icon: CalendarClock },
] as const;

export const SENSOR_TOOLS = [
	{ href: "/lobby", label: "Lobby", page: "lobby", icon: Activity },
	{ href: "/sense", label: "Sense", page: "sense", icon: Smartphone },
	{ href: "/sensors", label: "Sensors", page: "sensors", icon: Rows3 },
	{ href: "/formulas", label: "Formulas", page: "formulas", icon: Sigma },
	{ href: "/alarms", label: "Alarms", page: "alarms", icon: Bell },
	{ href: "/recordings", label: "Recordings", page: "recordings", icon: CircleDot },
] as const;

/** Shown only to operators. */
export const ADMIN_PAGES = [
	{ href: "/simulator", label: "Simulator", page: "simulator", icon: ChartNoAxesColumn },
	{ href: "/admin/dashboard", label: "Operations", page: "admin", icon: Gauge },
] as const;

export const HELP = { href: "/help", label: "Help", page: "help", icon: CircleQuestionMark } as const;
export const SETTINGS = { href: "/settings", label: "Settings", page: "settings", icon: CircleUser } as const;
export const OTHER_DEVICE = {
	href: "/settings/devices",
	label: "Continue on another device",
	page: "other-device",
	icon: MonitorSmartphone,
} as const;

/** The entries that every user can open, even if the navigation does not show them. */
export const OPEN_TO_ALL = [...FOR_EVERYONE, ...FOR_HOSTS, ...SENSOR_TOOLS, HELP] as const;

/** The entry to which each other page belongs. */
const PART_OF: Partial<Record<PageName, PageName>> = {
	sensor: "sensors",
	compare: "sensors",
	conditions: "sensors",
	statistics: "sensors",
	formula: "formulas",
	messages: "sensors",
	board: "sensors",
	resources: "admin",
	"iroh-gossip": "admin",
	room: "rooms",
	"new-room": "rooms",
	"room-settings": "rooms",
	session: "rooms",
};

/** Returns the entries that are outside any group. */
export const mainEntries = (): readonly NavEntry[] =>
	usage.isHost ? [...FOR_EVERYONE, ...FOR_HOSTS] : FOR_EVERYONE;

/** Whether to highlight an entry for the current page. */
export function isCurrent(entry: NavEntry, page: PageName | undefined): boolean {
	return page !== undefined && entry.page === sectionOf(page);
}

function sectionOf(page: PageName): PageName {
	if (page === "report" || page === "sessions") return usage.isHost ? "sessions" : "progress";
	if (page !== "progress") return PART_OF[page] ?? page;
	const personId = router.query.get("person");
	return personId === null || personId === person.me?.id ? "progress" : "people";
}
