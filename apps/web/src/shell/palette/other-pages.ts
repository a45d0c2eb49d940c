import type { PageName, PublicPage } from "../../stores/navigation/route-match.ts";
import type { SECTIONS } from "../navigation.ts";

/** A page that only the search lists. */
interface OtherPage {
	readonly href: string;
	readonly title: string;
	readonly detail: string;
	readonly isForOperators?: true;
}

type InNavigation = (typeof SECTIONS)[number]["tabs"][number]["page"];

/** The pages about one thing. The search finds that thing, or the page that lists it. */
type WithId =
	| "person"
	| "practice"
	| "report"
	| "room"
	| "room-settings"
	| "sensor"
	| "session"
	| "statistics"
	| "train"
	| "view";

/** The type makes a new page an error until the navigation or the search has it. */
export const OTHER_PAGES: Readonly<Record<Exclude<PageName, PublicPage | InNavigation | WithId>, OtherPage>> =
	{
		"new-room": { href: "/rooms/new", title: "New room", detail: "action" },
		"other-device": { href: "/settings/devices", title: "Continue on another device", detail: "page" },
		"mobile-link": { href: "/mobile/link", title: "Connect a phone", detail: "page" },
		board: { href: "/board", title: "Connect a board", detail: "Arduino, USB, Bluetooth" },
		messages: { href: "/messages", title: "Unrecognised messages", detail: "map MQTT topics to signals" },
		compare: { href: "/compare", title: "Signal viewer", detail: "compare signals side by side" },
		"new-dashboard": { href: "/views/new", title: "New dashboard", detail: "action" },
		formula: { href: "/formulas/new", title: "New formula", detail: "action" },
		conditions: { href: "/conditions", title: "Results by condition", detail: "page" },
		// This page needs a ticket, which the form on Rooms asks for.
		"join-ticket": { href: "/rooms", title: "Join a room on another server", detail: "action" },
		realitykit: { href: "/realitykit", title: "RealityKit", detail: "sensors as 3D objects" },
		playground: { href: "/playground", title: "Playground", detail: "every tile and lens" },
		resources: {
			href: "/admin/resources",
			title: "Tables",
			detail: "users, tokens, audit log",
			isForOperators: true,
		},
		"iroh-gossip": {
			href: "/iroh-gossip",
			title: "Other servers",
			detail: "Iroh, peers, room documents",
			isForOperators: true,
		},
		mailbox: { href: "/dev/mailbox", title: "Mailbox", detail: "page", isForOperators: true },
	};
