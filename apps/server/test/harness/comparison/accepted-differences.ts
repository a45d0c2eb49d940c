/** A difference from the previous release that breaks no promise. */
interface AcceptedDifference {
	readonly kind: "corrected result" | "closed hole" | "new route";
	readonly reason: string;
	/** Patterns for the lines of the comparison. Each must occur. */
	readonly lines: readonly string[];
	/** Patterns for lines that depend on the timing of the previous release. */
	readonly occasionalLines?: readonly string[];
}

const SAMPLE_TIMES: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason: "1.2 took an upload of old samples for a slow clock, and moved it in reports and exports.",
		lines: [
			'HTTP upload, *: sensor * .clock_offset_ms: "* min" → "0 min"',
			'line protocol, precision *: sensor * .clock_offset_ms: "* min" → "0 min"',
			'MQTT, mqtt-backlog: sensor * .clock_offset_ms: "* min" → "0 min"',
			'MQTT, retained-with-a-time: sensor * .clock_offset_ms: "* min" → "0 min"',
		],
		occasionalLines: [
			'channel V*, backlog-after-live: sensor * .clock_offset_ms: "* min" → "0 min"',
			"channel V*, backlog-after-live: sensor *.last_value.payload: 2 → 1",
			'channel V*, backlog-after-live: sensor *.last_value.timestamp: * → "<now>"',
		],
	},
	{
		kind: "corrected result",
		reason:
			"1.2 stored a short upload from last week at its arrival time. A new device whose clock is days behind looks the same until its second sample.",
		lines: [
			'HTTP upload, last-week: samples of last-week [temp].samples *: "9 now" → "9 at *"',
			'HTTP upload, last-week: sensor last-week .clock_set_ms: "* min" → null',
			'HTTP upload, last-week: sensor last-week .attributes[temp].last_value.timestamp: "<now>" → *',
			`new: channel V2, days-behind: samples .first: "<now>" → "the device's date"`,
		],
	},
	{
		kind: "corrected result",
		reason: "1.2 took a backlog in Unix seconds for an uptime, and stored it at its arrival time.",
		lines: ['HTTP upload, slow-backlog: samples of slow-backlog [level].samples *: "* now" → "* at *"'],
	},
	{
		kind: "corrected result",
		reason: "1.2 lost points of line protocol that were less than a millisecond apart.",
		lines: ['line protocol, fast: samples of fast [level].samples *: "1 at *" → "1 at *0.25"'],
	},
	{
		kind: "corrected result",
		reason: "After a restart, 1.2 stored the correction of a repeated sample beside that sample.",
		lines: ['upgraded: HTTP upload, corrected-later: samples * (-2 +1 of 11 lines): "105 at *" → "7 at *"'],
	},
];

const READING: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason: "A new sensor gets the two corrected rules below. An existing one keeps those of 1.2.",
		lines: ['new: *recipe*.rules: "1.2" → "1.3"'],
	},
	{
		kind: "corrected result",
		reason: "1.2 took the divisor in VO2/kg for its unit.",
		lines: [
			'new: *, quotient: sensor *.attributes[VO2_kg].unit: "kg" → null',
			'new: HTTP, quotient: recipe .columns.VO2/kg.unit: "kg" → nothing',
		],
	},
	{
		kind: "corrected result",
		reason: "1.2 mixed named values in one signal if each was alone in its list.",
		lines: ["new: HTTP, one-record-in-a-list: *"],
	},
	{
		kind: "corrected result",
		reason:
			"1.2 guessed the type and unit of a stored signal again at each import, and refused a day on which its guess differed.",
		lines: [
			"daily import, *.problems[*these types were guessed from names: *]: removed",
			"daily import, *.problems[* has no unit, so * was assumed.]: removed",
			"daily import, implied-types: *.problems[* do not fit its name.]: removed",
			"daily import, mostly-text-on-a-bad-day: import *.status: 409 → 200",
			"daily import, mostly-text-on-a-bad-day: samples * (-0 +* lines): *",
			"daily import, mostly-text-on-a-bad-day: sensor *.last_value.*",
			"upgraded: daily import, changed-unit: import *.status: 409 → 200",
			'upgraded: daily import, changed-unit: samples * (-0 +8 of 19 lines): "" → "20 at *"',
			"upgraded: daily import, changed-unit: sensor *.last_value.timestamp: *",
		],
	},
	{
		kind: "corrected result",
		reason: "1.2 did not report that it had found no header.",
		lines: ["daily import, *.problems[*no header was found*]: added"],
	},
];

