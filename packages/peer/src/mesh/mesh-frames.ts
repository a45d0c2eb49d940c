import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import { viewOf } from "../bytes.ts";

/** Version of the mesh protocol. Peers with a different version are rejected. */
export const MESH_VERSION = 1;

/** Size of a topic id and of a node id, in bytes. */
export const ID_BYTES = 32;

/** Frame types between peers. See `frames.ts` for the framing. */
export const FRAME = {
	/** The first frame in each direction: u8 version, u32 boot id, and the proof that authorizes the sender. */
	hello: 0,
	/** Subscribes the sender to the topic in the body. */
	subscribe: 1,
	/** Unsubscribes the sender from the topic in the body. */
	unsubscribe: 2,
	/** A {@link Message} for all members of the topic. */
	message: 3,
	/** Any body, which is echoed in a `pong`. */
	ping: 4,
	pong: 5,
	/** A topic and a payload, for the receiver only. */
	direct: 6,
} as const;

/** Offset of the payload in a message. */
const HEAD_BYTES = 2 * ID_BYTES + 9;

/** A message for all members of a topic: topic, origin, u32 boot, u32 seq, u8 ttl, payload. */
export interface Message {
	readonly topic: string;
	/** Id of the node that published the message. */
	readonly origin: string;
	/** Deduplication key: origin, boot and seq. */
	readonly key: string;
	/** Number of further nodes that may forward the message. */
	readonly ttl: number;
	readonly payload: Uint8Array;
}

/** @returns undefined if the body is too short */
export function readMessage(body: Uint8Array): Message | undefined {
	if (body.length < HEAD_BYTES) return undefined;
	return {
		topic: bytesToHex(body.subarray(0, ID_BYTES)),
		origin: bytesToHex(body.subarray(ID_BYTES, 2 * ID_BYTES)),
		key: String.fromCharCode(...body.subarray(ID_BYTES, HEAD_BYTES - 1)),
		ttl: body[HEAD_BYTES - 1] as number,
		payload: body.subarray(HEAD_BYTES),
	};
}

/** Encodes the header of a message. */
export function messageHead(
	topic: string,
	origin: string,
	boot: number,
	seq: number,
	ttl: number,
): Uint8Array {
	const head = new Uint8Array(HEAD_BYTES);
	head.set(hexToBytes(topic));
	head.set(hexToBytes(origin), ID_BYTES);
	viewOf(head).setUint32(2 * ID_BYTES, boot);
	viewOf(head).setUint32(2 * ID_BYTES + 4, seq);
	head[HEAD_BYTES - 1] = ttl;
	return head;
}

/** Returns a copy of a message with its TTL decremented, for forwarding. */
export function decrementTtl(body: Uint8Array): Uint8Array {
	const next = new Uint8Array(body);
	next[HEAD_BYTES - 1] = (body[HEAD_BYTES - 1] as number) - 1;
	return next;
}
