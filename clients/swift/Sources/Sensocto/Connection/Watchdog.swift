/// Decides when to send a heartbeat, and when a connection is dead.
///
/// It counts ticks instead of reading a clock, so the time in which the app was suspended is not mistaken for silence.
struct Watchdog {
	enum Action {
		case wait, sendHeartbeat, reconnect
	}

	/// Ticks of silence after which a connection is replaced, unless earlier ones were silent too.
	static let initialTimeout = 10
	static let maxTimeout = 60
	private static let probeAfter = 5
	/// The server closes a connection that has sent nothing for 60 s, even while it receives samples.
	private static let heartbeatInterval = 25

	private let timeout: Int
	private var age = 0
	private var silence = 0
	private(set) var isJoined = false

	init(timeout: Int) {
		self.timeout = timeout
	}

	/// Whether the connection has worked for long enough to reset the delay between attempts.
	var isStable: Bool {
		isJoined && age - silence >= Self.initialTimeout
	}

	mutating func received() {
		silence = 0
	}

	mutating func joined() {
		isJoined = true
	}

	/// Advances the time by one tick, which is normally a second.
	mutating func tick() -> Action {
		age += 1
		silence += 1
		if silence >= timeout || (!isJoined && age >= Self.maxTimeout) { return .reconnect }
		return silence == Self.probeAfter || age.isMultiple(of: Self.heartbeatInterval) ? .sendHeartbeat : .wait
	}
}
