/// The numbered batches that the server has not confirmed.
///
/// 1. Numbers are consecutive: the batch at index `i` has the number `lastConfirmed + 1 + i`.
/// 2. A batch's content and number change only when the server is known not to have it: after a join has reported the
///    last stored number, or after the server has rejected it or an earlier batch.
struct BatchLog {
	struct Batch {
		let samples: [Sample]
		/// Whether the server kept the batch out of the history. Nil until it has replied to this batch.
		var isLiveOnly: Bool?
	}

	private(set) var lastConfirmed = 0
	private(set) var sampleCount = 0
	private(set) var bytes = 0
	private var batches: [Batch] = []

	/// The number of the newest batch.
	var last: Int { lastConfirmed + batches.count }

	/// Returns whether a batch has a sample whose number is at most `number`.
	func containsSample(upTo number: Int) -> Bool {
		batches.contains { $0.samples[0].number <= number }
	}

	func samples(of seq: Int) -> [Sample] {
		batches[seq - lastConfirmed - 1].samples
	}

	mutating func append(_ samples: [Sample]) {
		batches.append(Batch(samples: samples))
		count(samples, sign: 1)
	}

	/// Records the first reply to a batch. The reply to a repetition does not describe how the batch was handled.
	mutating func replied(to seq: Int, isLiveOnly: Bool) {
		let index = seq - lastConfirmed - 1
		guard batches.indices.contains(index), batches[index].isLiveOnly == nil else { return }
		batches[index].isLiveOnly = isLiveOnly
	}

	/// Removes and returns the batches up to and including `seq`.
	mutating func confirm(through seq: Int) -> [Batch] {
		let confirmed = Array(batches.prefix(max(0, seq - lastConfirmed)))
		batches.removeFirst(confirmed.count)
		lastConfirmed += confirmed.count
		for batch in confirmed {
			count(batch.samples, sign: -1)
		}
		return confirmed
	}

	/// Renumbers the batches to follow `seq`, the last one that the server has. They are all sent again.
	mutating func restart(after seq: Int) {
		lastConfirmed = seq
		batches = batches.map { Batch(samples: $0.samples) }
	}

	/// Removes the invalid samples of a rejected batch, and returns their number. If the server has not named them,
	/// halves the batch instead, so that further rejections isolate them.
	mutating func reject(_ seq: Int, invalidIndices: Set<Int>) -> Int {
		let index = seq - lastConfirmed - 1
		let samples = batches[index].samples
		let valid = samples.indices.filter { !invalidIndices.contains($0) }.map { samples[$0] }
		let parts: [[Sample]]
		if valid.count < samples.count {
			parts = valid.isEmpty ? [] : [valid]
		} else if samples.count > 1 {
			parts = [Array(samples[..<(samples.count / 2)]), Array(samples[(samples.count / 2)...])]
		} else {
			parts = []
		}
		batches.replaceSubrange(index...index, with: parts.map { Batch(samples: $0) })
		let remaining = parts.flatMap { $0 }
		count(samples, sign: -1)
		count(remaining, sign: 1)
		return samples.count - remaining.count
	}

	private mutating func count(_ samples: [Sample], sign: Int) {
		sampleCount += sign * samples.count
		bytes += sign * samples.reduce(0) { $0 + $1.bytes }
	}
}
