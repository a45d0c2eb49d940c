/** A client connection, independent of its transport. */
export interface Conn {
	/** Whether {@link pushBinary} can be used. */
	readonly carriesBinary: boolean;
	/** Sends a text frame. */
	sendText(text: string): void;
	/** Sends `head + body + tail` as one text frame. `body` is shared between connections and must not be modified. */
	push(head: string, body: Buffer, tail: string): void;
	/** Sends `head + body` as one binary frame. `body` is shared between connections and must not be modified. */
	pushBinary(head: Uint8Array, body: Buffer): void;
	/** Starts the closing handshake. */
	close(code: number, reason: string): void;
	/** Drops the connection without a handshake. */
	terminate(): void;
	/** Measures the round-trip time and calls `done` with it, in ms, when the client responds. */
	ping(done: (rttMs: number) => void): void;
	/** Stops reading until the send buffer has drained. */
	pauseUntilDrained(): void;
	/** Stops reading until `done` resolves. A transport without it must wait for `Connection.busy` itself. */
	pauseUntil?(done: Promise<void>): void;
	/** Number of bytes in the send buffer. */
	readonly bufferedBytes: number;
	/** Total bytes of the messages sent, with the transport's framing. */
	readonly sentBytes: number;
}

/** Receives the events of a connection from its transport. */
export interface ConnListener {
	/** How long incoming frames may wait before they are read, in ms. The default is 0. */
	readonly maxReadDelayMs?: number;
	/** Receives a text frame, validated as UTF-8. The buffer may be reused after the call. */
	text(bytes: Buffer): void;
	binary(bytes: Buffer): void;
	/** Called whenever bytes arrive, for any frame type, before their content is delivered. */
	activity(): void;
	closed(code: number): void;
}
