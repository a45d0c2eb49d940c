import Foundation

/// A value of the characteristic Heart Rate Measurement, from the Bluetooth Heart Rate Service.
public struct HeartRateMeasurement: Hashable, Sendable {
	private struct Flags: OptionSet {
		let rawValue: UInt8

		static let wideRate = Flags(rawValue: 1 << 0)
		static let contactDetected = Flags(rawValue: 1 << 1)
		static let contactSupported = Flags(rawValue: 1 << 2)
		static let energy = Flags(rawValue: 1 << 3)
		static let intervals = Flags(rawValue: 1 << 4)
	}

	/// The UUID of the Heart Rate Service.
	public static let serviceUUID = "180D"
	/// The UUID of the characteristic.
	public static let characteristicUUID = "2A37"

	/// Beats per minute. Straps send 0 until they have found a heartbeat.
	public let rate: Int
	/// Whether the strap has skin contact, or nil if it cannot detect that.
	public let hasContact: Bool?
	/// The energy expended since the strap's last reset in kJ, if this value contains it.
	public let energy: Int?
	/// The beat-to-beat intervals since the previous value in ms, oldest first. Their resolution is 1/1024 s.
	public let intervals: [Double]

	/// Decodes a value. Returns nil if it ends before the rate is complete. Any later incomplete field is ignored.
	public init?(_ value: Data) {
		var bytes = value[...]
		func readUInt8() -> Int? {
			bytes.popFirst().map(Int.init)
		}
		func readUInt16() -> Int? {
			guard let low = readUInt8(), let high = readUInt8() else { return nil }
			return low | high << 8
		}
		guard let flags = bytes.popFirst().map(Flags.init(rawValue:)) else { return nil }
		guard let rate = flags.contains(.wideRate) ? readUInt16() : readUInt8() else { return nil }
		self.rate = rate
		hasContact = flags.contains(.contactSupported) ? flags.contains(.contactDetected) : nil
		energy = flags.contains(.energy) ? readUInt16() : nil
		var intervals: [Double] = []
		while flags.contains(.intervals), let ticks = readUInt16() {
			intervals.append(Double(ticks) * 1000 / 1024)
		}
		self.intervals = intervals
	}

	/// The rate, or advice on wearing the strap, in English.
	public var summary: String {
		if hasContact == false { return "No skin contact. Moisten the strap's electrodes." }
		return rate > 0 ? "\(rate) bpm" : "No heartbeat yet. Moisten and tighten the strap."
	}
}
