import { z } from "zod";

const hexadecimal = (bytes: number) => z.string().regex(new RegExp(`^[\\da-f]{${2 * bytes}}$`));

const socketAddress = z.string().regex(/^(\d{1,3}(\.\d{1,3}){3}|\[[\da-f:.]{2,45}\]):\d{1,5}$/);

/** Id and addresses of a node. */
const bootstrapPeer = z.object({
	node_id: hexadecimal(32).describe("The node's public key."),
	addrs: z.array(socketAddress).max(16).describe("The node's addresses; empty while it is unreachable."),
	relay_url: z
		.url({ protocol: /^https?$/ })
		.max(2_000)
		.nullable(),
});

/** A ticket that gives its holder remote access to a room's document. */
export const roomTicketSchema = z.object({
	room_id: z.uuid().describe("The room's id on its home server."),
	room_name: z
		.string()
		.max(100)
		.refine((name) => name.trim() !== "" && !name.includes("\0")),
	docs_namespace: z.uuid().describe("Id of the room's document, the same on every server."),
	gossip_topic: hexadecimal(32).describe("Gossip topic of the peers that share the document."),
	docs_secret: hexadecimal(32).optional().describe("Only present in tickets with write access."),
	bootstrap_peers: z.array(bootstrapPeer).min(1).max(1).describe("The document's home server."),
	relay_url: z
		.url({ protocol: /^https?$/ })
		.max(2_000)
		.optional(),
	created_at: z.int().min(0).describe("Seconds since 1970."),
	expires_at: z.int().min(0).describe("Seconds since 1970."),
	rights: z.enum(["read", "write"]),
	signature: hexadecimal(64).describe("Ed25519 signature by the node in `bootstrap_peers`."),
});

/** The metadata, members and sensors that a home server projects into a room's document. */
const projectedRoom = z.object({
	id: z.string().describe("The room's id on its home server."),
	name: z.string(),
	description: z.string().nullable(),
	owner_id: z.string(),
	is_public: z.boolean(),
	created_at: z.number().describe("Milliseconds since 1970."),
	updated_at: z.number().describe("Milliseconds since 1970."),
	members: z
		.record(
			z.string(),
			z.object({
				role: z.enum(["owner", "admin", "member", "viewer"]),
				joined_at: z.number().nullable().describe("Milliseconds since 1970; null if unknown."),
			}),
		)
		.describe("By the id that the person has on the home server."),
	sensor_ids: z.array(z.string()).describe("The sensors that are shared with everyone who can see the room."),
});

/** The home server of a remote room. */
export const roomHomeServerSchema = z.object({
	leader: z
		.object({
			state: z
				.enum(["connected", "away", "refused", "expired"])
				.describe(
					"`connected` if the home server has confirmed the synchronisation within the last 25 s, otherwise `away`. `expired` if the room's ticket has expired, `refused` if the home server no longer accepts it. In both cases the room is no longer synchronised.",
				),
			is_stalled: z.boolean().describe("Whether the state is `away` although the home server is reachable."),
			synced_at: z
				.number()
				.nullable()
				.describe(
					"Time of the last confirmed synchronisation, in ms since 1970; null if there has been none since the document was opened.",
				),
			ticket_expires_at: z.int().describe("Seconds since 1970."),
			room: projectedRoom
				.nullable()
				.describe("The room as its home server has last described it. Null if the ticket has ended."),
		})
		.nullable()
		.describe("Null if this is the room's home server."),
	guests: z
		.int()
		.describe("Number of other servers and API clients currently connected to this server for the room."),
});
