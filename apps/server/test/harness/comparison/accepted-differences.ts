/** A difference from the previous release that breaks no promise. */
interface AcceptedDifference {
	readonly kind: "corrected result" | "closed hole" | "new route" | "removed form" | "not in the manual";
	readonly reason: string;
	/** Patterns for the lines of the comparison. Each must occur. */
	readonly lines: readonly string[];
	/** Patterns for lines that depend on the timing of the previous release. */
	readonly occasionalLines?: readonly string[];
}

/** Every way in which this version responds differently to the script, other than with a new field. */
export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
	{
		kind: "not in the manual",
		reason:
			"The schema library describes the same rules with other patterns. It now shows that capitals are allowed.",
		lines: [
			'OpenAPI: routes *.pattern: "*|<id>|<id>)$" → "*|<id>|[fF]{8}-[fF]{4}-[fF]{4}-[fF]{4}-[fF]{12})$"',
			'OpenAPI: routes *.last_path.*.format: "starts_with" → nothing',
			"OpenAPI: routes *.color.anyOf*.pattern: * → *da-fA-F]{6}*",
		],
	},
	{
		kind: "closed hole",
		reason: "A new member gets no value from before joining.",
		lines: ["sharing, Newcomer*: POST /api/rooms/join (2) *.attributes[level].last_*: * → null"],
	},
	{
		kind: "closed hole",
		reason: "An admin's plain request gets only the shared samples of a sensor that is paused.",
		lines: ["sharing, admin: samples of strap-* (-3 +0 of 6 lines)*"],
	},
	{
		kind: "not in the manual",
		reason: "After a restore of samples, the signals are listed in the order of their creation.",
		lines: ["repair, delete-and-restore: POST */restore .body.sensor.attributes order: *"],
	},
	{
		kind: "corrected result",
		reason: "Beat intervals without a unit are stored as sent, and are not added to a signal in ms.",
		lines: [
			"new: daily import, beats-in-seconds: import of *.problems[*",
			'new: daily import, beats-in-seconds: *"800 at *" → "0.8 at *',
			"new: daily import, beats-in-seconds: *.last_value.payload: * → 0.8*",
			"upgraded: daily import, beats-*: import of * (2) .status: 200 → 422",
			"upgraded: daily import, beats-*: samples of *(-80 +0 of 241 lines)*",
			"upgraded: daily import, beats-*: sensor *.last_value.*",
		],
	},
	{
		kind: "not in the manual",
		reason: "The search has one list, and a deletion is undone like any other edit.",
		lines: [
			"account, *: GET /api/search?* .body.sensors: * → nothing",
			"OpenAPI: routes .GET /api/search.responses.*.sensors: * → nothing",
			"OpenAPI: routes .POST /api/sensors/{id}/removals/{removal}/undo: * → nothing",
		],
	},
	{
		kind: "closed hole",
		reason: "A client in the network needs a credential to read.",
		lines: [
			'monitoring, by the name of a container: GET /api/sensors/greenhouse*"200 ok" → "401 unauthorized"',
			'monitoring, by a local name: GET /api/sensors/greenhouse*"200 ok" → "401 unauthorized"',
		],
	},
	{
		kind: "corrected result",
		reason: "A chat message quotes the value that has raised the alarm as a past one.",
		lines: ["alarm, * is 20, above 10, since * → * reached 20, above 10, on *"],
	},
	{
		kind: "corrected result",
		reason: "A guest has a time of joining, like any other member.",
		lines: ["*GET /api/rooms/*/members*.joined_at: null → *"],
	},
	{
		kind: "closed hole",
		reason: "Removing a member renews the room's code.",
		lines: ["*, removed: POST /api/rooms/join*.status: 403 → 404"],
	},
	{
		kind: "not in the manual",
		reason: "A recording that follows a room needs no list of sensors.",
		lines: [
			"OpenAPI: routes .POST /api/recordings.*sensors*: * → nothing",
			'OpenAPI: routes .POST /api/recordings.*.required: * → ["name"]',
		],
	},
	{
		kind: "not in the manual",
		reason: "The same measures of a trend are now listed as properties, beside that of a feedback.",
		lines: [
			"OpenAPI: routes .GET /api/progress*.measures.propertyNames: * → nothing",
			"OpenAPI: routes .GET /api/progress*.measures.additionalProperties: * → nothing",
		],
	},
	{
		kind: "corrected result",
		reason: "An access token has no expiry unless its owner chooses one.",
		lines: ["OpenAPI: routes .POST /api/me/tokens.body*.days.default: 14 → *"],
	},
	{
		kind: "corrected result",
		reason: "Each export states its clock. Several sensors and EDF+ are on the server's.",
		lines: [
			"export: *format=events*.content.rows *,author,clock*",
			"export: *format=edf*.prefiltering.*",
			"export: *sensors=anna,ben*clock of each device* → *clock of the server*",
			'export: *sensors=anna,ben*.clock_offset_ms: null → "0 min"',
			"export: *format=gpx*.content.rows *UTC; device clock*",
		],
	},
	{
		kind: "not in the manual",
		reason: "The list of export formats has BDF+.",
		lines: ["mistake: GET /api/export?*format=xlsx *.message: * → *bdf*"],
	},
	{
		kind: "removed form",
		reason: "A recipe no longer names the release whose rules read it.",
		lines: ['*.rules: "1.7" → nothing', "OpenAPI: routes *.rules.enum: * → nothing"],
	},
	{
		kind: "corrected result",
		reason: "A date that is days off is stored as it was sent, and its clock gets an offset.",
		lines: [
			"channel V2, days-ahead: *",
			"channel V2, days-behind: *",
			"OpenAPI: routes *.time_corrections.items.properties.reason.enum.clock_*: true → nothing",
		],
		occasionalLines: ['MQTT, *.clock_offset_ms: null → "0 min"'],
	},
	{
		kind: "corrected result",
		reason: "A device's own publication is a sample, also if it is retained and equal.",
		lines: ['MQTT, retained: samples of retained [level].samples (-0 +0 of 4 lines): "" → "5 now"'],
	},
	{
		kind: "corrected result",
		reason: "A new signal has no unit that nobody has stated, and its type no longer depends on one.",
		lines: [
			'new: *.unit: "*" → null',
			'new: *.attribute_type: "other_number" → "*"',
			'new: *.attribute_type: "numeric" → "*"',
			'new: export: *.Units: "*" → "n/a"',
			'new: export: *format=edf*.unit: "a.u." → ""',
			"new: export: *format=csv*.column: *",
			"new: export: *format=csv*.content.rows *",
			"new: daily import, *was assumed.]: removed",
			"new: daily import, implied-types: *do not fit its name.]: removed",
			"new: HTTP, chirpstack: *The unit of distance is unknown* → nothing",
			'new: MQTT, zigbee2mqtt/door: *[battery].display_name: null → "battery"',
			"new: MQTT, porch: sensor porch .refusal.message: *",
			'MQTT, subscriber: * value .payload.unit: "°C" → nothing',
			"OpenAPI: routes *.misfits.items.properties.unit: * → nothing",
			"OpenAPI: routes *.messages.items.properties.unitless: * → nothing",
		],
	},
	{
		kind: "corrected result",
		reason:
			"A new signal keeps its numbers in the unit that the device states, and their size rescales nothing.",
		lines: [
			"new: HTTP live, owntracks: *[vel].*",
			"new: HTTP upload, csv: *[temp].*",
			"new: HTTP, ecowitt: *[tempf].*",
			"new: HTTP, sensor-community: *[BME280_pressure].*",
			"new: HTTP, units-in-values: *[temp].*",
			"new: HTTP, units-in-values: *battery*",
			"new: MQTT, porch: *[temp].*",
			"HTTP, units-in-values: *battery was read as volts* → nothing",
			"new: daily import, beats-named-by-the-file: import of *.problems[*",
			'new: daily import, beats-named-by-the-file: *"800 at *" → "0.8 at *',
			"new: daily import, beats-named-by-the-file: *.last_value.payload: * → 0.8*",
		],
	},
];
