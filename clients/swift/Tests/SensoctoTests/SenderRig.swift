import Foundation

@testable import Sensocto

/// A sender with a manual clock. Each sample's value is its number.
struct SenderRig {
	struct Sent {
		let event: String
		let ref: String
		let payload: JSONValue

		var seq: Int { payload["seq"].integer ?? 0 }
		var values: [Int] { payload["measurements"].array?.compactMap(\.integer) ?? [] }
	}

	var sender: Sender
	var now = ContinuousClock.now

	init(capacity: Int = 1000, mayBeLiveOnly: Bool = false) {
		sender = Sender(capacity: capacity, mayBeLiveOnly: mayBeLiveOnly)
	}

	var counts: StreamStatus.Counts { sender.counts }

	mutating func record(_ attribute: String = "a", count: Int = 1, isEvent: Bool = false) throws {
		for _ in 0..<count {
			try sender.record(attribute, json: String(sender.recorded + 1), isEvent: isEvent, now: now)
		}
	}

	/// Joins, and applies a window of one second.
	mutating func join(lastSeq: Int = 0) throws {
		sender.disconnected(nil)
		try sender.joined(response: ["last_seq": .integer(lastSeq)], now: now)
		try configure()
	}

	mutating func configure(_ fields: [String: JSONValue] = [:]) throws {
		let config = fields.merging(["recommended_batch_window": 1000]) { given, _ in given }
		try sender.receive(.push(event: "backpressure_config", payload: .object(config)), now: now)
	}

	/// Advances the clock, and returns the messages that are then due.
	mutating func take(after milliseconds: Int = 0) throws -> [Sent] {
		now += .milliseconds(milliseconds)
		return try sender.takeMessages(now: now, date: Date(timeIntervalSince1970: 1_700_000_000)).map {
			Sent(event: $0.event, ref: $0.ref ?? "", payload: try JSONValue(parsing: Data($0.payload.utf8)))
		}
	}

	/// Like `take`, but confirms the batches and returns their values.
	mutating func store(after milliseconds: Int = 0) throws -> [[Int]] {
		let batches = try take(after: milliseconds).filter { $0.event == "measurements_batch" }
		for batch in batches {
			try reply(to: batch, ["seq": .integer(batch.seq)])
		}
		return batches.map(\.values)
	}

	mutating func reply(to sent: Sent, _ response: JSONValue) throws {
		try sender.receive(.reply(ref: sent.ref, isOK: response["reason"] == .null, response: response), now: now)
	}
}

extension JSONValue {
	static func integer(_ value: Int) -> JSONValue {
		.number(Double(value))
	}
}
