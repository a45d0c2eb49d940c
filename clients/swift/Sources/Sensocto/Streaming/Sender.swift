import Foundation

/// The device's side of exactly-once delivery and back-pressure. It does no I/O and reads no clock.
///
/// 1. Each recorded sample is pending until it is counted once as stored, live-only, dropped or rejected.
/// 2. The buffer holds at most `capacity` samples and ``maxBufferBytes``. Only samples in no batch are dropped.
/// 3. When a sample reaches its maximum age, all samples recorded until then are due.
/// 4. A receipt confirms nothing. It only makes room for the next batch while the server's database is down.
struct Sender {
	typealias Instant = ContinuousClock.Instant

	/// The state of one join.
	private struct Join {
		var nextSeq: Int
		/// The number of each batch that awaits a reply, by the reply's `ref`.
		var inFlight: [String: Int] = [:]
		/// Nil until the first configuration, which may be a pause.
		var config: Backpressure?
		var configExpiry: Instant?
	}

	static let maxBufferBytes = 16 << 20
	static let maxSampleBytes = 256 << 10
	static let maxAttributes = 256
	static let maxBatchesInFlight = 8
	static let maxBatchSamples = 500
	private static let maxBatchBytes = 32 << 10
	private static let firstConfigTimeout = Duration.seconds(1)
	/// Errors that a batch's content causes, and that would recur if it were sent again.
	private static let contentErrors: Set = [
		"batch_too_large", "invalid_attribute_id", "invalid_batch", "invalid_payload", "invalid_timestamp", "invalid_value",
		"missing_fields", "payload_too_deep", "payload_too_large", "quota_exceeded", "too_many_attributes",
	]

	private let capacity: Int
	private var backlog = Backlog()
	private var batches = BatchLog()
	private var join: Join?
	private var settled = StreamStatus.Counts()
	/// The samples up to this number no longer wait for their window.
	private var dueThrough = 0
	private var lastRef = 0
	private var reportedDrops = 0
	private var owesPauseReport = false
	/// Decides how to count a batch whose own reply was lost. A join does not report whether it is in the history.
	private var mayBeLiveOnly: Bool
	/// The number of the newest sample.
	private(set) var recorded = 0
	private(set) var lastProblem: SensoctoError?

	init(capacity: Int, mayBeLiveOnly: Bool = false) {
		self.capacity = capacity
		self.mayBeLiveOnly = mayBeLiveOnly
	}

	var config: Backpressure? { join?.config }

	var counts: StreamStatus.Counts {
		var counts = settled
		counts.pending = backlog.count + batches.sampleCount
		return counts
	}

	/// Returns whether a sample whose number is at most `number` is pending.
	func isPending(upTo number: Int) -> Bool {
		batches.containsSample(upTo: number) || backlog.queues.values.contains { ($0.first?.number ?? .max) <= number }
	}

	// MARK: Events of the app

	mutating func record(_ attribute: String, json: String, isEvent: Bool, now: Instant) throws {
		guard json.utf8.count <= Self.maxSampleBytes else {
			throw SensoctoError("payload_too_large", "A sample of \(attribute) has \(json.utf8.count) bytes; the limit is 256 KiB.")
		}
		let isNew = backlog.queues[attribute] == nil
		guard !isNew || backlog.queues.count < Self.maxAttributes else {
			throw SensoctoError("too_many_attributes", "\(attribute) exceeds the limit of 256 attributes per sensor.")
		}
		recorded += 1
		backlog.append(Sample(number: recorded, json: json, isEvent: isEvent, recordedAt: now), to: attribute)
		// Users want to see that a new signal works, and a small buffer must be sent before it overflows.
		if isNew || 2 * backlog.count >= capacity || 2 * backlog.bytes >= Self.maxBufferBytes {
			flush()
		}
		while counts.pending > capacity || backlog.bytes + batches.bytes > Self.maxBufferBytes, backlog.dropOne() {
			settled.dropped += 1
		}
	}

	/// Ends the window of the samples recorded so far. It does not end a pause.
	mutating func flush() {
		dueThrough = recorded
	}

	// MARK: Events of the channel

	mutating func joined(response: JSONValue, now: Instant) throws {
		guard let lastSeq = response["last_seq"].integer, (0..<Int.max / 2).contains(lastSeq) else {
			throw SensoctoError.unexpected("no last_seq")
		}
		if lastSeq < batches.lastConfirmed {
			let lost = batches.lastConfirmed - lastSeq
			lastProblem = SensoctoError("conflict", "The server no longer has \(lost) confirmed batches, as after a restore.")
		}
		confirm(through: lastSeq)
		batches.restart(after: lastSeq)
		join = Join(nextSeq: lastSeq + 1, configExpiry: now + Self.firstConfigTimeout)
		flush()
	}

	mutating func disconnected(_ error: SensoctoError?) {
		join = nil
		lastProblem = error ?? lastProblem
	}

