/// The frames that wait to be written to one connection. Any thread can add frames, and one task writes them.
///
/// The queue needs no limit of its own: a sender has few batches in flight, and a stalled connection is replaced.
final class FrameQueue: Sendable {
	private let frames = Locked<[String]>([])
	private let arrivals = AsyncStream.makeStream(of: Void.self, bufferingPolicy: .bufferingNewest(1))

	func add(_ frame: String) {
		frames.withLock { $0.append(frame) }
		arrivals.continuation.yield()
	}

	/// Passes the frames to `write` until the task is cancelled. Each call gets one frame, or as many as fit in `maxBytes`.
	func drain(maxBytes: Int, write: ([String]) async throws -> Void) async throws {
		for await _ in arrivals.stream {
			while !Task.isCancelled, let group = take(maxBytes: maxBytes) {
				try await write(group)
			}
		}
	}

	private func take(maxBytes: Int) -> [String]? {
		frames.withLock { frames in
			guard !frames.isEmpty else { return nil }
			var group = [frames.removeFirst()]
			var bytes = group[0].utf8.count
			while let next = frames.first, bytes + next.utf8.count <= maxBytes {
				bytes += next.utf8.count
				group.append(frames.removeFirst())
			}
			return group
		}
	}
}
