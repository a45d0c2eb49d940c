/** The state of the cable or the radio link. A link that is lost or refused keeps trying to open. */
export type LinkState =
	| "connecting"
	| "open"
	/** The board is unplugged or out of range. */
	| "lost"
	/** The browser no longer knows the board, or cannot distinguish it from another one. The user must select it. */
	| "forgotten"
	/** The port is busy, or the user lacks permission for it. Web Serial reports both with the same error. */
	| "refused"
	/** The Bluetooth device has no Nordic UART service. */
	| "unsupported";

/** Receives what happens on a link. */
export interface LinkListener {
	/** Called each time that the board is reached. The link reads once the promise resolves. */
	opened(): Promise<void>;
	bytes(bytes: Uint8Array): void;
	/** Called if bytes may have been lost, so that the current line is incomplete. */
	interrupted(): void;
	changed(state: LinkState): void;
}

/** Returns the error of a command for a board that cannot be reached. */
export const notConnected = (): Error => new Error("The board is not connected.");

/** A connection that delivers what a board prints, and its commands. */
export interface BoardLink {
	/** Writes a line to the board. Call it only after the previous call has ended. */
	send(line: Uint8Array<ArrayBuffer>): Promise<void>;
	/** Resolves once other programs can open the board. */
	close(): Promise<void>;
}
