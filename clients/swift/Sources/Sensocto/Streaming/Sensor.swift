/// Describes a sensor to the server, which creates it if it does not exist.
public struct Sensor: Hashable, Sendable {
	/// Optional metadata of an attribute. Without it, the server infers the type from the attribute's ID and values.
	public struct Attribute: Hashable, Sendable {
		/// One of the server's attribute types, such as `ecg` or `temperature`.
		public var type: String?
		public var unit: String?
		/// The sampling rate in Hz.
		public var rate: Double?
		/// The display name.
		public var name: String?

		public init(type: String? = nil, unit: String? = nil, rate: Double? = nil, name: String? = nil) {
			self.type = type
			self.unit = unit
			self.rate = rate
			self.name = name
		}

		var json: JSONValue {
			JSONValue(members: [
				"attribute_type": type.map(JSONValue.string),
				"unit": unit.map(JSONValue.string),
				"sampling_rate": rate.map(JSONValue.number),
				"display_name": name.map(JSONValue.string),
			])
		}
	}

	/// The origin of a sensor's samples.
	public enum Provenance: String, Sendable {
		case real, simulated, replayed
	}

	/// Identifies the sensor among those of its owner. Reuse it to continue the sensor's history.
	public var id: String
	/// The display name. The default is the ID.
	public var name: String?
	/// Metadata by attribute ID.
	public var attributes: [String: Attribute]
	public var provenance: Provenance

	public init(id: String, name: String? = nil, attributes: [String: Attribute] = [:], provenance: Provenance = .real) {
		self.id = id
		self.name = name
		self.attributes = attributes
		self.provenance = provenance
	}

	func joinParameters(session: String, room: Room?) -> JSONValue {
		JSONValue(members: [
			"sensor_name": name.map(JSONValue.string),
			"attributes": .object(attributes.mapValues(\.json)),
			"provenance": .string(provenance.rawValue),
			"connector_type": "swift",
			"session": .string(session),
			"room_id": room.map { .string($0.id) },
			"audience": room?.audience.json,
		])
	}
}
