/** Types of the messages that nodes exchange in a document's topic. */
export const PEER_MESSAGE = {
	/** To the leader: the encoded ticket. Sent first, and again whenever the leader is silent. */
	ticket: 0,
	/** A frame of the document. */
	frame: 1,
	/** From the leader: the room's name. */
	name: 2,
	/** To the leader, after the ticket: the sender's space-separated addresses, for the peer list. */
	addresses: 3,
	/** From the leader or any peer: the signed peer list. */
	list: 4,
} as const;

export function peerMessage(kind: number, content: Uint8Array): Uint8Array {
	const message = new Uint8Array(content.length + 1);
	message[0] = kind;
	message.set(content, 1);
	return message;
}
