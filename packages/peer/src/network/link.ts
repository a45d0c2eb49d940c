import type { PeerAddress } from "./peer-address.ts";

/** A connection to one peer, with one bidirectional byte stream. */
export interface Link {
	/** The peer's node id, authenticated by its key. */
	readonly peer: string;
	/** Whether this side opened the link. */
	readonly isOutgoing: boolean;
	/** Number of written bytes not yet sent to the network. */
	readonly waiting: number;
	write(bytes: Uint8Array): void;
	/** Resolves when fewer than `bytes` are buffered or the link is closed. */
	below(bytes: number): Promise<void>;
	/** Closes the link immediately and discards buffered bytes. */
	close(reason: string): void;
}

/** Receives the events of a link. */
export interface LinkListener {
	/** Handles incoming bytes. Return a promise to apply backpressure until it settles. */
	received(bytes: Uint8Array): void | Promise<void>;
	/** Called once, whichever side closed the link. */
	closed(reason: string): void;
}

/** Handles a new link and returns its listener. */
export type OpenLink = (link: Link) => LinkListener;

/** Connects to other nodes by id and accepts connections from them. */
export interface PeerNetwork {
	/** This node's id, or undefined while the network is down. */
	readonly id: string | undefined;
	/**
	 * Opens a link. The peer does not see it until the first byte is written.
	 * @throws Error if the peer cannot be reached within a few seconds, or the network is down
	 */
	connect(address: PeerAddress, protocol: string, open: OpenLink): Promise<void>;
	/** Accepts incoming links of one protocol. Returns a function that stops accepting them. */
	accept(protocol: string, open: OpenLink): () => void;
	/** Calls `listener` whenever the network comes up. Returns a function that unsubscribes. */
	onUp(listener: () => void): () => void;
}
