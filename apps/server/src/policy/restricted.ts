import { type Identity, type Person, personOf } from "./identity.ts";
import type { Action } from "./may.ts";
import { type Resource, roomOf } from "./resources.ts";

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
	"PATCH /api/me/rooms/:id/sensors": ({ body, params }, roomId) => params.id === roomId && onlyPauses(body),
	"GET /api/me/running-sessions": true,
	"GET /api/people": true,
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
	"GET /api/rooms/:id/recordings": true,
	"GET /api/rooms/:id/recordings/:attached/file": true,
	"GET /api/rooms/:id/sensor-types": true,
	"POST /api/rooms/:id/sensors/:sensor": true,
	"GET /api/rooms/:id/sessions": true,
	"PUT /api/rooms/:id/sessions/:session/pause": true,
	"DELETE /api/rooms/:id/sessions/:session/pause": true,
	"GET /api/search": true,
	"GET /api/sensors": true,
	"GET /api/sensors/:id": true,
	"GET /api/sensors/:id/access": true,
	"GET /api/sensors/:id/analysis/hrv": true,
	"GET /api/sensors/:id/annotations": true,
	"GET /api/sensors/:id/attributes/:attribute/history": true,
	"GET /api/sensors/:id/links": true,
	"POST /api/sensors/:id/pause": true,
	"PATCH /api/sensors/:id/rooms/:room": ({ body, params }, roomId) =>
		params.room === roomId && onlyPauses(body),
	"GET /api/sessions": true,
	"GET /api/sessions/:id": true,
	"GET /api/share": true,
	"GET /api/stream": true,
};

/** Whether a person's restriction, if any, leaves an action open. The person's other permissions still apply. */
export function restrictionAllows({ restrictedTo }: Person, action: Action, resource: Resource): boolean {
	if (restrictedTo === undefined) return true;
	const room = roomOf(resource);
	return (
		(room === undefined || room.id === restrictedTo) && ACTIONS[resource.kind]?.includes(action) === true
	);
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
