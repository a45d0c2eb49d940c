import Foundation

/// One live value.
public struct LiveSample: Hashable, Sendable {
	public let sensorID: String
	public let attribute: String
	/// The time of the measurement, by the clock of the sensor's device.
	public let time: Date
	/// A number, an array of numbers for a vector such as x, y and z, another JSON value, or `null` if it is unknown.
	public let value: JSONValue
	/// Why samples of this attribute may be missing before this one: `reconnected`, `slow reader` or a reason of the server.
	public let gap: String?
}
