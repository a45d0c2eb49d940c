import Foundation

/// The value of a sample. Literals convert to it: `72`, `"open"` or `["x": 0, "y": 0.1, "z": 9.8]`.
public enum JSONValue: Hashable, Sendable {
	/// An unknown value, which charts show as a gap.
	case null
	case bool(Bool)
	/// A number. NaN and infinity are sent as `null`.
	case number(Double)
	case string(String)
	case array([JSONValue])
	case object([String: JSONValue])

	/// The number, or nil for any other kind of value.
	public var number: Double? {
		if case .number(let number) = self { number } else { nil }
	}

	/// The string, or nil for any other kind of value.
	public var string: String? {
		if case .string(let string) = self { string } else { nil }
	}

	/// The elements, or nil for any other kind of value.
	public var array: [JSONValue]? {
		if case .array(let array) = self { array } else { nil }
	}

	/// The members, or nil for any other kind of value.
	public var object: [String: JSONValue]? {
		if case .object(let object) = self { object } else { nil }
	}

	/// Returns a member of an object, or `null` if there is none.
	public subscript(key: String) -> JSONValue {
		object?[key] ?? .null
	}

	var integer: Int? {
		number.flatMap(Int.init(exactly:))
	}

	/// Creates an object without the members that are nil.
	init(members: [String: JSONValue?]) {
		self = .object(members.compactMapValues { $0 })
	}

	init(parsing data: Data) throws {
		self = try JSONDecoder().decode(JSONValue.self, from: data)
	}

	/// Returns the value as JSON on one line.
	func text() throws -> String {
		String(decoding: try JSONEncoder().encode(self), as: UTF8.self)
	}
}

extension JSONValue: Codable {
	public init(from decoder: any Decoder) throws {
		let container = try decoder.singleValueContainer()
		if container.decodeNil() {
			self = .null
		} else if let number = try? container.decode(Double.self) {
			self = .number(number)
		} else if let string = try? container.decode(String.self) {
			self = .string(string)
		} else if let bool = try? container.decode(Bool.self) {
			self = .bool(bool)
		} else if let array = try? container.decode([JSONValue].self) {
			self = .array(array)
		} else {
			self = .object(try container.decode([String: JSONValue].self))
		}
	}

	public func encode(to encoder: any Encoder) throws {
		var container = encoder.singleValueContainer()
		switch self {
		case .number(let number) where number.isFinite: try container.encode(number)
		case .number, .null: try container.encodeNil()
		case .bool(let bool): try container.encode(bool)
		case .string(let string): try container.encode(string)
		case .array(let array): try container.encode(array)
		case .object(let object): try container.encode(object)
		}
	}
}

extension JSONValue: ExpressibleByBooleanLiteral, ExpressibleByIntegerLiteral, ExpressibleByFloatLiteral,
	ExpressibleByStringLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
	public init(booleanLiteral value: Bool) {
		self = .bool(value)
	}

	public init(integerLiteral value: Int64) {
		self = .number(Double(value))
	}

	public init(floatLiteral value: Double) {
		self = .number(value)
	}

	public init(stringLiteral value: String) {
		self = .string(value)
	}

	public init(arrayLiteral elements: JSONValue...) {
		self = .array(elements)
	}

	public init(dictionaryLiteral members: (String, JSONValue)...) {
		self = .object(Dictionary(members) { _, last in last })
	}
}
