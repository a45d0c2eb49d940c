import type { RoomAudience } from "@sensocto/protocol";
import {
	type Annotation,
	LOBBY_ROOM_ID,
	type RoomMember,
	type RoomRole,
	type RoomView,
} from "@sensocto/protocol";
import type {
	deletedRoomSchema,
	invitationSchema,
	ResponseBody,
	RoomPrivacy,
	roomHomeServerSchema,
	roomTicketSchema,
} from "@sensocto/protocol/schemas";
import { withTaggedNames } from "../text/tagged-names.ts";
import { rest } from "./rest-client.ts";

/** Room settings that the owner can change. */
export type RoomChange = Partial<
	Pick<
		RoomView,
		| "name"
		| "description"
		| "is_public"
		| "waiting_room"
		| (keyof RoomView & `${string}_enabled`)
		| keyof RoomPrivacy
	>
>;

/** Room preview returned for a room code before joining. */
export type Invitation = ResponseBody<typeof invitationSchema>;

/** The home server of a remote room, as seen from this server. */
export type RoomHomeServer = NonNullable<ResponseBody<typeof roomHomeServerSchema>["leader"]>;

/** A deleted room that the user can restore. */
export type DeletedRoom = ResponseBody<typeof deletedRoomSchema>;

type Ticket = ResponseBody<typeof roomTicketSchema>;

/** A newly created ticket. */
interface IssuedTicket {
	readonly ticket: Ticket;
	readonly web_url: string;
	readonly peer_url: string | null;
}

/** The result of verifying a ticket. */
interface TicketVerification {
	readonly valid: boolean;
	readonly expired: boolean;
	/** Whether this server issued the ticket. */
	readonly is_own: boolean;
	readonly may_join: boolean;
	readonly peer_url?: string | null;
	readonly ticket: Ticket;
}

const pathOf = (id: string, rest = ""): string => `/api/rooms/${encodeURIComponent(id)}${rest}`;

