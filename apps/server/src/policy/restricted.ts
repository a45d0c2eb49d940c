import { type Identity, type Person, personOf } from "./identity.ts";
import type { Action } from "./may.ts";
import { type Resource, roomOf, type SensorResource } from "./resources.ts";
import type { RoomResource } from "./rooms.ts";

/**
 * The most that a restricted sign-in may do, by kind of resource. Such a sign-in comes from a host's link, so the host
 * may be the one who uses it. It can participate in the link's room, but cannot act as the owner of the guest's data.
 */
const ACTIONS: Readonly<Partial<Record<Resource["kind"], readonly Action[]>>> = {
	sensor: ["see", "see past", "feed", "share"],
	room: ["see", "take part", "share"],
	// Hosts can delete annotations anyway.
	note: ["see", "change"],
	connector: ["see", "feed"],
	session: ["see"],
	plan: ["see"],
	profile: ["see"],
	self: ["see"],
	view: ["see"],
	platform: ["see"],
};

/** The parts of a request that can decide whether a restricted sign-in may send it. */
export interface RouteRequest {
	readonly params: Readonly<Record<string, string | undefined>>;
	readonly body: unknown;
}

/** Whether a body only pauses or resumes sharing. Other fields would consent to a wider audience, or to more history. */
const onlyPauses = (body: unknown): boolean => Object.keys(body ?? {}).every((key) => key === "paused");

/** Whether a body only pauses, resumes or ends a session. */
const onlyControls = (body: unknown): boolean =>
	Object.keys(body ?? {}).every((key) => key === "paused" || key === "ended");

/** The only authenticated routes that a restricted sign-in may call, some of them under a condition. */
export const RESTRICTED_ROUTES: Readonly<
	Record<string, true | ((request: RouteRequest, roomId: string) => boolean)>
> = {
	"GET /api/alerts": true,
	"GET /api/analysis/synchrony": true,
	"GET /api/blobs/:hash": true,
	"GET /api/export": true,
	"GET /api/media/:id/:file": true,
	"GET /api/me/data": true,
	"GET /api/me/devices": true,
	"DELETE /api/me/devices/:id": true,
	"GET /api/me/practice-plan": true,
	"GET /api/me/recent-sessions": true,
	"GET /api/me/resonance": true,
	"PATCH /api/me/rooms/:id/sensors": ({ body, params }, roomId) => params.id === roomId && onlyPauses(body),
	"GET /api/me/running-sessions": true,
	"GET /api/people": true,
	"POST /api/practice": true,
	"PUT /api/practice/:id": true,
	"GET /api/progress": true,
	"GET /api/replays": true,
	"GET /api/reports/:id": true,
	"GET /api/reports/:id/comparison": true,
	"GET /api/reports/:id/csv": true,
	"GET /api/rooms": true,
	"GET /api/rooms/public": true,
	"POST /api/rooms/join": true,
	"GET /api/rooms/:id": true,
	"GET /api/rooms/:id/annotated-sensors": true,
	"GET /api/rooms/:id/annotations": true,
	"POST /api/rooms/:id/annotations": true,
	"DELETE /api/rooms/:id/annotations/:annotation": true,
	"POST /api/rooms/:id/files": true,
	"POST /api/rooms/:id/join": true,
	"GET /api/rooms/:id/leader": true,
	"GET /api/rooms/:id/members": true,
	"GET /api/rooms/:id/practice-plans": true,
	"GET /api/rooms/:id/recordings": true,
	"GET /api/rooms/:id/recordings/:attached/file": true,
	"GET /api/rooms/:id/sensor-types": true,
	"POST /api/rooms/:id/sensors/:sensor": true,
	"GET /api/rooms/:id/sessions": true,
	"PATCH /api/rooms/:id/sessions/:session": ({ body }) => onlyControls(body),
	"POST /api/rooms/:id/sessions/:session/next": true,
	"PUT /api/rooms/:id/sessions/:session/attendance": true,
	"PUT /api/rooms/:id/sessions/:session/pause": true,
	"DELETE /api/rooms/:id/sessions/:session/pause": true,
	"GET /api/rooms/:id/view": true,
	"GET /api/search": true,
	"GET /api/sensors": true,
	"GET /api/sensors/:id": true,
	"GET /api/sensors/:id/access": true,
	"GET /api/sensors/:id/analysis/hrv": true,
	"GET /api/sensors/:id/annotations": true,
	"GET /api/sensors/:id/extent": true,
	"GET /api/sensors/:id/attributes/:attribute/history": true,
	"GET /api/sensors/:id/attributes/:attribute/spectrum": true,
	"GET /api/sensors/:id/attributes/:attribute/statistics": true,
	"GET /api/sensors/:id/attributes/:attribute/summary": true,
	"GET /api/sensors/:id/links": true,
	"GET /api/sensors/:id/notes": true,
	"POST /api/sensors/:id/pause": true,
	"PATCH /api/sensors/:id/rooms/:room": ({ body, params }, roomId) =>
		params.room === roomId && onlyPauses(body),
	"GET /api/sessions": true,
	"GET /api/sessions/:id": true,
	"GET /api/share": true,
	"GET /api/stream": true,
	"GET /api/time": true,
};

