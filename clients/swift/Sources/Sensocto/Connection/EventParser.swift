import Foundation

/// Parses server-sent events from chunks that may end anywhere, even within a character.
struct EventParser {
	struct Event: Equatable {
		/// Empty for an unnamed event.
		let name: String
		let data: String
	}

	static let maxEventBytes = 8 << 20

	private var line: [UInt8] = []
	private var name = ""
	private var data: [String] = []
	private var eventBytes = 0

	/// Returns the events that the chunk completes.
	mutating func parse(_ chunk: Data) throws -> [Event] {
		var events: [Event] = []
		for byte in chunk where byte != UInt8(ascii: "\r") {
			eventBytes += 1
			guard eventBytes <= Self.maxEventBytes else { throw SensoctoError.unexpected("an event of more than 8 MiB") }
			if byte != UInt8(ascii: "\n") {
				line.append(byte)
			} else if !line.isEmpty {
				endLine()
			} else if let event = endEvent() {
				events.append(event)
			}
		}
		return events
	}

	private mutating func endLine() {
		let field = line.prefix { $0 != UInt8(ascii: ":") }
		let rest = line.dropFirst(field.count + 1)
		let value = String(decoding: rest.first == UInt8(ascii: " ") ? rest.dropFirst() : rest, as: UTF8.self)
		if field.elementsEqual("event".utf8) {
			name = value
		} else if field.elementsEqual("data".utf8) {
			data.append(value)
		}
		line = []
	}

	private mutating func endEvent() -> Event? {
		defer { self = EventParser() }
		return data.isEmpty ? nil : Event(name: name, data: data.joined(separator: "\n"))
	}
}
