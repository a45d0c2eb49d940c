import Foundation

/// Turns `sensor_batch` events in the `columns` encoding into samples. It marks gaps and skips repetitions.
struct LiveDecoder {
	private struct Key: Hashable {
		let sensorID: String
		let attribute: String
	}

	private struct Position {
		/// The timestamp of the last sample, in ms.
		var timestamp = -Double.infinity
		var gap: String?
		/// Whether samples may repeat: a join starts with the last value, and a device resends what a killed server lost.
		var mayRepeat = false
	}

	/// A sample that is further back than this many ms shows a clock that was set back, and is no repetition.
	private static let maxRepetitionAge = 60_000.0

	/// Has one entry per subscribed attribute, of which the server allows 4 096.
	private var positions: [Key: Position] = [:]

	mutating func reconnected() {
		for key in positions.keys {
			positions[key]?.gap = "reconnected"
			positions[key]?.mayRepeat = true
		}
	}

	/// Passes the samples of a frame to `deliver`, which returns false if it had no room for one.
	mutating func decode(_ payload: JSONValue, deliver: (LiveSample) -> Bool) throws {
		for (sensorID, attributes) in payload["columns"].object ?? [:] {
			for (attribute, columns) in attributes.object ?? [:] {
				let key = Key(sensorID: sensorID, attribute: attribute)
				var position = positions[key] ?? Position()
				position.gap = position.gap ?? columns["gap"]["reason"].string
				position.mayRepeat = position.mayRepeat || payload["seed"] == true
				for (timestamp, value) in try Self.rows(columns) {
					if position.mayRepeat, (0...Self.maxRepetitionAge).contains(position.timestamp - timestamp) { continue }
					let time = Date(timeIntervalSince1970: timestamp / 1000)
					let sample = LiveSample(sensorID: sensorID, attribute: attribute, time: time, value: value, gap: position.gap)
					position = Position(timestamp: timestamp, gap: deliver(sample) ? nil : "slow reader")
				}
				positions[key] = position
			}
		}
	}

	private static func rows(_ columns: JSONValue) throws -> [(timestamp: Double, value: JSONValue)] {
		let offsets = columns["dt"].array?.compactMap(\.number) ?? []
		if offsets.isEmpty { return [] }
		guard let start = columns["t0"].number, let values = columns["v"].array, values.count.isMultiple(of: offsets.count)
		else { throw SensoctoError.unexpected("columns of different lengths") }
		let stride = values.count / offsets.count
		return offsets.enumerated().map { index, offset in
			let components = Array(values[(index * stride)..<((index + 1) * stride)])
			return (start + offset, stride == 1 ? components[0] : .array(components))
		}
	}
}