/** Whether a person's restriction, if any, leaves an action open. The person's other permissions still apply. */
export function restrictionAllows({ id, restrictedTo }: Person, action: Action, resource: Resource): boolean {
	if (restrictedTo === undefined) return true;
	const room = roomOf(resource);
	if (room?.practiceOf === id) {
		// The sign-in cannot see the practice room, so it sees only the sessions that `practiceGrantsFor` covers.
		if (resource.kind === "session") return action === "see";
		const isPractising = resource.kind === "room" && (action === "guide" || action === "share");
		return isPractising && sharedSince(room, restrictedTo) !== undefined;
	}
	return (
		(room === undefined || room.id === restrictedTo) && ACTIONS[resource.kind]?.includes(action) === true
	);
}

/** Whether a caller has signed in with a host's link, and must therefore read nothing that is hidden from hosts. */
export const isRestricted = (who: Identity): boolean => personOf(who)?.restrictedTo !== undefined;

/**
 * Whether a caller's sign-in may add a practice to its person's practice room. A restricted one may only add what the
 * hosts of its room will read.
 *
 * @param fromMs The earliest server time at which the practice may have started.
 */
export function mayAddPractice(who: Identity, room: RoomResource, fromMs: number): boolean {
	const groupId = personOf(who)?.restrictedTo;
	if (groupId === undefined) return true;
	const since = sharedSince(room, groupId);
	return since !== undefined && since <= fromMs;
}

/**
 * Whether a sensor may hold practice that its owner has kept from the hosts of a room. A sign-in that is restricted to that
 * room reads it only through its grants, and can do nothing that makes this false.
 */
export function hasUnsharedPractice({ rooms }: SensorResource, groupId: string | undefined): boolean {
	if (groupId === undefined) return false;
	return [...rooms].some(
		([room]) => room.practiceOf !== undefined && sharedSince(room, groupId) !== Number.NEGATIVE_INFINITY,
	);
}

/** Returns the server time in ms since which a practice room is shared with a group, or undefined if it is not now. */
function sharedSince(room: RoomResource, groupId: string): number | undefined {
	const shared = room.sharedWith?.().find((each) => each.room.id === groupId);
	const last = shared?.grants.at(-1);
	return last?.until === null ? (last.from ?? Number.NEGATIVE_INFINITY) : undefined;
}

/** Whether a caller's sign-in may use a room. All but restricted sign-ins may. */
export function mayUseRoom(who: Identity, roomId: string): boolean {
	return (personOf(who)?.restrictedTo ?? roomId) === roomId;
}

/**
 * Whether a caller's sign-in may call a route. The route's own permission still applies.
 *
 * @param request Omit it before the body is parsed, to check only the route.
 */
export function mayCallRoute(who: Identity, method: string, url: string, request?: RouteRequest): boolean {
	const roomId = personOf(who)?.restrictedTo;
	if (roomId === undefined) return true;
	const rule = RESTRICTED_ROUTES[`${method === "HEAD" ? "GET" : method} ${url}`];
	return rule === true || (rule !== undefined && (request === undefined || rule(request, roomId)));
}
