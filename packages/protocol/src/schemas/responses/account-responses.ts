import { z } from "zod";
import type { JsonValue } from "../../json.ts";
import { formulaSchema } from "./formula-responses.ts";
import { liveLinkSchema } from "./live-link-responses.ts";
import { messageMappingSchema } from "./message-responses.ts";
import { storedPlanSchema } from "./plan-responses.ts";
import { timeSchema } from "./response.ts";
import { savedViewSchema } from "./view-responses.ts";

/** The current user as sent to clients. */
export const meSchema = z.object({
	id: z.string(),
	email: z.string().nullable().describe("Null for guests, tokens without an account, and the local user."),
	display_name: z.string(),
	role: z.enum(["user", "admin", "guest", "token"]),
	is_guest: z.boolean(),
	is_remembered: z.literal(true).optional().describe("Set for a guest who chose to be remembered."),
	restricted_to: z
		.string()
		.optional()
		.describe("Set after a sign-in with a host's link: the id of the only room that the guest can use."),
	guest_ids: z
		.array(z.string())
		.optional()
		.describe("The ids of the guests that have moved to this account, if any."),
	needs_totp: z
		.literal(true)
		.optional()
		.describe("Set for an admin who has the rights of a user until two-factor authentication is enabled."),
});

/** The caller's own profile, including private fields. */
export const profileSchema = z.object({
	id: z.uuid(),
	name: z.string(),
	email: z.string(),
	email_verified: z.boolean(),
	image: z.string().nullable(),
	role: z.enum(["user", "admin"]),
	time_zone: z.string().nullable(),
	is_public: z.boolean().describe("Whether other users can find this user in search."),
	two_factor_enabled: z.boolean(),
	is_local: z
		.boolean()
		.describe("Whether this is the local user of the server's machine, who does not need to sign in."),
	created_at: timeSchema,
});

/** A user's saved UI preferences. */
export const preferencesSchema = z.object({
	ui_state: z.record(z.string(), z.custom<JsonValue>()),
	last_path: z.string().nullable(),
});

/** One of a user's sessions, without its secret. */
export const sessionSchema = z.object({
	id: z.uuid(),
	created_at: timeSchema,
	last_used_at: timeSchema,
	expires_at: timeSchema,
	ip_address: z.string().nullable(),
	user_agent: z.string().nullable(),
});

/** A browser or app in which a guest is signed in. */
export const guestDeviceSchema = z.object({
	id: z.string(),
	created_at: z.iso.datetime().nullable().describe("Null if the time of the sign-in was not recorded."),
	user_agent: z.string().nullable(),
	current: z.boolean().describe("Whether this device made the request."),
});

/** One of the caller's access tokens. Its secret is returned only once, on creation. */
export const accessTokenSchema = z.object({
	id: z.uuid(),
	name: z.string(),
	created_at: timeSchema,
	expires_at: timeSchema.describe("In the year 9999 for a token that never expires."),
	may_command: z.boolean().describe("Whether the token may send commands."),
});

/** All data stored about a user, except credentials. */
export const personExportSchema = z.object({
	profile: profileSchema,
	preferences: preferencesSchema,
	sessions: z.array(sessionSchema),
	favorites: z.array(z.string()),
	tokens: z.array(accessTokenSchema.extend({ revoked_at: timeSchema.nullable() })),
	connectors: z.array(
		z.object({
			id: z.string(),
			name: z.string(),
			given_name: z.string().nullable(),
			created_at: timeSchema,
			last_seen_at: timeSchema.nullable(),
		}),
	),
	sensors: z.array(
		z.object({
			id: z.string(),
			name: z.string(),
			created_at: timeSchema,
			last_seen_at: timeSchema.nullable(),
		}),
	),
	rooms: z.array(z.object({ id: z.string(), name: z.string(), role: z.string(), joined_at: timeSchema })),
	annotations: z
		.array(
			z.object({
				id: z.string(),
				room_id: z.string(),
				sensor_id: z.string().nullable(),
				type: z.string(),
				at: timeSchema,
				data: z.unknown(),
			}),
		)
		.describe("The user's annotations in rooms."),
	recordings: z.array(
		z.object({
			id: z.string(),
			name: z.string(),
			sensors: z.array(z.string()),
			from: timeSchema,
			to: timeSchema.nullable(),
		}),
	),
	practice_plans: z
		.array(storedPlanSchema)
		.describe("The user's own and personal plans, and those of their rooms."),
	past_practice_plans: z.array(storedPlanSchema.extend({ ended_at: z.iso.datetime() })).optional(),
	attended_sessions: z
		.array(z.string())
		.optional()
		.describe("The ids of the meetings that the user has joined."),
	formulas: z.array(formulaSchema).optional(),
	views: z.array(savedViewSchema).optional(),
	live_links: z.array(liveLinkSchema).optional(),
	message_mappings: z.array(messageMappingSchema.omit({ scope: true })),
	thresholds: z.array(
		z.object({
			id: z.string(),
			sensor_id: z.string(),
			attribute_id: z.string(),
			above: z.number().nullable(),
			below: z.number().nullable(),
			webhook: z.string().nullable(),
			webhook_body: z.string().nullable().optional(),
			webhook_headers: z.record(z.string(), z.string()).nullable().optional(),
			created_at: timeSchema,
		}),
	),
});

