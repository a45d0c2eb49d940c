import Foundation

extension Client {
	/// Returns the last value of each attribute, and then every new sample, until the reading task is cancelled.
	///
	/// It reconnects as needed. A sensor need not exist yet, and one that the user may not see yields nothing.
	/// The sequence throws a ``SensoctoError`` if the server rejects the viewer permanently.
	/// - Parameters:
	///   - sensorIDs: IDs as the server lists them, with any suffix that it has added.
	///   - attributes: The attributes to watch. The default is all, including later ones.
	///   - isFocused: Asks the devices to send at their shortest interval, as for a chart that the user works with.
	///   - onDisconnect: Called with the cause whenever a connection or an attempt to connect fails.
	public func watch(
		_ sensorIDs: [String],
		attributes: [String] = ["*"],
		isFocused: Bool = false,
		onDisconnect: @escaping @Sendable (SensoctoError) -> Void = { _ in }
	) -> AsyncThrowingStream<LiveSample, any Error> {
		let streams: [[String: JSONValue]] = sensorIDs.flatMap { sensorID in
			attributes.map { ["sensor_id": .string(sensorID), "attribute_id": .string($0)] }
		}
		let parameters: JSONValue = ["encoding": "columns", "subscriptions": .array(streams.map(JSONValue.object))]
		let channel = Channel(connector: connector, topic: "viewer:\(UUID().uuidString)", parameters: parameters)
		let (samples, output) = AsyncThrowingStream.makeStream(
			of: LiveSample.self,
			bufferingPolicy: .bufferingOldest(Viewer.maxUnreadSamples)
		)
		let viewer = Viewer(focused: isFocused ? streams : [], output: output, onDisconnect: onDisconnect)
		let connection = Task {
			do {
				try await channel.run(handler: viewer)
			} catch {
				output.finish(throwing: error)
			}
		}
		output.onTermination = { _ in connection.cancel() }
		return samples
	}
}

/// The client's side of a viewer channel.
private struct Viewer: ChannelHandler {
	static let maxUnreadSamples = 50_000

	/// The streams on which to hold a `focus` lease.
	let focused: [[String: JSONValue]]
	let output: AsyncThrowingStream<LiveSample, any Error>.Continuation
	let onDisconnect: @Sendable (SensoctoError) -> Void
	let decoder = Locked(LiveDecoder())

	func joined(response: JSONValue, link: ChannelLink) throws {
		guard !focused.isEmpty else { return }
		let leases = focused.map { JSONValue.object($0.merging(["kind": "focus"]) { _, kind in kind }) }
		let payload: JSONValue = ["epoch": 1, "full": true, "add": .array(leases)]
		link.send(OutgoingMessage(event: "attention", payload: try payload.text(), ref: "attention"))
	}

	func receive(_ message: IncomingMessage) throws {
		switch message {
		case .push("sensor_batch", let payload):
			try decoder.withLock { decoder in
				try decoder.decode(payload) { sample in
					if case .enqueued = output.yield(sample) { true } else { false }
				}
			}
		case .reply(_, false, let response):
			throw SensoctoError(reply: response)
		case .push, .reply:
			break
		}
	}

	func disconnected(_ error: SensoctoError) {
		decoder.withLock { $0.reconnected() }
		onDisconnect(error)
	}
}
