import Foundation

/// An error that the server reported, or that the client detected.
public struct SensoctoError: Error, Hashable, Sendable {
	/// The kind of error, such as `unauthorized` or `timeout`. The manual lists the codes in its error reference.
	public let code: String
	/// The cause, in English.
	public let message: String
	/// The HTTP status, if the error is the response to a request.
	public let status: Int?

	init(_ code: String, _ message: String, status: Int? = nil) {
		self.code = code
		self.message = message
		self.status = status
	}

	/// Reads the response of a channel's error reply.
	init(reply: JSONValue) {
		let reason = reply["code"].string ?? reply["reason"].string ?? "rejected"
		let code = reason.replacingOccurrences(of: " ", with: "_")
		// The server's advice is about the wire protocol.
		let advice = code == "unauthorized" ? "The token is missing, expired or not permitted to do this. Sign in again." : nil
		self.init(code, advice ?? reply["message"].string ?? "The server rejected the request.")
	}

	/// Reads an HTTP error. Its body may come from a proxy, and need not be JSON.
	init(status: Int, body: Data) {
		let json = (try? JSONValue(parsing: body)) ?? .null
		let code = json["error"].string ?? json["code"].string?.lowercased() ?? "rejected"
		self.init(code, json["message"].string ?? "The server responded with status \(status).", status: status)
	}

	/// Converts any error of a connection.
	init(_ error: any Error) {
		self = error as? SensoctoError ?? .disconnected("The connection failed: \(error.localizedDescription)")
	}

	static func disconnected(_ message: String) -> SensoctoError {
		SensoctoError("disconnected", message)
	}

	static func unexpected(_ what: String) -> SensoctoError {
		SensoctoError("malformed_frame", "The server sent \(what). Check that the URL is that of a Sensocto server.")
	}
}

extension SensoctoError: LocalizedError, CustomStringConvertible {
	public var errorDescription: String? { message }
	public var description: String { "\(message) (\(code))" }
}
