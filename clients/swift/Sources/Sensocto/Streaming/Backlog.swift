/// A recorded sample.
struct Sample {
	/// The position in the order of recording, from 1.
	let number: Int
	/// The measurement as JSON.
	let json: String
	let isEvent: Bool
	let recordedAt: ContinuousClock.Instant

	var bytes: Int { json.utf8.count }
}

/// The samples that are in no batch yet, in one queue per attribute.
struct Backlog {
	/// The waiting samples of one attribute, oldest first.
	struct Queue {
		private var samples: ArraySlice<Sample> = []
		private(set) var events = 0

		var count: Int { samples.count }
		var first: Sample? { samples.first }

		fileprivate mutating func append(_ sample: Sample) {
			samples.append(sample)
			events += sample.isEvent ? 1 : 0
		}

		fileprivate mutating func popFirst() -> Sample? {
			guard let sample = samples.popFirst() else { return nil }
			events -= sample.isEvent ? 1 : 0
			// A slice retains the removed elements until it is copied.
			if samples.startIndex > samples.count {
				samples = Array(samples)[...]
			}
			return sample
		}
	}

	/// Has an entry for every attribute that was ever recorded.
	private(set) var queues: [String: Queue] = [:]
	private(set) var count = 0
	private(set) var bytes = 0

	mutating func append(_ sample: Sample, to attribute: String) {
		queues[attribute, default: Queue()].append(sample)
		count += 1
		bytes += sample.bytes
	}

	/// Drops the oldest sample of the longest queue, so that a waveform does not displace slow attributes.
	/// Queues with events come last. Returns false if the backlog is empty.
	mutating func dropOne() -> Bool {
		func rank(_ queue: Queue) -> (Int, Int) {
			(queue.count > 0 && queue.events == 0 ? 1 : 0, queue.count)
		}
		guard let attribute = queues.max(by: { rank($0.value) < rank($1.value) })?.key else { return false }
		return popFirst(of: attribute) != nil
	}

	/// Removes the samples of one batch. The attributes take turns, so that a waveform does not delay the others.
	mutating func take(from attributes: [String], maxCount: Int, maxBytes: Int) -> [Sample] {
		var batch: [Sample] = []
		var batchBytes = 0
		var turns = attributes[...]
		while batch.count < maxCount, batchBytes < maxBytes, let attribute = turns.popFirst() {
			guard let sample = popFirst(of: attribute) else { continue }
			batch.append(sample)
			batchBytes += sample.bytes
			turns.append(attribute)
		}
		return batch.sorted { $0.number < $1.number }
	}

	private mutating func popFirst(of attribute: String) -> Sample? {
		guard let sample = queues[attribute]?.popFirst() else { return nil }
		count -= 1
		bytes -= sample.bytes
		return sample
	}
}
