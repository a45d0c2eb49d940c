import { phrase, SensoctoError } from "@sensocto/protocol";
import { roomPrivacySchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { type AdminResources, creation } from "../../resource.ts";
import type { Annotations } from "./annotations/annotations.ts";
import type { Memberships } from "./memberships.ts";
import type { RoomStore } from "./room-store.ts";
import type { RoomSharing } from "./sharing/room-sharing.ts";

/** The editable settings of a room. */
export const roomDetails = z.object({
	name: z.string().trim().min(1).max(100),
	description: z.string().trim().max(500).nullable(),
	is_public: z
		.boolean()
		.describe(
			"Whether the room, and the sensors whose owners consent, are visible to everyone on this server.",
		),
	is_persisted: z.boolean().describe("Stored and returned, but has no effect."),
	waiting_room: z.boolean().describe("Whether newcomers must wait until a host admits them."),
	calls_enabled: z.boolean(),
	media_playback_enabled: z.boolean(),
	object_3d_enabled: z.boolean(),
	...roomPrivacySchema.shape,
});

export type RoomDetails = Readonly<z.infer<typeof roomDetails>>;

/** The default settings of a room. */
export const DEFAULT_DETAILS: RoomDetails = {
	name: "",
	description: null,
	is_public: false,
	is_persisted: true,
	waiting_room: false,
	calls_enabled: true,
	media_playback_enabled: true,
	object_3d_enabled: true,
	live_audience: "everyone",
	history_audience: "everyone",
	guest_retention: "always",
};

const newRoom = roomDetails
	.pick({ name: true, description: true, is_public: true })
	.partial({ description: true, is_public: true })
	.extend({ owner_id: z.uuid() });

const newMembership = z.object({
	room_id: z.uuid(),
	user_id: z.uuid(),
	role: z.enum(["member", "viewer", "admin"]).default("member"),
});

/** Admin resources for rooms, their members and their sensors. Changes are propagated to connected clients. */
export function roomResources(
	store: RoomStore,
	memberships: Pick<Memberships, "join" | "setRole">,
	sharing: Pick<RoomSharing, "remove" | "removeMember">,
	annotations: Pick<Annotations, "removeRow">,
): AdminResources {
	return {
		rooms: {
			title: "Rooms",
			about: "Spaces in which people share sensors",
			label: "name",
			secret: ["join_code"],
			create: creation(newRoom, async ({ description = null, is_public = false, name, owner_id }) => {
				const { id } = await store.make(owner_id, { ...DEFAULT_DETAILS, name, description, is_public });
				return { id };
			}),
			edit: roomDetails.partial(),
			change: ({ id }, change) => store.change(store.get(id), change),
			canRemove: true,
			remove: ({ id }) => store.remove(store.get(id)),
		},
		room_memberships: {
			title: "Room members",
			about: "A user's membership in a room",
			label: "role",
			create: creation(newMembership, async ({ role, room_id, user_id }) => {
				const room = store.get(room_id);
				if (room.members.has(user_id))
					throw new SensoctoError("conflict", { received: phrase`this user is a member already` });
				const member = { id: user_id, isGuest: false, isAdmitted: true, code: room.joinCode };
				const given = await memberships.join(room, member, role === "viewer" ? "viewer" : "member");
				if (given !== role) await memberships.setRole(room, member, role);
				return { room_id, user_id };
			}),
			canRemove: true,
			remove: ({ room_id, user_id }) => sharing.removeMember(store.get(room_id), user_id),
		},
		room_states: {
			title: "Playlists",
			about: "A room's playlist and its current item",
			label: "surface",
		},
		playlist_items: {
			title: "Playlist items",
			about: "A media file or 3D scene in a playlist",
			label: "title",
		},
		room_annotations: {
			title: "Annotations",
			about: "Annotations added in rooms",
			label: "type",
			canRemove: true,
			remove: (row) => annotations.removeRow(row),
		},
		room_marked_sensors: {
			title: "Annotated sensors",
			about: "A sensor that was in a room when annotations were added",
			label: "sensor_id",
		},
		room_simulations: {
			title: "Scenarios in rooms",
			about: "A scenario that runs in a room",
			label: "scenario",
		},
		room_sensors: {
			title: "Sensors in rooms",
			about: "A sensor that was added to a room",
			label: "sensor_id",
			canRemove: true,
			remove: ({ room_id, sensor_id }) => sharing.remove(store.get(room_id), sensor_id),
		},
	};
}
