import XCTest

@testable import Sensocto

final class LiveDecoderTests: XCTestCase {
	private var decoder = LiveDecoder()

	private func decode(_ columns: JSONValue, room: Int = .max) throws -> [LiveSample] {
		var samples: [LiveSample] = []
		try decoder.decode(["columns": ["s": ["a": columns]]]) { sample in
			guard samples.count < room else { return false }
			samples.append(sample)
			return true
		}
		return samples
	}

	func testDecodesScalarsVectorsAndStructuredValues() throws {
		let scalars = try decode(["t0": 1000, "dt": [0, 500], "v": [7, .null]])
		XCTAssertEqual(scalars.map(\.value), [7, .null])
		XCTAssertEqual(scalars.map(\.time.timeIntervalSince1970), [1, 1.5])
		XCTAssertEqual(try decode(["t0": 2000, "dt": [0, 1], "v": [1, 2, 3, 4]]).map(\.value), [[1, 2], [3, 4]])
		XCTAssertEqual(try decode(["t0": 3000, "dt": [0], "v": [["k": "x"]]]).map(\.value), [["k": "x"]])
		XCTAssertThrowsError(try decode(["t0": 4000, "dt": [0, 1], "v": [1]]))
	}

	func testMarksTheFirstSampleAfterEachGap() throws {
		let skipped = try decode(["t0": 0, "dt": [0, 1], "v": [1, 2], "gap": ["reason": "your connection"]])
		XCTAssertEqual(skipped.map(\.gap), ["your connection", nil])
		XCTAssertEqual(try decode(["t0": 2, "dt": [0, 1], "v": [3, 4]], room: 1).map(\.gap), [nil])
		XCTAssertEqual(try decode(["t0": 4, "dt": [0], "v": [5]]).map(\.gap), ["slow reader"])
	}

	func testSkipsRepetitionsAfterAReconnect() throws {
		_ = try decode(["t0": 100_000, "dt": [0, 1], "v": [1, 2]])
		decoder.reconnected()
		XCTAssertEqual(try decode(["t0": 100_000, "dt": [0], "v": [1]]), [])
		let samples = try decode(["t0": 100_001, "dt": [0, 1, 2], "v": [2, 3, 4]])
		XCTAssertEqual(samples.map(\.value), [3, 4])
		XCTAssertEqual(samples.map(\.gap), ["reconnected", nil])
	}

	func testFollowsAClockThatWasSetBack() throws {
		_ = try decode(["t0": 3_600_000, "dt": [0], "v": [1]])
		decoder.reconnected()
		XCTAssertEqual(try decode(["t0": 0, "dt": [0], "v": [2]]).map(\.value), [2])
	}
}
