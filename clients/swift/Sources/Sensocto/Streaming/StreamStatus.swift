/// The state of a ``SensorStream``.
public struct StreamStatus: Hashable, Sendable {
	/// The state of the connection.
	public enum Phase: Hashable, Sendable {
		/// The stream is connecting or reconnecting, and buffers its samples.
		case connecting
		case connected
		case closed
		/// The server has rejected the sensor permanently, for example because the token has expired.
		case failed(SensoctoError)
	}

	/// Numbers of samples. Each recorded sample is in exactly one of them.
	public struct Counts: Hashable, Sendable, Codable {
		/// Confirmed to be in the server's database.
		public internal(set) var stored = 0
		/// Buffered or sent, but not confirmed.
		public internal(set) var pending = 0
		/// Delivered to viewers and alarms, while a room kept the sensor out of the history or may have done so.
		public internal(set) var liveOnly = 0
		/// Discarded because the buffer was full.
		public internal(set) var dropped = 0
		/// Discarded because the server did not accept them.
		public internal(set) var rejected = 0
	}

	public let phase: Phase
	public let counts: Counts
	/// The time for which the server wants samples to be collected. Nil without a connection.
	public let window: Duration?
	/// Whether the server is overloaded, and has asked the sensor to send only events.
	public let isPaused: Bool
	/// The cause of the most recent lost connection, rejected sample or loss on the server.
	public let lastProblem: SensoctoError?

	/// The phase in English, for a status line.
	public var summary: String {
		switch phase {
		case .connecting: "Connecting. Samples waiting: \(counts.pending)"
		case .connected where isPaused: "The server is busy. Samples waiting: \(counts.pending)"
		case .connected: "Sending. Samples stored: \(counts.stored)"
		case .closed: "Stopped. Samples stored: \(counts.stored)"
		case .failed(let error): error.message
		}
	}
}