const EXPORTS: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason: "1.2 stated the default rate of a signal's type, which nothing had declared or measured.",
		lines: ["export: *sensors=lab .content.*.sampling_rate_hz: 1 → 1.17*"],
	},
	{
		kind: "corrected result",
		reason: "The BIDS export of 1.2 dropped harmless names and units, and did not list what it had dropped.",
		lines: [
			"export: /api/export?format=bids&sensors=lab .content[*recording-02numeric_physio.*]: removed",
			"export: /api/export?format=bids&sensors=lab .content[*recording-03temp_physio.*]: removed",
			"export: /api/export?format=bids&sensors=lab .content[*recording-02gripforce_physio.*]: added",
			"export: /api/export?format=bids&sensors=lab .content[*recording-03Skintemp_physio.*]: added",
			'export: /api/export?format=bids&*.Units: "n/a" → "a.u."',
			"export: /api/export?format=bids&* .content[README].content *",
		],
	},
	{
		kind: "corrected result",
		reason:
			"An import of 1.2's exports changed names, types and times. Exports now carry these, and BIDS has a seventh decimal.",
		lines: [
			'export: /api/export?format=bids&*ECGheartrate_beh.tsv].content *: "1.861224\\t71.88968" → "1.8612236\\t71.88968"',
			'export: /api/export?format=bids&*ECGrr_beh.tsv].content *: "3.618154\\t884.23724" → "3.6181543\\t884.23724"',
			"export: /api/export?format=bids&*_events.json]: added",
			'export: /api/export?format=gpx&sensors=lab .content.rows (-1 +1 of 13 lines): "<trk>*',
			"export, bids imported again: *",
			"export, events imported again: *",
			"export, gpx imported again: *osition*",
			"export, edf imported again: *.problems[*]: removed",
		],
	},
	{
		kind: "corrected result",
		reason: "1.2 counted the beats of deep breaths as abnormal.",
		lines: ["analysis: deep breaths .corrected_share: * → 0", "analysis: deep breaths .problem: * → null"],
	},
];

const REPAIRS: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason: "In 1.2, a signal had no last value after a shift.",
		lines: ["repair, shift-*: sensor *.attributes[level].last_value: null → {*}"],
	},
	{
		kind: "corrected result",
		reason: "In 1.2, an older sample became the last value if it arrived after a shift.",
		lines: ["repair, shift-and-upload-again: sensor *.attributes[level].last_value.*"],
	},
	{
		kind: "corrected result",
		reason:
			"1.2 shifted samples onto deleted ones, whose restore then lost samples. Such a shift is refused until the deletion is final.",
		lines: [
			'repair, shift-onto-deleted-samples: POST */samples/shift : "200 ok" → "409 conflict"',
			"repair, shift-onto-deleted-samples: samples * (-0 +3 of * lines): *",
		],
	},
	{
		kind: "corrected result",
		reason: "In 1.2, a device's later samples replaced shifted ones.",
		lines: ['repair, shift-and-upload-again: samples * (-5 +10 of * lines): "1.5 at *" → "0 at *"'],
	},
];

const ALARMS: readonly AcceptedDifference[] = [
	{
		kind: "corrected result",
		reason: "In 1.2, an alarm stayed OK for ever after its probe was unplugged.",
		lines: [
			'alarm, unplugged-probe: status .state: "ok" → "cannot_check"',
			'alarm, unplugged-probe: status .reason: null → "overdue"',
			'alarm, unplugged-probe: notification : null → *"event":"raised"*',
		],
	},
	{
		kind: "corrected result",
		reason: "1.2 never sent the end of an alarm that was replaced or deleted.",
		lines: [
			'alarm, replaced: notification (4) : null → *"event":"ended"*',
			'alarm, deleted: notification (2) : null → *"event":"ended"*',
		],
	},
	{
		kind: "corrected result",
		reason: "After a recipe got a new factor, 1.2 compared the values with limits in the old scale.",
		lines: [
			'alarm, rescaled: notification : null → *"reason":"other_unit"*',
			'alarm, rescaled: status .state: "ok" → "cannot_check"',
			'alarm, rescaled: status .reason: null → "other_unit"',
		],
	},
];

const ACCESS: readonly AcceptedDifference[] = [
	{
		kind: "closed hole",
		reason: "In 1.2, an admin could watch a paused sensor, and end its owner's pause.",
		lines: [
			"sharing, admin: sees 5 live : true → false",
			'sharing, admin: PATCH /api/sensors/*/rooms/* : "200 ok" → "403 forbidden"',
		],
	},
	{
		kind: "closed hole",
		reason: "In 1.2, a paired phone's key outlived its person's membership.",
		lines: ['sharing, phone, after the removal: * : "403 not_room_member" → "410 invalid_phone_code"'],
	},
	{
		kind: "closed hole",
		reason: "In 1.2, every visitor of a TCP tunnel was the admin.",
		lines: ['monitoring, through a TCP tunnel: * : "200 ok" → "401 unauthorized"'],
	},
];

const ROUTES: readonly AcceptedDifference[] = [
	{
		kind: "new route",
		reason: "These paths were no routes in 1.2. They now respond as InfluxDB does.",
		lines: ['monitoring: GET /ping : * → "204 ok"', 'monitoring: GET /health : * → "200 ok"'],
	},
	{
		kind: "corrected result",
		reason: "1.2 described line protocol as JSON, and uploads without their body. The routes are unchanged.",
		lines: [
			"OpenAPI: routes .POST */write.body.content.application/json: * → nothing",
			"OpenAPI: routes .POST /api/imports.body: nothing → *",
			"OpenAPI: routes .POST /api/rooms/{id}/files.body: nothing → *",
		],
	},
];

/** Every way in which this version responds differently to the script, other than with a new field. */
export const ACCEPTED_DIFFERENCES: readonly AcceptedDifference[] = [
	...SAMPLE_TIMES,
	...READING,
	...EXPORTS,
	...REPAIRS,
	...ALARMS,
	...ACCESS,
	...ROUTES,
];
