import XCTest

@testable import Sensocto

final class SenderTests: XCTestCase {
	func testSendsTheFirstSampleImmediatelyAndLaterOnesAfterTheWindow() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		XCTAssertEqual(try rig.store(), [[1]])
		try rig.record(count: 2)
		XCTAssertEqual(rig.sender.deadline, rig.now + .seconds(1))
		XCTAssertEqual(try rig.store(after: 999), [])
		XCTAssertEqual(try rig.store(after: 1), [[2, 3]])
		XCTAssertNil(rig.sender.deadline)
	}

	func testFollowsTheWindowWithAFastSignal() throws {
		var rig = SenderRig(capacity: 100_000)
		try rig.join()
		try rig.record()
		_ = try rig.store()
		try rig.record(count: 600)
		XCTAssertEqual(try rig.store(after: 900), [])
		try rig.record(count: 600)
		XCTAssertEqual(try rig.store(after: 100).map(\.count), [500, 500, 200])
	}

	func testAppliesAShorterWindowToWaitingSamples() throws {
		var rig = SenderRig()
		try rig.record()
		try rig.join()
		_ = try rig.store()
		try rig.record()
		XCTAssertEqual(try rig.store(after: 200), [])
		try rig.configure(["recommended_batch_window": 100])
		XCTAssertEqual(try rig.store(), [[2]])
	}

	func testSendsItsSendTimeAndAsksForAReceipt() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		XCTAssertEqual(try rig.take().map(\.payload), [["seq": 1, "receipt": true, "sent_at": 1_700_000_000_000, "measurements": [1]]])
	}

	func testWaitsForTheFirstConfigurationAndOutlivesAnExpiredOne() throws {
		var rig = SenderRig()
		try rig.record()
		try rig.sender.joined(response: ["last_seq": 0], now: rig.now)
		XCTAssertEqual(try rig.store(after: 999), [])
		XCTAssertEqual(try rig.store(after: 1), [[1]])
		try rig.configure(["paused": true, "ttl_ms": 60_000])
		try rig.record()
		XCTAssertEqual(try rig.store(after: 59_999), [])
		XCTAssertEqual(try rig.store(after: 1), [[2]])
		XCTAssertEqual(rig.sender.config, .unwatched)
	}

	func testAnOverrideReplacesTheWindow() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		_ = try rig.store()
		try rig.configure(["attributes": ["a": ["max_age_ms": 50, "keep": "all"]]])
		try rig.record()
		XCTAssertEqual(try rig.store(after: 49), [])
		XCTAssertEqual(try rig.store(after: 1), [[2]])
	}

	func testSendsOnlyEventsDuringAPauseAndReportsBeforeTheBacklog() throws {
		var rig = SenderRig()
		try rig.join()
		let overrides: JSONValue = ["door": ["max_age_ms": 0, "keep": "all"], "a": ["max_age_ms": 1000, "keep": "latest"]]
		try rig.configure(["paused": true, "attributes": overrides])
		try rig.record(count: 2)
		try rig.record("door")
		try rig.record("button", isEvent: true)
		XCTAssertEqual(try rig.store(), [[3, 4]])
		rig.sender.flush()
		XCTAssertEqual(try rig.store(after: 9000), [])
		XCTAssertNil(rig.sender.deadline)
		try rig.configure()
		let sent = try rig.take()
		XCTAssertEqual(sent.map(\.event), ["samples_dropped", "measurements_batch"])
		XCTAssertEqual(sent[0].payload, ["count": 0])
		XCTAssertEqual(sent[1].values, [1, 2])
	}

	func testDropsTheOldestSamplesOfTheLongestQueueAndReportsThemOnce() throws {
		var rig = SenderRig(capacity: 6)
		try rig.record("slow")
		try rig.record("button", count: 3, isEvent: true)
		try rig.record("fast", count: 2)
		try rig.record("fast", count: 4)
		try rig.join()
		let sent = try rig.take()
		XCTAssertEqual(sent[0].payload, ["count": 4])
		XCTAssertEqual(sent[1].values, [1, 2, 3, 4, 9, 10])
		try rig.join()
		XCTAssertEqual(try rig.take().map(\.event), ["measurements_batch"])
	}

	func testLimitsBytesAndAttributes() throws {
		var rig = SenderRig()
		let largest = String(repeating: "1", count: Sender.maxSampleBytes)
		XCTAssertThrowsError(try rig.sender.record("a", json: largest + "1", isEvent: false, now: rig.now))
		for _ in 0..<70 {
			try rig.sender.record("a", json: largest, isEvent: false, now: rig.now)
		}
		XCTAssertEqual([rig.counts.pending, rig.counts.dropped], [64, 6])
		for index in 1..<Sender.maxAttributes {
			try rig.record("a\(index)")
		}
		XCTAssertThrowsError(try rig.record("one-more"))
	}

	func testAWaveformsBacklogDoesNotDelayOtherAttributes() throws {
		var rig = SenderRig(capacity: 100_000)
		try rig.record("ecg", count: 10_000)
		try rig.record("heartrate")
		try rig.join()
		let sent = try rig.take()
		XCTAssertEqual(sent.count, Sender.maxBatchesInFlight)
		XCTAssertEqual(sent[0].values.last, 10_001)
	}

	func testAReceiptConfirmsNothing() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		try rig.reply(to: rig.take()[0], ["seq": 0, "received_seq": 1])
		XCTAssertEqual([rig.counts.stored, rig.counts.pending], [0, 1])
		XCTAssertEqual(try rig.store(), [[1]])
		XCTAssertEqual([rig.counts.stored, rig.counts.pending], [1, 0])
	}

	func testDoesNotCountLiveOnlySamplesAsStored() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		try rig.reply(to: rig.take()[0], ["seq": 0, "received_seq": 1, "live_only": true])
		XCTAssertEqual(try rig.store(), [[1]], "the reply to the repetition has no flag")
		try rig.record(count: 2)
		XCTAssertEqual(try rig.store(after: 1000), [[2, 3]], "a recording has started")
		try rig.record(count: 4)
		_ = try rig.take(after: 1000)
		try rig.join(lastSeq: 3)
		XCTAssertEqual([rig.counts.liveOnly, rig.counts.stored], [5, 2])
	}

	func testCountsALostFirstConfirmationByTheRoomsSetting() throws {
		for mayBeLiveOnly in [false, true] {
			var rig = SenderRig(mayBeLiveOnly: mayBeLiveOnly)
			try rig.join()
			try rig.record()
			_ = try rig.take()
			try rig.join(lastSeq: 1)
			XCTAssertEqual([rig.counts.liveOnly, rig.counts.stored], mayBeLiveOnly ? [1, 0] : [0, 1])
		}
	}

	func testReportsBatchesThatTheServerHasLost() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		_ = try rig.store()
		try rig.record()
		try rig.join(lastSeq: 0)
		XCTAssertEqual(rig.sender.lastProblem?.code, "conflict")
		XCTAssertEqual(try rig.take().map(\.seq), [1])
	}

	func testKeepsABatchAfterATemporaryRejection() throws {
		var rig = SenderRig()
		try rig.join()
		try rig.record()
		XCTAssertThrowsError(try rig.reply(to: rig.take()[0], ["reason": "internal"]))
		try rig.join()
		XCTAssertEqual(try rig.store(), [[1]])
	}
}