const named = z.object({ id: z.string(), name: z.string() });

/** A user with a public profile, and the items that they share. */
export const publicPersonSchema = named.extend({
	sensors: z.array(named).describe("The user's sensors that are visible to the caller."),
	rooms: z.array(named).describe("The user's rooms that are visible to the caller."),
});

/** Registration mode of the server. */
export const signupModeSchema = z.enum(["open", "invite", "closed"]);

/** Registration mode: open to anyone, by invitation only, or disabled. */
export type SignupMode = z.output<typeof signupModeSchema>;

/** Guest access of the server. */
export const guestModeSchema = z.enum(["open", "room-code", "off"]);

/** Guest access: open to anyone, only with a room's code, or disabled. */
export type GuestMode = z.output<typeof guestModeSchema>;

/** A pending invitation to create an account. */
export const accountInvitationSchema = z.object({ id: z.uuid(), email: z.string(), expires_at: timeSchema });

/** The guest whose cookie a browser has. */
export const browserGuestSchema = z.object({
	guest: z
		.object({ id: z.string(), name: z.string(), is_remembered: z.boolean(), is_restricted: z.boolean() })
		.nullable()
		.describe("Null if there is none, or if a link for a new device has signed this browser out."),
	device_links: z
		.array(
			z.object({
				at: timeSchema,
				action: z.enum(["created", "used"]),
				host: z.string().describe("Name of the host who created the link."),
			}),
		)
		.describe("Newest first. A browser that was signed out gets only the last link that was used."),
});

/** Sign-in methods that a server offers. */
export const signInOptionsSchema = z.object({
	providers: z.array(z.string()),
	provider_names: z.record(z.string(), z.string()).describe("Display name of each provider, by id."),
	mail: z
		.enum(["smtp", "mailbox", "none"])
		.describe("How email is delivered: through a mail server, to the development mailbox, or not at all."),
	signup: signupModeSchema.describe("Registration mode of the server."),
	guests: guestModeSchema.describe("Guest access of the server."),
	is_exposed: z
		.boolean()
		.describe("Whether open mode has ended, because the server was opened through a proxy."),
	has_sign_in_link: z
		.literal(true)
		.optional()
		.describe("Set if the server prints a link that signs in the local user on another machine."),
	can_remember: z.boolean().describe("Whether guests can choose to be remembered."),
	remember_days: z.int().describe("Days without activity after which a remembered guest expires."),
	retention_days: z
		.int()
		.nullable()
		.describe("Days after which samples and their summaries are deleted; null if they are kept."),
});

/** Destination of a server's outgoing mail. */
export type MailDelivery = z.infer<typeof signInOptionsSchema>["mail"];

/** The effects of deleting the caller's account on other people. */
export const accountDeletionSchema = z.object({
	is_last_admin: z.boolean().describe("If true, the account cannot be deleted until there is another admin."),
	rooms: z
		.array(
			z.object({
				id: z.uuid(),
				name: z.string(),
				next_owner: z
					.string()
					.nullable()
					.describe("The name of the admin who gets the room. If null, transfer or delete the room first."),
			}),
		)
		.describe("The caller's rooms that have other members."),
});
