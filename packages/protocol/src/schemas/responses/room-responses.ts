import { z } from "zod";
import type { JsonValue } from "../../json.ts";

const roomRole = z
	.enum(["owner", "admin", "member", "viewer"])
	.describe("Role in a room. Viewers have read-only access.");

/** Privacy settings of a room. Hosts are its owner and admins. */
export const roomPrivacySchema = z.object({
	live_audience: z.enum(["everyone", "hosts"]).describe("Who sees other people's sensors."),
	history_audience: z
		.enum(["everyone", "hosts"])
		.describe("Which of those users can also read, export and replay the sensors' history."),
	guest_retention: z
		.enum(["always", "recordings"])
		.describe("Whether guests' samples are stored always, or only while a recording runs."),
});

export type RoomPrivacy = z.infer<typeof roomPrivacySchema>;

/** The settings of a room that decide who gets a shared sensor. */
export const roomAudienceSchema = roomPrivacySchema.extend({ is_public: z.boolean() });

/** The field of a request that shares a sensor. */
export const shownAudienceSchema = roomAudienceSchema
	.optional()
	.describe(
		"The room's settings as they were shown to the person. The consent covers no wider audience. Default: the current settings.",
	);

/** The response to a code that pairs a phone with a person in a room. */
export const pairedPhoneSchema = z.object({
	key: z.string().describe("The `bearer_token` of the sensor's channel. It grants nothing else."),
	sensor_id: z.string().describe("The only sensor id that the phone can send data for."),
	person: z.object({ name: z.string(), is_guest: z.boolean() }),
	room: roomAudienceSchema.extend({ id: z.string(), name: z.string() }),
});

const audience = z.enum(["none", "hosts", "members", "public"]);

/** Who can see a sensor that is shared with a room. Each audience includes the narrower ones listed before it. */
export type Audience = z.infer<typeof audience>;

/** How a sensor is shared with one room. */
export const sensorSharingSchema = z.object({
	room_id: z.uuid(),
	room_name: z.string(),
	is_practice: z
		.boolean()
		.optional()
		.describe(
			"Whether this is the owner's practice room. A browser's practice is shared with hosts although its sensor is `paused`. Absent means false.",
		),
	live: audience.describe("Who sees the sensor through this room."),
	history: audience.describe("Who can read its history."),
	history_from: z.iso
		.datetime()
		.nullable()
		.describe("Start of the shared history; null if all of it is shared."),
	periods: z
		.array(z.object({ from: z.iso.datetime().nullable(), until: z.iso.datetime().nullable() }))
		.describe(
			"The shared times, in order. `from` is null for all earlier history, and `until` while sharing continues.",
		),
	paused: z.boolean().describe("Whether the sensor's owner has paused sharing."),
	practice_paused: z
		.literal(true)
		.optional()
		.describe("Set if you have paused or withdrawn the practice of this phone."),
	cannot_resume: z
		.literal(true)
		.optional()
		.describe("Set if you may no longer share with this room, for example because you have left it."),
	is_deleted: z
		.boolean()
		.describe("Whether the room is deleted. If it is restored, sharing resumes unless paused."),
	stored: z.boolean().describe("False if samples are stored only during recordings."),
	requested: roomAudienceSchema
		.optional()
		.describe("The room's settings, if the room does not see the sensor until its owner agrees to them."),
	needs_consent: z
		.boolean()
		.describe("Whether the room's settings allow more than the sensor's owner agreed to."),
});

export type SensorSharing = z.infer<typeof sensorSharingSchema>;

/** A room as sent to clients. */
export const roomSchema = z.object({
	id: z.uuid(),
	name: z.string(),
	description: z.string().nullable(),
	owner_id: z.string(),
	is_public: z.boolean(),
	join_code: z
		.string()
		.nullable()
		.describe("Lets its holder join the room. Null for viewers and non-members."),
	my_role: roomRole.nullable().describe("The caller's role in the room; null for non-members."),
	is_practice: z.literal(true).optional().describe("Set for the room in which one person practises alone."),
	shares_practice: z
		.literal(true)
		.optional()
		.describe("Set if you share your practice with the room's hosts."),
	practice_paused: z
		.literal(true)
		.optional()
		.describe("Set if that sharing is paused. The hosts keep your earlier practice."),
	stopped_phones: z
		.array(z.object({ sensor_id: z.string(), is_private: z.boolean() }))
		.optional()
		.describe("The sensors of your phones whose new practice no host gets."),
	led_elsewhere: z
		.enum(["read", "write"])
		.nullable()
		.describe(
			"For a remote room: whether users of this server have read or write access to its shared state. Null if this is the room's home server.",
		),
	member_count: z.int(),
	sensor_count: z.int(),
	is_persisted: z.boolean(),
	waiting_room: z.boolean().describe("Whether newcomers must wait until a host admits them."),
	waiting: z
		.array(z.object({ id: z.string(), name: z.string() }))
		.optional()
		.describe("The people in the waiting room. Only hosts get the list."),
	calls_enabled: z.boolean(),
	media_playback_enabled: z.boolean(),
	object_3d_enabled: z.boolean(),
	...roomPrivacySchema.shape,
	created_at: z.iso.datetime(),
	updated_at: z.iso.datetime(),
});

