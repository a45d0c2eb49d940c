/** Name of a page; its component is `routes/<page>/<page>-page.svelte`. */
export type PageName =
	| ("home" | "lobby" | "sensors" | "sensor" | "simulator" | "admin" | "resources" | "settings" | "mailbox")
	| ("person" | "sense" | "rooms" | "room" | "new-room" | "room-settings" | "join-ticket" | "mobile-link")
	| ("my-data" | "compare" | "recordings" | "messages" | "playground" | "realitykit" | "iroh-gossip")
	| ("alarms" | "conditions" | "help" | "people" | "progress" | "report" | "session" | "sessions")
	| ("board" | "other-device" | "practice" | "statistics" | "formulas" | "formula" | "view" | "new-dashboard")
	| "train"
	| PublicPage;

/** Pages for users who are not signed in. */
export type PublicPage =
	| "sign-in"
	| "register"
	| "reset"
	| "magic-link"
	| "confirm"
	| "first-admin"
	| "invitation"
	| "continue"
	| "new-device"
	| "paired-phone"
	| "join"
	| "welcome";

/** A page and its decoded route parameters. */
export interface RouteMatch {
	page: PageName;
	params: Readonly<Record<string, string>>;
}

const ROUTES: readonly { pattern: string; page: PageName }[] = [
	{ pattern: "/", page: "home" },
	{ pattern: "/lobby", page: "lobby" },
	{ pattern: "/lobby/:lens", page: "lobby" },
	{ pattern: "/sense", page: "sense" },
	{ pattern: "/sensors", page: "sensors" },
	{ pattern: "/alarms", page: "alarms" },
	{ pattern: "/formulas", page: "formulas" },
	{ pattern: "/formulas/:id", page: "formula" },
	{ pattern: "/compare", page: "compare" },
	{ pattern: "/views/new", page: "new-dashboard" },
	{ pattern: "/views/:id", page: "view" },
	{ pattern: "/recordings", page: "recordings" },
	{ pattern: "/conditions", page: "conditions" },
	{ pattern: "/reports/:id", page: "report" },
	{ pattern: "/practice", page: "practice" },
	{ pattern: "/practice/:id", page: "practice" },
	{ pattern: "/progress", page: "progress" },
	{ pattern: "/people", page: "people" },
	{ pattern: "/sessions", page: "sessions" },
	{ pattern: "/board", page: "board" },
	{ pattern: "/messages", page: "messages" },
	{ pattern: "/sensors/:id", page: "sensor" },
	{ pattern: "/sensors/:id/statistics/:attribute", page: "statistics" },
	{ pattern: "/sensors/:id/train/:attribute", page: "train" },
	{ pattern: "/rooms", page: "rooms" },
	{ pattern: "/rooms/new", page: "new-room" },
	{ pattern: "/rooms/join", page: "join-ticket" },
	{ pattern: "/rooms/join/:code", page: "join" },
	{ pattern: "/R/:code", page: "join" },
	{ pattern: "/R", page: "welcome" },
	{ pattern: "/rooms/:id", page: "room" },
	{ pattern: "/rooms/:id/settings", page: "room-settings" },
	{ pattern: "/rooms/:id/session", page: "session" },
	{ pattern: "/rooms/:id/lens/:lens", page: "room" },
	{ pattern: "/people/:id", page: "person" },
	{ pattern: "/simulator", page: "simulator" },
	{ pattern: "/playground", page: "playground" },
	{ pattern: "/realitykit", page: "realitykit" },
	{ pattern: "/iroh-gossip", page: "iroh-gossip" },
	{ pattern: "/admin/dashboard", page: "admin" },
	...["/admin/resources", "/admin/ash-admin"].flatMap((base) => [
		{ pattern: base, page: "resources" as const },
		{ pattern: `${base}/:resource`, page: "resources" as const },
		{ pattern: `${base}/:resource/:row`, page: "resources" as const },
	]),
	{ pattern: "/help", page: "help" },
	{ pattern: "/help/:page", page: "help" },
	{ pattern: "/settings", page: "settings" },
	{ pattern: "/settings/devices", page: "other-device" },
	{ pattern: "/my-data", page: "my-data" },
	{ pattern: "/mobile/link", page: "mobile-link" },
	{ pattern: "/dev/mailbox", page: "mailbox" },
	{ pattern: "/sign-in", page: "sign-in" },
	{ pattern: "/register", page: "register" },
	{ pattern: "/reset", page: "reset" },
	{ pattern: "/reset/:token", page: "reset" },
	{ pattern: "/magic-link/:token", page: "magic-link" },
	{ pattern: "/confirm/:token", page: "confirm" },
	{ pattern: "/first-admin/:token", page: "first-admin" },
	{ pattern: "/invitation/:token", page: "invitation" },
	{ pattern: "/continue", page: "continue" },
	{ pattern: "/new-device/:token", page: "new-device" },
	{ pattern: "/phone/:code", page: "paired-phone" },
];

const ENTRANCE: ReadonlySet<string> = new Set<PublicPage>([
	...([
		"sign-in",
		"register",
		"reset",
		"magic-link",
		"confirm",
		"first-admin",
		"invitation",
		"continue",
		"new-device",
		"paired-phone",
		"join",
		"welcome",
	] as const),
]);

/** Whether a page is for users who are not signed in. */
export function isPublicPage(page: PageName | undefined): page is PublicPage {
	return page !== undefined && ENTRANCE.has(page);
}

/** Finds the page of a percent-encoded path; undefined when there is none or a parameter is badly encoded. */
export function matchRoute(path: string): RouteMatch | undefined {
	const parts = split(path);
	for (const { pattern, page } of ROUTES) {
		const params = matchParts(split(pattern), parts);
		if (params !== undefined) return { page, params };
	}
	return undefined;
}

/** Returns the URL of a sensor's page. Ids can contain any character. */
export function sensorHref(sensorId: string): string {
	return `/sensors/${encodeURIComponent(sensorId)}`;
}

function split(path: string): string[] {
	return path.split("/").filter((part) => part !== "");
}

function matchParts(
	pattern: readonly string[],
	parts: readonly string[],
): Record<string, string> | undefined {
	if (pattern.length !== parts.length) return undefined;
	const params: Record<string, string> = {};
	for (const [index, name] of pattern.entries()) {
		const part = parts[index]!;
		if (!name.startsWith(":")) {
			if (name !== part) return undefined;
			continue;
		}
		try {
			params[name.slice(1)] = decodeURIComponent(part);
		} catch {
			// A stray percent sign matches no route.
			return undefined;
		}
	}
	return params;
}
