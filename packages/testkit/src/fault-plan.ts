/** Faults to inject into one direction of a proxied connection. Omitted faults are disabled. */
export interface FlowFaults {
	/** Delay of each chunk, in ms. Order is preserved. */
	readonly delayMs?: number;
	/** Maximum additional random delay, in ms. */
	readonly jitterMs?: number;
	/** Slow reader: limits throughput in bytes per second, which applies backpressure to the sender. */
	readonly bytesPerSecond?: number;
	/** Slow writer: forwards data in chunks of this size, one per event loop iteration. */
	readonly pieceBytes?: number;
	/** Probability that a chunk is dropped. */
	readonly dropChance?: number;
	/** Probability that a chunk is delivered twice. */
	readonly duplicateChance?: number;
	/** Half-open: after this many bytes, nothing more is delivered, not even FIN. Both sides stay connected. */
	readonly silentAfterBytes?: number;
	/** Half-open from the first chunk that contains this text. Unlike a test that polls, this cannot come too late. */
	readonly silentAtText?: string;
	/** After this many bytes, both sides are reset, even in the middle of a frame. */
	readonly resetAfterBytes?: number;
	/** After this many bytes, this direction is closed gracefully. */
	readonly cutAfterBytes?: number;
}

/** Faults of one connection. */
export interface FaultPlan {
	readonly toServer?: FlowFaults;
	readonly toClient?: FlowFaults;
}
