/// Receives the events of a ``Channel``, one at a time. If a method throws, the connection is closed.
protocol ChannelHandler: Sendable {
	func joined(response: JSONValue, link: ChannelLink) throws
	func receive(_ message: IncomingMessage) throws
	/// Called when a connection or an attempt has failed, before the next attempt.
	func disconnected(_ error: SensoctoError)
}

/// Stays joined to one topic, on a connection of its own.
///
/// 1. Every failure replaces the whole connection, so no message of an earlier join reaches the handler.
/// 2. Only a rejection that would recur ends the channel. Unknown errors are retried, because ending loses the buffer.
/// 3. If a joined connection falls silent, the next one gets twice the timeout. The link may be slow and not dead.
struct Channel: Sendable {
	/// The server has confirmed ``ChannelLink/leave()``.
	private struct Left: Error {}

	private static let permanentErrors: Set = [
		"forbidden", "invalid_payload", "invalid_subscription", "invalid_token", "invalid_topic", "join_crashed",
		"quota_exceeded", "too_many_attributes", "too_many_subscriptions", "unauthorized", "unknown_topic",
	]
	/// Delays between attempts, in thousandths of a tick.
	private static let retryDelays = [100, 200, 500, 1000, 2000, 5000, 10_000]

	let connector: any Connector
	let topic: String
	let parameters: JSONValue
	/// The unit of all timeouts and delays.
	var tick: Duration = .seconds(1)

	/// Returns after the handler has left the channel.
	/// - Throws: ``SensoctoError`` if the server rejects the channel permanently, or `CancellationError`.
	func run(handler: some ChannelHandler) async throws {
		var attempt = 0
		var timeout = Watchdog.initialTimeout
		var hasEverJoined = false
		while true {
			let watchdog = Locked(Watchdog(timeout: timeout))
			let problem: SensoctoError
			do {
				try await connect(handler: handler, watchdog: watchdog)
				problem = .disconnected("The server closed the connection.")
			} catch is Left {
				return
			} catch {
				problem = SensoctoError(error)
			}
			try Task.checkCancellation()
			let last = watchdog.withLock { $0 }
			hasEverJoined = hasEverJoined || last.isJoined
			// A proxy can respond with 404 while the server restarts, so only a new channel blames the URL.
			let isWrongURL = !hasEverJoined && [401, 403, 404].contains(problem.status)
			if isWrongURL || Self.permanentErrors.contains(problem.code) { throw problem }
			handler.disconnected(problem)
			let maybeSlow = last.isJoined && !last.isStable && problem.code == "timeout"
			timeout = maybeSlow ? min(2 * timeout, Watchdog.maxTimeout) : Watchdog.initialTimeout
			attempt = last.isStable ? 0 : min(attempt + 1, Self.retryDelays.count - 1)
			// Jitter keeps the clients of a restarted server from returning together.
			let delay = Int.random(in: (Self.retryDelays[attempt] / 2)...Self.retryDelays[attempt])
			try await Task.sleep(for: tick * delay / 1000)
		}
	}

	private func connect(handler: some ChannelHandler, watchdog: Locked<Watchdog>) async throws {
		let queue = FrameQueue()
		let link = try ChannelLink(topic: topic, queue: queue)
		try link.join(parameters)
		let receive: @Sendable (String) throws -> Void = { frame in
			watchdog.withLock { $0.received() }
			switch try IncomingMessage(frame: frame) {
			case .reply(ChannelLink.joinRef, let isOK, let response):
				guard isOK else { throw SensoctoError(reply: response) }
				watchdog.withLock { $0.joined() }
				try handler.joined(response: response, link: link)
			case .reply(ChannelLink.leaveRef, _, _):
				throw Left()
			case .reply(ChannelLink.heartbeatRef, _, _):
				break
			case .push("phx_error", _), .push("phx_close", _):
				throw SensoctoError.disconnected("The server closed the channel.")
			case let message:
				try handler.receive(message)
			}
		}
		try await race(
			{ try await connector.connect(outgoing: queue, receive: receive) },
			{ try await supervise(link, watchdog: watchdog) }
		)
	}

	private func supervise(_ link: ChannelLink, watchdog: Locked<Watchdog>) async throws {
		while true {
			try await Task.sleep(for: tick)
			switch watchdog.withLock({ $0.tick() }) {
			case .wait: break
			case .sendHeartbeat: link.heartbeat()
			case .reconnect: throw SensoctoError("timeout", "The server does not respond.")
			}
		}
	}
}
