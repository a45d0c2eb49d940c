import XCTest

@testable import Sensocto

/// A linear congruential generator, so that a seed repeats its run.
struct SeededGenerator: RandomNumberGenerator {
	var state: UInt64

	mutating func next() -> UInt64 {
		state = state &* 6_364_136_223_846_793_005 &+ 1_442_695_040_888_963_407
		return state
	}
}

/// A model of the server's numbered batches, with messages in transit in both directions.
private struct ModelServer {
	var requests: [SenderRig.Sent] = []
	var replies: [(to: SenderRig.Sent, response: JSONValue)] = []
	var applied: [[Int]] = []
	var storedSeq = 0
	var isDatabaseUp = true

	var stored: [Int] { applied[..<storedSeq].flatMap { $0 } }

	static func isInvalid(_ value: Int) -> Bool {
		value.isMultiple(of: 37)
	}

	mutating func handleRequest(namesInvalid: Bool) {
		guard !requests.isEmpty else { return }
		let batch = requests.removeFirst()
		guard batch.event == "measurements_batch" else { return }
		if batch.seq > applied.count + 1 {
			return replies.append((batch, ["reason": "batch_out_of_order"]))
		}
		if batch.seq == applied.count + 1 {
			if let index = batch.values.firstIndex(where: Self.isInvalid) {
				let refused: JSONValue = namesInvalid ? [["index": .integer(index)]] : []
				return replies.append((batch, ["reason": "invalid_batch", "refused": refused]))
			}
			applied.append(batch.values)
		}
		if isDatabaseUp {
			storedSeq = applied.count
			replies.append((batch, ["seq": .integer(batch.seq)]))
		} else {
			replies.append((batch, ["seq": .integer(storedSeq), "received_seq": .integer(batch.seq)]))
		}
	}

	/// Loses the messages in transit, and the batches that are not stored.
	mutating func crash() {
		requests = []
		replies = []
		applied.removeLast(applied.count - storedSeq)
	}
}

final class ExactlyOnceTests: XCTestCase {
	func testStoresEachSampleOnceAndInOrderUnderRandomFaults() throws {
		for seed in 1...100 {
			try run(seed: UInt64(seed), capacity: seed.isMultiple(of: 2) ? 60 : 100_000)
		}
	}

	private func run(seed: UInt64, capacity: Int) throws {
		var random = SeededGenerator(state: seed)
		var rig = SenderRig(capacity: capacity)
		var server = ModelServer()
		var attributes: [Int] = []
		func deliverReply() throws {
			guard !server.replies.isEmpty else { return }
			let (batch, response) = server.replies.removeFirst()
			try rig.reply(to: batch, response)
		}
		try rig.join()
		for _ in 0..<400 {
			switch Int.random(in: 0..<100, using: &random) {
			case 0..<25:
				let attribute = Int.random(in: 0..<3, using: &random)
				let count = Int.random(in: 1...8, using: &random)
				try rig.record("a\(attribute)", count: count, isEvent: attribute == 0)
				attributes += Array(repeating: attribute, count: count)
			case 25..<58: server.handleRequest(namesInvalid: Bool.random(using: &random))
			case 58..<91: try deliverReply()
			case 91..<94: server.isDatabaseUp.toggle()
			case 94..<97: try rig.configure(["paused": .bool(Bool.random(using: &random))])
			default:
				server.crash()
				try rig.join(lastSeq: server.storedSeq)
			}
			server.requests += try rig.take(after: Int.random(in: 0...300, using: &random))
			XCTAssertLessThanOrEqual(rig.counts.pending, capacity, "seed \(seed)")
			XCTAssertLessThanOrEqual(rig.counts.stored, server.stored.count, "seed \(seed)")
		}
		server.isDatabaseUp = true
		try rig.configure()
		for _ in 0..<10_000 where rig.counts.pending > 0 {
			server.requests += try rig.take(after: 1000)
			server.handleRequest(namesInvalid: false)
			try deliverReply()
		}

		let counts = rig.counts
		XCTAssertEqual(counts.stored, server.stored.count, "seed \(seed)")
		XCTAssertEqual(counts.stored + counts.dropped + counts.rejected, attributes.count, "seed \(seed)")
		for attribute in 0..<3 {
			let values = server.stored.filter { attributes[$0 - 1] == attribute }
			XCTAssertEqual(values, Set(values).sorted(), "seed \(seed)")
		}
		if capacity > attributes.count {
			XCTAssertEqual(server.stored.sorted(), (1...attributes.count).filter { !ModelServer.isInvalid($0) }, "seed \(seed)")
		}
	}
}
