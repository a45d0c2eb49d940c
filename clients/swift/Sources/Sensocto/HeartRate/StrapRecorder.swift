import Foundation

/// Records the values of a Bluetooth chest strap as the attributes `heartrate` and `rr`, as the web UI does.
public final class StrapRecorder: Sendable {
	/// The stream that gets the samples. Use it to observe the status and to stop.
	public let stream: SensorStream
	private let timeline = Locked(BeatTimeline())

	public init(_ stream: SensorStream) {
		self.stream = stream
	}

	/// Decodes and records a value of the characteristic. Without skin contact, it records nothing.
	/// - Returns: The measurement, for display.
	/// - Throws: ``SensoctoError`` `invalid_value` if the value is truncated, or the error of the stream.
	@discardableResult
	public func record(_ value: Data, arrivedAt arrival: Date = Date()) throws -> HeartRateMeasurement {
		guard let measurement = HeartRateMeasurement(value) else {
			throw SensoctoError("invalid_value", "The strap's value has only \(value.count) bytes, and no heart rate.")
		}
		guard measurement.hasContact != false else { return measurement }
		if measurement.rate > 0 {
			try stream.record("heartrate", measurement.rate, at: arrival)
		}
		let intervals = measurement.intervals.filter { $0 > 0 }
		let times = timeline.withLock { $0.place(intervals, arrival: arrival.timeIntervalSince1970 * 1000) }
		for (interval, time) in zip(intervals, times) {
			try stream.record("rr", interval.rounded(), at: Date(timeIntervalSince1970: time / 1000))
		}
		return measurement
	}
}
