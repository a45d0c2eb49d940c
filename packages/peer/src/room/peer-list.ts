import { sha256 } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { DAY_S } from "@sensocto/protocol";
import { roomTicketSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import { isSignedBy, signAs } from "#ed25519";
import { decodeJson, encodeJson } from "../bytes.ts";
import type { NodeIdentity } from "../network/node-identity.ts";

/** Lifetime of a list, in seconds. It bounds how long a revoked peer can synchronise with peers that miss newer lists. */
export const PEER_LIST_S = DAY_S;

/** Maximum number of peers on a list, because each connects to all others. Further peers use only the home server. */
export const MAX_LISTED_PEERS = 32;

/** Maximum number of addresses per peer. */
const MAX_ADDRESSES = 8;

/** Maximum length of an encoded list, in characters. */
export const MAX_PEER_LIST_LENGTH = 65_536;

/** Distinguishes the signature of a list from all other data that a node signs. */
const SIGNED_PREFIX = "sensocto peer list 1 ";

const { bootstrap_peers, expires_at, gossip_topic, rights } = roomTicketSchema.shape;
const { addrs, node_id } = bootstrap_peers.element.shape;

const fieldsSchema = z.object({
	home: node_id,
	gossip_topic,
	/** In ms since 1970. Of two lists, the later one applies. */
	issued_at: z.int().min(0),
	expires_at,
	peers: z.array(z.object({ node_id, addrs, rights, expires_at })).max(MAX_LISTED_PEERS),
	/** The {@link rootDigest} of each retained epoch, and of the current projection. */
	roots: z.array(z.string()),
	/** The home server's present addresses. */
	home_addrs: addrs,
});

type Fields = z.infer<typeof fieldsSchema>;

/** A node that the home server has admitted to a room, with the rights and the expiry of its ticket. */
export type ListedPeer = Readonly<Fields["peers"][number]>;

/** The peers of a room, signed by its home server. A list without peers revokes them all. */
export interface PeerList extends Readonly<Fields> {
	/** The signed form: the fields as JSON in base64url, a dot, and the signature. */
	readonly text: string;
}

/** Signs a list as the home server. */
export function signPeerList(
	content: Pick<Fields, "gossip_topic" | "home_addrs" | "issued_at" | "peers" | "roots">,
	home: NodeIdentity,
): PeerList {
	const expiry = Math.floor(content.issued_at / 1_000) + PEER_LIST_S;
	// Parsing removes the fields that only the home server may know.
	const fields = fieldsSchema.parse({ ...content, home: home.id, expires_at: expiry });
	const encoded = encodeJson(fields);
	return { ...fields, text: `${encoded}.${signAs(home, SIGNED_PREFIX + encoded)}` };
}

/** Parses a list and verifies that its `home` signed it. Returns undefined if it is malformed or forged. */
export function readPeerList(text: string): PeerList | undefined {
	if (text.length > MAX_PEER_LIST_LENGTH) return undefined;
	const [, encoded, signature] = /^([\w-]+)\.([\da-f]{128})$/.exec(text) ?? [];
	if (encoded === undefined || signature === undefined) return undefined;
	const { data: fields } = fieldsSchema.safeParse(decodeJson(encoded));
	if (fields === undefined || !isSignedBy(fields.home, SIGNED_PREFIX + encoded, signature)) return undefined;
	return { ...fields, text };
}

/** Parses the space-separated addresses that a peer announces, and skips the invalid ones. */
export const readAddresses = (text: string): string[] =>
	text
		.split(" ", 4 * MAX_ADDRESSES)
		.filter((address) => addrs.element.safeParse(address).success)
		.slice(0, MAX_ADDRESSES);

const digests = new WeakMap<Uint8Array, string>();

/** Returns the SHA-256 hash by which a list authorises the first change of an epoch, or a projection. */
export function rootDigest(root: Uint8Array): string {
	const digest = digests.get(root) ?? bytesToHex(sha256(root));
	digests.set(root, digest);
	return digest;
}
