/** Receives the events of a topic. The listener owns the payloads and may retain them. */
export interface TopicListener {
	/** The purpose of the topic, as shown to operators. */
	readonly name?: string;
	/** Called when a peer joins the topic. Also called for existing peers, after `join` has returned. */
	joined(peer: string): void;
	left(peer: string): void;
	/**
	 * @param peer the peer that sent or forwarded the message, one of `peers`
	 * @param isDirect whether that peer sent it to this node only. Otherwise any member of the topic may be the author.
	 */
	received(payload: Uint8Array, peer: string, isDirect: boolean): void;
}

/** Membership in a topic. */
export interface Topic {
	/** Sends to all members, through other peers if necessary. Messages that a slow peer misses are not resent. */
	publish(payload: Uint8Array): void;
	/** Sends to a single peer. Does nothing if it is not in `peers`. */
	sendTo(peer: string, payload: Uint8Array): void;
	/** The connected peers that have joined the topic. */
	readonly peers: ReadonlySet<string>;
	leave(): void;
}
