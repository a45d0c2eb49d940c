/// How a stream exchanges messages with the server.
public enum Transport: Sendable {
	/// A WebSocket. Avoid it on Linux, where Foundation splits large messages and the stream then reconnects.
	case webSocket
	/// Server-sent events from the server, and POST requests to it. It also works where WebSockets are blocked.
	case eventStream

	/// The WebSocket on Apple's systems, and the event stream elsewhere.
	public static var platformDefault: Transport {
		#if canImport(FoundationNetworking)
			.eventStream
		#else
			.webSocket
		#endif
	}
}

/// Opens connections to a server.
protocol Connector: Sendable {
	/// Runs one connection: sends the frames of `outgoing` in order, and passes the server's frames to `receive`.
	/// Ends when the connection closes, `receive` throws or the task is cancelled.
	func connect(outgoing: FrameQueue, receive: @escaping @Sendable (String) throws -> Void) async throws
}

extension Client {
	var connector: any Connector {
		switch transport {
		case .webSocket: WebSocketConnector(client: self)
		case .eventStream: EventStreamConnector(client: self)
		}
	}
}

/// Runs two operations until either ends, then cancels the other and waits for it.
func race(
	_ first: @escaping @Sendable () async throws -> Void,
	_ second: @escaping @Sendable () async throws -> Void
) async throws {
	try await withThrowingTaskGroup(of: Void.self) { group in
		group.addTask(operation: first)
		group.addTask(operation: second)
		defer { group.cancelAll() }
		try await group.next()
	}
}
