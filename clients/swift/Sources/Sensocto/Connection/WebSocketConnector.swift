import Foundation

#if canImport(FoundationNetworking)
	import FoundationNetworking
#endif

/// Connects with `URLSessionWebSocketTask`.
struct WebSocketConnector: Connector {
	let client: Client

	func connect(outgoing: FrameQueue, receive: @escaping @Sendable (String) throws -> Void) async throws {
		var request = try client.request("socket/websocket", query: ["vsn": "2.0.0"], isWebSocket: true)
		#if canImport(FoundationNetworking)
			// Foundation on Linux otherwise sends `Connection: keep-alive`, which is no valid handshake.
			request.setValue("Upgrade", forHTTPHeaderField: "Connection")
		#endif
		let socket = URLSession.withoutStorage.webSocketTask(with: request)
		socket.maximumMessageSize = 4 << 20
		socket.resume()
		defer { socket.cancel() }
		do {
			try await race(
				{ try await socket.untilCancelled { try await read(from: socket, receive: receive) } },
				{ try await socket.untilCancelled { try await write(outgoing, to: socket) } }
			)
		} catch {
			guard let status = socket.response?.errorStatus else { throw error }
			throw SensoctoError(status: status, body: Data())
		}
	}

	private func read(from socket: URLSessionWebSocketTask, receive: (String) throws -> Void) async throws {
		while true {
			if case .string(let frame) = try await socket.receive() {
				try receive(frame)
			}
		}
	}

	private func write(_ outgoing: FrameQueue, to socket: URLSessionWebSocketTask) async throws {
		try await outgoing.drain(maxBytes: 0) { frames in
			try await socket.send(.string(frames[0]))
		}
	}
}

extension URLSessionWebSocketTask {
	/// Closes the socket if the task is cancelled during `operation`. The socket's own methods ignore cancellation.
	fileprivate func untilCancelled(_ operation: () async throws -> Void) async throws {
		try await withTaskCancellationHandler(operation: operation) {
			// The handler runs under a lock, so it must not wait for the session's queue.
			Task { self.cancel() }
		}
	}
}
