/// The server's instructions on when to send, from the event `backpressure_config`.
struct Backpressure: Equatable {
	private struct Override: Equatable {
		let maxAge: Duration
		let keepsAll: Bool
	}

	/// Applies when the server's instructions are missing or have expired.
	static let unwatched = Backpressure(window: .seconds(5))

	let window: Duration
	private(set) var isPaused = false
	private(set) var lifetime: Duration?
	private var overrides: [String: Override] = [:]

	private init(window: Duration) {
		self.window = window
	}

	/// Returns nil if the payload has no valid window.
	init?(_ payload: JSONValue) {
		guard let window = Self.duration(payload["recommended_batch_window"]) else { return nil }
		self.window = window
		isPaused = payload["paused"] == true
		lifetime = Self.duration(payload["ttl_ms"])
		overrides = (payload["attributes"].object ?? [:]).compactMapValues { entry in
			Self.duration(entry["max_age_ms"]).map { Override(maxAge: $0, keepsAll: entry["keep"] == "all") }
		}
	}

	/// Returns how long an attribute's samples may be buffered, or nil if they must wait for the end of the pause.
	///
	/// The server also lets a paused device send a selection, such as the latest value. This client stores every
	/// sample and keeps their order, so it waits instead.
	func maxAge(of attribute: String) -> Duration? {
		let override = overrides[attribute]
		if isPaused && override?.keepsAll != true { return nil }
		return override?.maxAge ?? window
	}

	private static func duration(_ milliseconds: JSONValue) -> Duration? {
		guard let value = milliseconds.integer, value >= 0 else { return nil }
		return .milliseconds(min(value, Int(Int32.max)))
	}
}
