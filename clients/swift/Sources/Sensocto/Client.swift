import Foundation

#if canImport(FoundationNetworking)
	import FoundationNetworking
#endif

/// A Sensocto server, and the credential with which to use it. Each stream opens its own connection.
public struct Client: Sendable {
	/// The server's base URL, such as `https://sensocto.example`.
	public let url: URL
	/// An access token, or the token of a sign-in. Store it in the keychain to stay signed in.
	public private(set) var token: String?
	/// How streams connect to the server.
	public let transport: Transport

	/// Creates a client. A server in open mode needs no token.
	/// - Throws: ``SensoctoError`` `bad_request` if `url` is not an HTTP or HTTPS URL.
	public init(url: String, token: String? = nil, transport: Transport = .platformDefault) throws {
		guard let parsed = URL(string: url), ["http", "https"].contains(parsed.scheme), parsed.host?.isEmpty == false else {
			throw SensoctoError("bad_request", "The server's URL must start with https:// or http://, but is \"\(url)\".")
		}
		self.url = parsed
		self.token = token
		self.transport = transport
	}

	/// Signs in with a password, and returns a client for that account.
	/// - Throws: ``SensoctoError`` `second_factor_needed` if the account has two-factor authentication.
	public func signIn(email: String, password: String) async throws -> Client {
		let response = try await post("api/auth/sign-in/email", ["email": .string(email), "password": .string(password)])
		if response["twoFactorRedirect"] == true {
			throw SensoctoError("second_factor_needed", "This account has a second factor. Sign in with a code from the web UI.")
		}
		return try signedIn(response)
	}

	/// Signs in with the single-use code that the web UI creates for a phone, and returns a client for that user.
	public func signIn(code: String) async throws -> Client {
		try signedIn(await post("api/auth/exchange", ["token": .string(code)]))
	}

	/// Creates a guest, and returns a client for it. Some servers admit only guests who have a room code.
	public func signInAsGuest(name: String, roomCode: String? = nil) async throws -> Client {
		let body = JSONValue(members: ["name": .string(name), "code": roomCode.map(JSONValue.string)])
		return try signedIn(await post("api/auth/guest", body))
	}

	/// Joins a room with its code. If the room has a waiting room, waits until a host decides or the task is cancelled.
	/// - Parameter onWaiting: Called after each request that finds the user in the waiting room.
	public func joinRoom(code: String, onWaiting: @Sendable () async -> Void = {}) async throws -> Room {
		while true {
			do {
				return try Room(await post("api/rooms/join", ["code": .string(code)])["room"])
			} catch let error as SensoctoError where error.code == "waiting_for_host" {
				await onWaiting()
				try await Task.sleep(for: .seconds(3))
			}
		}
	}

	var isGuest: Bool {
		token?.hasPrefix("guest:") == true
	}

	/// Returns an authenticated request. `path` is relative to the base URL.
	func request(_ path: String, query: [String: String] = [:], isWebSocket: Bool = false) throws -> URLRequest {
		var components = URLComponents(url: url.appendingPathComponent(path), resolvingAgainstBaseURL: false)
		components?.queryItems = query.isEmpty ? nil : query.map(URLQueryItem.init)
		if isWebSocket {
			components?.scheme = url.scheme == "https" ? "wss" : "ws"
		}
		guard let target = components?.url else { throw URLError(.badURL) }
		var request = URLRequest(url: target, cachePolicy: .reloadIgnoringLocalCacheData)
		// The cookie of an earlier sign-in would identify another user than the token.
		request.httpShouldHandleCookies = false
		if let token {
			request.setValue("Bearer \(token)", forHTTPHeaderField: "Authorization")
		}
		return request
	}

	private func post(_ path: String, _ body: JSONValue) async throws -> JSONValue {
		let data = try await URLSession.withoutStorage.post(body.text(), type: "application/json", with: request(path))
		guard let json = try? JSONValue(parsing: data) else { throw SensoctoError.unexpected("a response that is not JSON") }
		return json
	}

	private func signedIn(_ response: JSONValue) throws -> Client {
		guard let token = response["token"].string else { throw SensoctoError.unexpected("no token") }
		var client = self
		client.token = token
		return client
	}
}
