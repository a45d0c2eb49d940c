/// Gives each heartbeat a time. A strap sends only intervals, about once a second and with a varying delay.
///
/// Each beat follows the previous one by its interval, adjusted slightly towards the arrival time because the strap's
/// clock drifts. The web UI places beats in the same way, so both give the same analyses. All values are in ms.
struct BeatTimeline {
	/// A larger difference from the arrival time means that beats were lost, and the timeline restarts.
	private static let maxLag = 1500.0
	/// The server takes a timestamp that is further in the future for a fast clock.
	private static let maxLead = 100.0
	/// The share of the lag that one message corrects.
	private static let correction = 0.05

	private var lastBeat: Double?

	/// Returns the time at which each interval ended.
	mutating func place(_ intervals: [Double], arrival: Double) -> [Double] {
		let total = intervals.reduce(0, +)
		guard total > 0 else { return [] }
		var time = arrival - total
		var stretch = 1.0
		if let lastBeat {
			let lag = arrival - (lastBeat + total)
			let shift = min(Self.correction * lag, lag + Self.maxLead)
			if abs(lag - shift) <= Self.maxLag, total + shift >= -Self.maxLag {
				time = lastBeat
				stretch += shift / total
			}
		}
		let times = intervals.map { interval in
			time += max(1, interval * stretch)
			return time
		}
		lastBeat = time
		return times
	}
}