	/// - Throws: ``SensoctoError`` if the channel must be joined again.
	mutating func receive(_ message: IncomingMessage, now: Instant) throws {
		switch message {
		case .push("backpressure_config", let payload):
			guard let config = Backpressure(payload) else { return }
			join?.config = config
			join?.configExpiry = config.lifetime.map { now + $0 }
			owesPauseReport = owesPauseReport || config.isPaused
		case .push:
			break
		case .reply(let ref, let isOK, let response):
			guard let seq = join?.inFlight.removeValue(forKey: ref) else { return }
			if isOK {
				try accepted(seq, response: response)
			} else {
				try rejected(seq, response: response)
			}
		}
	}

	private mutating func accepted(_ seq: Int, response: JSONValue) throws {
		guard let storedSeq = response["seq"].integer else { throw SensoctoError.unexpected("a reply without seq") }
		let isLiveOnly = response["live_only"] == true
		mayBeLiveOnly = mayBeLiveOnly || isLiveOnly
		batches.replied(to: seq, isLiveOnly: isLiveOnly)
		confirm(through: min(storedSeq, (join?.nextSeq ?? 0) - 1))
	}

	private mutating func rejected(_ seq: Int, response: JSONValue) throws {
		let error = SensoctoError(reply: response)
		guard Self.contentErrors.contains(error.code), seq > batches.lastConfirmed else { throw error }
		let indices = response["refused"].array?.compactMap { $0["index"].integer } ?? []
		settled.rejected += batches.reject(seq, invalidIndices: Set(indices))
		lastProblem = error
		// The server rejects the later batches too, because they are now out of order.
		let earlier = join?.inFlight.filter { $0.value < seq } ?? [:]
		join?.inFlight = earlier
		join?.nextSeq = seq
	}

	private mutating func confirm(through seq: Int) {
		for batch in batches.confirm(through: seq) {
			if batch.isLiveOnly ?? mayBeLiveOnly {
				settled.liveOnly += batch.samples.count
			} else {
				settled.stored += batch.samples.count
			}
		}
	}

	// MARK: Sending

	/// The time at which ``takeMessages(now:date:)`` must be called, unless another event comes first.
	var deadline: Instant? {
		guard let join else { return nil }
		guard let config = join.config, join.inFlight.count < Self.maxBatchesInFlight else { return join.configExpiry }
		return [join.configExpiry, windowEnd(config)].compactMap { $0 }.min()
	}

	/// Returns the messages to send now.
	/// - Parameter date: The wall clock, from which the server learns the offset of the samples' timestamps.
	mutating func takeMessages(now: Instant, date: Date) -> [OutgoingMessage] {
		if let expiry = join?.configExpiry, expiry <= now {
			join?.config = .unwatched
			join?.configExpiry = nil
		}
		guard var join, let config = join.config else { return [] }
		defer { self.join = join }
		if let end = windowEnd(config), end <= now {
			flush()
		}
		var messages: [OutgoingMessage] = []
		while join.inFlight.count < Self.maxBatchesInFlight, join.nextSeq <= batches.last || formBatch(config) {
			messages.append(message(batch: join.nextSeq, date: date, join: &join))
			join.nextSeq += 1
		}
		if join.inFlight.isEmpty, batches.last > batches.lastConfirmed {
			// The server has sent only receipts. Its reply to the last batch will confirm all of them.
			messages.append(message(batch: batches.last, date: date, join: &join))
		}
		// After a pause, even a count of 0 precedes the backlog, so that the server does not estimate a loss.
		let drops = settled.dropped - reportedDrops
		if !config.isPaused, owesPauseReport || (drops > 0 && !messages.isEmpty) {
			messages.insert(OutgoingMessage(event: "samples_dropped", payload: #"{"count":\#(drops)}"#), at: 0)
			reportedDrops += drops
			owesPauseReport = false
		}
		return messages
	}

	/// Returns the queues that may be sent, each with the time at which its oldest sample is due.
	private func sendable(_ config: Backpressure) -> [(attribute: String, oldest: Sample, dueAt: Instant)] {
		backlog.queues.compactMap { attribute, queue in
			let maxAge = queue.events > 0 ? .zero : config.maxAge(of: attribute)
			guard let oldest = queue.first, let maxAge else { return nil }
			return (attribute, oldest, oldest.recordedAt + maxAge)
		}
	}

	private func windowEnd(_ config: Backpressure) -> Instant? {
		sendable(config).map(\.dueAt).min()
	}

	/// Moves due samples into a new batch. Returns false if there are none.
	private mutating func formBatch(_ config: Backpressure) -> Bool {
		let queues = sendable(config).sorted { $0.oldest.number < $1.oldest.number }
		guard let first = queues.first, first.oldest.number <= dueThrough else { return false }
		batches.append(backlog.take(from: queues.map(\.attribute), maxCount: Self.maxBatchSamples, maxBytes: Self.maxBatchBytes))
		return true
	}

	private mutating func message(batch seq: Int, date: Date, join: inout Join) -> OutgoingMessage {
		lastRef += 1
		join.inFlight[String(lastRef)] = seq
		let sentAt = Int64(date.timeIntervalSince1970 * 1000)
		let measurements = batches.samples(of: seq).map(\.json).joined(separator: ",")
		let payload = #"{"seq":\#(seq),"receipt":true,"sent_at":\#(sentAt),"measurements":[\#(measurements)]}"#
		return OutgoingMessage(event: "measurements_batch", payload: payload, ref: String(lastRef))
	}
}