/** REST calls for rooms. */
export const roomApi = {
	mine: async () => (await rest.request<{ rooms: RoomView[] }>("/api/rooms?sensors=false")).rooms,
	public: async () => (await rest.request<{ rooms: RoomView[] }>("/api/rooms/public?sensors=false")).rooms,
	deleted: async () => (await rest.request<{ rooms: DeletedRoom[] }>("/api/rooms/deleted")).rooms,
	get: async (id: string) => (await rest.request<{ room: RoomView }>(pathOf(id))).room,
	make: async (room: RoomChange & { name: string }) =>
		(await rest.request<{ room: RoomView }>("/api/rooms", { method: "POST", body: room })).room,
	change: (id: string, body: RoomChange) => rest.request(pathOf(id), { method: "PATCH", body }),
	remove: (id: string) => rest.request(pathOf(id), { method: "DELETE" }),
	restore: (id: string) => rest.request(pathOf(id, "/restore"), { method: "POST" }),
	renewCode: (id: string) => rest.request(pathOf(id, "/code"), { method: "POST" }),
	invitation: async (code: string) =>
		(await rest.request<{ room: Invitation }>(`/api/rooms/by-code/${encodeURIComponent(code)}`)).room,
	join: async (code: string) =>
		(await rest.request<{ room: RoomView }>("/api/rooms/join", { method: "POST", body: { code } })).room,
	/** Admits a person from the waiting room, or declines the request. */
	admit: (id: string, person: string, isAdmitted: boolean) =>
		rest.request(pathOf(id, `/waiting/${encodeURIComponent(person)}`), {
			method: isAdmitted ? "PUT" : "DELETE",
		}),
	stopWaiting: () => rest.request("/api/me/waiting", { method: "DELETE" }),
	joinOpen: (id: string) => rest.request(pathOf(id, "/join"), { method: "POST" }),
	/** Creates a ticket link, valid for thirty days, that lets other servers join the room. */
	ticket: (id: string, mayTakePart: boolean) =>
		rest.request<IssuedTicket>(pathOf(id, `/ticket?include_secret=${mayTakePart}&expires_in=${30 * 86_400}`)),
	/** Returns the room's home server, or null if it is this server. */
	leader: async (id: string, signal?: AbortSignal) =>
		(await rest.request<{ leader: RoomHomeServer | null }>(pathOf(id, "/leader"), { signal })).leader,
	/** Returns the number of connected servers that replicate the room from this one. */
	guests: async (id: string, signal?: AbortSignal) =>
		(await rest.request<{ guests: number }>(pathOf(id, "/leader"), { signal })).guests,
	takeTicketsBack: (id: string) => rest.request(pathOf(id, "/ticket"), { method: "DELETE" }),
	verifyTicket: (ticket: string) =>
		rest.request<TicketVerification>("/api/rooms/verify-ticket", { method: "POST", body: { ticket } }),
	joinByTicket: async (ticket: string) =>
		(await rest.request<{ room: RoomView }>("/api/rooms/join-ticket", { method: "POST", body: { ticket } }))
			.room,
	leave: (id: string) => rest.request(pathOf(id, "/leave"), { method: "POST" }),
	members: async (id: string) =>
		withTaggedNames((await rest.request<{ members: RoomMember[] }>(pathOf(id, "/members"))).members),
	setRole: (id: string, person: string, role: RoomRole) =>
		rest.request(pathOf(id, `/members/${encodeURIComponent(person)}`), { method: "PUT", body: { role } }),
	deviceLink: (id: string, person: string, hasFullAccess: boolean) =>
		rest.request<{ path: string }>(pathOf(id, `/members/${encodeURIComponent(person)}/device-link`), {
			method: "POST",
			body: { full_access: hasFullAccess },
		}),
	sendAway: (id: string, person: string) =>
		rest.request(pathOf(id, `/members/${encodeURIComponent(person)}`), { method: "DELETE" }),
	annotations: async (id: string) =>
		(await rest.request<{ annotations: Annotation[] }>(pathOf(id, "/annotations"))).annotations,
	annotate: (id: string, body: Pick<Annotation, "type" | "at" | "data" | "sensor_id" | "audience">) =>
		rest.request(pathOf(id, "/annotations"), { method: "POST", body }),
	removeAnnotation: (id: string, annotation: string) =>
		rest.request(pathOf(id, `/annotations/${annotation}`), { method: "DELETE" }),
	simulate: (id: string, scenario: string) =>
		rest.request(pathOf(id, "/simulations"), { method: "POST", body: { scenario } }),
	endSimulation: (id: string, scenario: string) =>
		rest.request(pathOf(id, `/simulations/${encodeURIComponent(scenario)}`), { method: "DELETE" }),
	bring: (id: string, sensor: string, audience?: RoomAudience, history?: "all") =>
		rest.request(pathOf(id, `/sensors/${encodeURIComponent(sensor)}`), {
			method: "POST",
			body: { audience, history },
		}),
	pauseMine: (id: string) =>
		rest.request(`/api/me/rooms/${encodeURIComponent(id)}/sensors`, {
			method: "PATCH",
			body: { paused: true },
		}),
	withdrawMine: (id: string) =>
		rest.request(`/api/me/rooms/${encodeURIComponent(id)}/sensors`, { method: "DELETE" }),
	takeOut: (id: string, sensor: string) =>
		rest.request(pathOf(id, `/sensors/${encodeURIComponent(sensor)}`), { method: "DELETE" }),
};

/** Returns the URL of a room or of a view in it. */
export function roomHref(id: string, lens = ""): string {
	const [room, view] =
		id === LOBBY_ROOM_ID ? ["/lobby", "/"] : [`/rooms/${encodeURIComponent(id)}`, "/lens/"];
	return lens === "" ? room : room + view + encodeURIComponent(lens);
}

/**
 * Returns the join path for a room code. It is upper case because that makes the QR code smaller.
 *
 * @param code may contain spaces and lower-case letters
 */
export const joinPath = (code: string): string =>
	`/R/${encodeURIComponent(code.replace(/[\s-]/g, "").toUpperCase())}`;

/**
 * Returns the path of the page that adds a room from another server.
 * @param text the ticket link, or just the ticket
 */
export const ticketPath = (text: string): string => {
	const ticket = /[?&]ticket=([\w-]+)/.exec(text)?.[1] ?? text.trim();
	return `/rooms/join?ticket=${encodeURIComponent(ticket)}`;
};
