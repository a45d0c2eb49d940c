import XCTest

@testable import Sensocto

final class HeartRateTests: XCTestCase {
	private func decode(_ bytes: UInt8...) -> HeartRateMeasurement? {
		// A slice, whose indices do not start at 0
		HeartRateMeasurement(Data([0xFF] + bytes).dropFirst())
	}

	func testDecodesAllFields() throws {
		let measurement = try XCTUnwrap(decode(0x1F, 0x2C, 0x01, 0x10, 0x27, 0x00, 0x04, 0x01, 0x02))
		XCTAssertEqual(measurement.rate, 300)
		XCTAssertEqual(measurement.hasContact, true)
		XCTAssertEqual(measurement.energy, 10_000)
		XCTAssertEqual(measurement.intervals, [1000, 500.9765625])
	}

	func testReadsOnlyTheFieldsThatTheFlagsAnnounce() throws {
		let measurement = try XCTUnwrap(decode(0xE0, 200, 0x00, 0x04))
		XCTAssertEqual(measurement.rate, 200)
		XCTAssertNil(measurement.energy)
		XCTAssertEqual(measurement.intervals, [])
	}

	func testReportsContactOnlyIfTheStrapDetectsIt() {
		XCTAssertEqual([0, 2, 4, 6].map { decode($0, 60)?.hasContact }, [nil, nil, false, true])
	}

	func testHandlesTruncatedValues() {
		XCTAssertNil(decode())
		XCTAssertNil(decode(0x00))
		XCTAssertNil(decode(0x01, 60))
		XCTAssertEqual(decode(0x18, 60, 0x01)?.intervals, [])
		XCTAssertEqual(decode(0x10, 60, 0x00, 0x04, 0x01)?.intervals, [1000])
	}

	func testPlacesBeatsByTheirIntervalsDespiteAVaryingDelay() {
		var random = SeededGenerator(state: 1)
		var timeline = BeatTimeline()
		var previous = timeline.place([800], arrival: 200)[0]
		for beat in 1...500 {
			let arrival = Double(beat) * 800 + Double.random(in: 100...300, using: &random)
			let time = timeline.place([800], arrival: arrival)[0]
			XCTAssertEqual(time - previous, 800, accuracy: 40)
			XCTAssertLessThanOrEqual(time, arrival + 100.001)
			previous = time
		}
	}

	func testRestartsTheTimelineAfterLostBeats() {
		var timeline = BeatTimeline()
		XCTAssertEqual(timeline.place([500, 600], arrival: 10_000), [9400, 10_000])
		XCTAssertEqual(timeline.place([], arrival: 11_000), [])
		XCTAssertEqual(timeline.place([700], arrival: 30_000), [30_000])
	}
}