/** A sensor as sent to the clients of a room. */
export const roomSensorSchema = z.object({
	sensor_id: z.string(),
	sensor_name: z.string(),
	sensor_type: z.string(),
	connector_id: z.string().nullable(),
	connector_name: z.string(),
	activity_status: z.enum(["active", "idle", "inactive"]),
	attributes: z.array(
		z.object({
			id: z.string(),
			attribute_type: z.string(),
			attribute_name: z.string(),
			last_value: z.object({ payload: z.custom<JsonValue>(), timestamp: z.number() }).nullable(),
			last_updated: z.iso.datetime().nullable().describe("When the value was taken, by the device's clock."),
		}),
	),
});

/** A room in REST responses. Includes its sensors unless the request has `sensors=false`. */
export const roomWithSensorsSchema = roomSchema.extend({ sensors: z.array(roomSensorSchema).optional() });

/** A deleted room that its owner can still restore. */
export const deletedRoomSchema = z.object({
	id: z.uuid(),
	name: z.string(),
	deleted_at: z
		.string()
		.describe("Time of deletion (ISO 8601). The room is permanently deleted 30 days later."),
});

/** A member of a room, whether online or not. */
export const roomMemberSchema = z.object({
	id: z.string(),
	name: z.string(),
	role: roomRole,
	is_guest: z.boolean(),
	is_remembered: z.literal(true).optional().describe("Set for a guest who chose to be remembered."),
	joined_at: z.iso.datetime().nullable().describe("Null if unknown."),
});

/** Preview of a room, shown to a user who has its code and is about to join. */
export const invitationSchema = z.object({
	name: z.string(),
	description: z.string().nullable(),
	member_count: z.int(),
	is_public: z.boolean(),
	waiting_room: z.boolean(),
	calls_enabled: z.boolean(),
	uses_phones: z
		.boolean()
		.describe("Whether the room has a use for the pulse and breathing that phones measure."),
	...roomPrivacySchema.shape,
});

/** Who can read an annotation besides its author: everyone who sees the room, its hosts, or no one. */
export const annotationAudienceSchema = z.enum(["room", "hosts", "author"]);

export type AnnotationAudience = z.infer<typeof annotationAudienceSchema>;

/** An annotation in a room: a point in time, a text note or a time range. */
export const annotationSchema = z.object({
	id: z.uuid(),
	type: z.enum(["marker", "note", "highlight"]),
	at: z.number().describe("Time of the annotation, or start of its time range, in ms since 1970."),
	data: z.object({
		text: z.string().optional(),
		until: z.number().optional().describe("End of the time range in ms since 1970."),
		follows_samples: z
			.boolean()
			.optional()
			.describe("Whether it moves with a shift of its sensor's samples."),
	}),
	sensor_id: z.string().nullable().describe("The annotated sensor; null for all sensors in the room."),
	author: z.object({
		id: z.string(),
		name: z.string(),
		is_external: z
			.literal(true)
			.optional()
			.describe("Set in lists if the author is not a member of the room."),
	}),
	audience: annotationAudienceSchema.exclude(["room"]).optional().describe("Set for a private annotation."),
	created_at: z.iso.datetime(),
});

const threshold = z.number().nullable().default(null);

/** A room's display settings for one sensor type. */
export const roomTypeSettingsSchema = z
	.object({
		lens: z
			.string()
			.max(64)
			.nullable()
			.default(null)
			.describe(
				"View that provides the default signal for this sensor type; null for the sensor's main signal.",
			),
		low: threshold.describe("Values below this limit are highlighted."),
		high: threshold.describe("Values above this limit are highlighted."),
		unit: z.string().trim().min(1).max(32).nullable().default(null).describe("Of `low` and `high`."),
	})
	.refine(({ high, low }) => low === null || high === null || low < high, {
		message: "expected low to be less than high",
	});

export type RoomTypeSettings = z.infer<typeof roomTypeSettingsSchema>;

/** A sensor type for which a room has settings. */
export const roomSensorTypeSchema = z.object({ sensor_type: z.string(), settings: roomTypeSettingsSchema });

export type RoomSensorType = z.infer<typeof roomSensorTypeSchema>;
