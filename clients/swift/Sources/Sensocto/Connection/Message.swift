import Foundation

/// A message to the server.
struct OutgoingMessage: Equatable {
	let event: String
	/// The payload as JSON.
	let payload: String
	/// Identifies the reply. Nil if none is expected.
	var ref: String?
}

/// A message from the server.
enum IncomingMessage: Equatable {
	case reply(ref: String, isOK: Bool, response: JSONValue)
	case push(event: String, payload: JSONValue)

	/// Parses a frame of the form `[join_ref, ref, topic, event, payload]`.
	init(frame: String) throws {
		guard let parts = (try? JSONValue(parsing: Data(frame.utf8)))?.array, parts.count == 5, let event = parts[3].string
		else { throw SensoctoError.unexpected("a frame that is not a message") }
		let payload = parts[4]
		if event == "phx_reply" {
			self = .reply(ref: parts[1].string ?? "", isOK: payload["status"] == "ok", response: payload["response"])
		} else {
			self = .push(event: event, payload: payload)
		}
	}
}

/// Sends messages on one join of a channel. After the connection has closed, they are discarded.
struct ChannelLink: Sendable {
	static let joinRef = "join"
	static let leaveRef = "leave"
	static let heartbeatRef = "heartbeat"

	private let queue: FrameQueue
	private let quotedTopic: String

	init(topic: String, queue: FrameQueue) throws {
		self.queue = queue
		quotedTopic = try JSONValue.string(topic).text()
	}

	func send(_ message: OutgoingMessage) {
		let ref = message.ref.map { "\"\($0)\"" } ?? "null"
		queue.add(#"["\#(Self.joinRef)",\#(ref),\#(quotedTopic),"\#(message.event)",\#(message.payload)]"#)
	}

	func join(_ parameters: JSONValue) throws {
		send(OutgoingMessage(event: "phx_join", payload: try parameters.text(), ref: Self.joinRef))
	}

	/// Leaves the channel. The server's reply ends ``Channel/run(handler:)``.
	func leave() {
		send(OutgoingMessage(event: "phx_leave", payload: "{}", ref: Self.leaveRef))
	}

	func heartbeat() {
		queue.add(#"[null,"\#(Self.heartbeatRef)","phoenix","heartbeat",{}]"#)
	}
}
