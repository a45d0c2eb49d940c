import type { PageName } from "./route-match.ts";

/** The part of the manual that describes each page. */
export const HELP_OF_PAGE: Partial<Record<PageName, string>> = {
	admin: "monitoring",
	alarms: "alarms",
	board: "boards#in-the-browser",
	compare: "viewer",
	conditions: "analysis#results-by-condition",
	formula: "formulas",
	formulas: "formulas",
	"iroh-gossip": "room-storage",
	"join-ticket": "room-storage",
	lobby: "rooms#the-lobby",
	messages: "http-and-mqtt#unrecognised-messages",
	"my-data": "privacy#my-data",
	"new-dashboard": "viewer#keeping-a-view",
	"new-room": "guide-group-host",
	people: "practice#people",
	progress: "practice#progress",
	recordings: "guide-researcher",
	report: "sessions#report",
	resources: "accounts",
	room: "rooms",
	"room-settings": "rooms#roles-and-permissions",
	rooms: "guide-group-host",
	sense: "phone",
	sensor: "viewer",
	sensors: "sensors",
	statistics: "statistics",
	sessions: "sessions#sessions",
	settings: "web-ui#preferences",
	train: "feedback",
	view: "viewer#keeping-a-view",
};

/** Returns the URL of the help for a page, or of the manual's contents. */
export function helpHref(page: PageName | undefined): string {
	const topic = page && HELP_OF_PAGE[page];
	return topic === undefined ? "/help" : `/help/${topic}`;
}
