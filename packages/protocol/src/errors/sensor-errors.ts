import { LIMITS } from "../limits.ts";
import { defineErrors } from "./error-entry.ts";

/** Errors in messages that devices send on sensor and connector channels. */
export const SENSOR_ERRORS = defineErrors({
	invalid_attribute_id: {
		status: 422,
		expected: "An attribute id must be 1 to 64 letters, digits, _ or -, and begin with a letter or digit.",
		received: "It was {received}.",
		also: "{problems}",
		advice: "Rename the attribute.",
	},
	recording_not_found: {
		status: 404,
		expected: "You have no recording with this id.",
		received: "The id was {id}.",
		advice: "GET /api/recordings lists them.",
	},
	too_many_recordings: {
		status: 409,
		expected: "You have too many recordings.",
		received: "The limit is {limit}.",
		advice: "Delete a recording that you no longer need, then try again.",
	},
	too_many_corrections: {
		status: 409,
		expected: "This sensor has too many beat corrections.",
		received: "The limit is {limit}.",
		advice: "Exclude a time range instead of its single beats.",
	},
	replay_not_found: {
		status: 404,
		expected: "There is no replay with this id, or you cannot access it.",
		received: "The id was {id}.",
		advice: "GET /api/replays lists the replays.",
	},
	nothing_to_replay: {
		status: 422,
		expected: "There are no stored samples to replay.",
		advice: "Choose other sensors or another time range.",
	},
	too_many_replays: {
		status: 429,
		expected: "Too many sensors are being replayed.",
		received: "The limit is {limit} {of}.",
		advice: "Stop a replay first, or replay fewer sensors.",
	},
	threshold_not_found: {
		status: 404,
		expected: "You have no threshold with this id.",
		received: "The id was {id}.",
		advice: "GET /api/me/thresholds lists them.",
	},
	too_many_thresholds: {
		status: 409,
		expected: "You have too many thresholds.",
		received: "The limit is {limit}.",
		advice: "Delete a threshold that you no longer need, then try again.",
	},
	formula_not_found: {
		status: 404,
		expected: "You have no formula with this id.",
		received: "The id was {id}.",
		advice: "GET /api/formulas lists them.",
	},
	too_many_formulas: {
		status: 409,
		expected: "You have too many formulas, or they need too many samples.",
		received: "The limit is {limit} {of}.",
		advice: "Delete a formula that you no longer need, then try again.",
	},
	view_not_found: {
		status: 404,
		expected: "You have no saved view with this id.",
		received: "The id was {id}.",
		advice: "GET /api/views lists them.",
	},
	too_many_views: {
		status: 409,
		expected: "You have too many saved views.",
		received: "The limit is {limit}.",
		advice: "Delete a view that you no longer need, then try again.",
	},
	link_not_found: {
		status: 404,
		expected: "The view has no live link with this id.",
		received: "The id was {id}.",
		advice: "GET /api/live-links lists them.",
	},
	too_many_links: {
		status: 409,
		expected: "You have too many live links.",
		received: "The limit is {limit}.",
		advice: "Revoke a link that you no longer need, then try again.",
	},
	link_shows_more: {
		status: 409,
		expected: "The view has a live link, which would show more after this change.",
		advice: "Revoke the link, or confirm with `show_more=true`.",
	},
	invalid_live_link: {
		status: 410,
		expected: "This live link has expired, was revoked or is incomplete.",
		advice: "Ask its sender for a new link.",
	},
	mapping_not_found: {
		status: 404,
		expected: "You have no mapping with this id.",
		received: "The id was {id}.",
		advice: "GET /api/message-mappings lists them.",
	},
	too_many_mappings: {
		status: 409,
		expected: "You have too many mappings.",
		received: "The limit is {limit}.",
		advice: "Delete a mapping that you no longer need, then try again.",
	},
	signal_already_mapped: {
		status: 409,
		expected: "A signal can have only one mapping.",
		received: "This one already has a mapping from {topic}.",
		advice: "Choose another sensor or signal, or delete the other mapping.",
	},
	not_a_control: {
		status: 422,
		expected: "This signal cannot receive commands.",
		received: "Reason: {received}.",
		advice: "See /help/controls for the ways to declare a control.",
	},
	token_cannot_command: {
		status: 403,
		expected: "This access token cannot send commands or set controls.",
		advice: "Create one with “Can send commands”.",
	},
	invalid_command: {
		status: 422,
		expected: "A command's value must be one that the control accepts.",
		received: "It accepts {accepted}.",
		advice: "Send such a value.",
	},
	command_rejected: {
		status: 422,
		expected:
			"An MQTT client must publish a command once to sensocto/<sensor>/<attribute>/set, without the retain flag.",
		received: "The topic was {topic}.",
		advice: "Publish it in this way, and not through a bridge.",
	},
	command_not_found: {
		status: 404,
		expected: "This signal has no command with this id.",
		received: "The id was {id}.",
		advice: "Read a command within an hour after its end.",
	},
	edit_not_found: {
		status: 404,
		expected: "The edit must be in the sensor's list of edits.",
		received: "There is no such edit with the ID {id}.",
		advice: "List the sensor's edits to find its ID.",
	},
	removal_over: {
		status: 410,
		expected: "Deleted samples can be restored only once, within ten minutes.",
		advice: "A database backup may still contain them.",
	},
	unreadable_data: {
		status: 422,
		expected:
			'Data must be JSON such as {"temp": 23.5}, form fields, InfluxDB line protocol, or a table whose first line names its columns.',
		received: "It was {received}.",
		advice: "Send one of these formats, or map the value under Unrecognised messages.",
	},
	data_too_large: {
		status: 413,
		expected: "The message is too large. None of its values were stored.",
		received: "It was {received}.",
		advice: "Split it into several messages.",
	},
	unread_topic: {
		status: 404,
		expected:
			"An MQTT topic must be sensocto/<sensor>/<attribute>, a topic of a supported device, or a mapped topic.",
		received: "It was {topic}.",
		advice: "Map the topic under Unrecognised messages.",
	},
	missing_fields: {
		status: 422,
		expected: "A measurement must have attribute_id, payload and timestamp.",
		received: "Missing: {missing}.",
		also: "{problems}",
		advice: "Add the missing fields. The payload may be null, but must be present.",
	},
	invalid_timestamp: {
		status: 422,
		expected: "A timestamp must be milliseconds since 1970 as a number, from 0 to the year 9999.",
		received: "It was {received}.",
		also: "{problems}",
		advice: "Send the device's time in milliseconds.",
	},
	invalid_value: {
		status: 422,
		expected: "A value must match the type of its attribute.",
		also: "{problems}",
		advice: "Correct it. The other values in the message were stored.",
	},
	invalid_batch: {
		status: 422,
		expected: "A batch must be an array of measurements, or columns of numbers, all of them valid.",
		received: "{failed_count} of them were not valid.",
		also: "{problems}",
		advice: "Correct these and send them again.",
	},
	batch_too_large: {
		status: 413,
		expected: `A batch must not exceed ${LIMITS.batchMeasurements} measurements. None of them were stored.`,
		received: "This one had {count}.",
		advice: "Split it.",
	},
	payload_too_large: {
		status: 413,
		expected: `A payload must not exceed ${LIMITS.payloadBytes} bytes of JSON.`,
		advice: "Send a smaller payload.",
	},
	payload_too_deep: {
		status: 413,
		expected: `A payload may be nested at most ${LIMITS.payloadDepth} levels deep.`,
		advice: "Send a flatter payload.",
	},
	too_many_attributes: {
		status: 422,
		expected: `A sensor may have at most ${LIMITS.attributesPerSensor} attributes.`,
		received: "It would have {count}.",
		advice: "Unregister attributes that are not needed, or use a second sensor.",
	},
	invalid_action: {
		status: 422,
		expected: "An attribute update's action must be register or unregister.",
		received: "It was {received}.",
		advice: "Send one of these.",
	},
	invalid_metadata: {
		status: 422,
		expected: "An attribute's metadata must be an object.",
		advice: "Send attribute_type and sampling_rate in an object.",
	},
	invalid_connector_name: {
		status: 422,
		expected: `A connector's name must be a string of 1 to ${LIMITS.connectorNameBytes} bytes.`,
		advice: "Choose a shorter name that is not empty.",
	},
	batch_out_of_order: {
		status: 409,
		expected: "The batches of a session must have consecutive sequence numbers. This batch was not stored.",
		received: "Received {received}, expected {expected_seq}.",
		advice: "Resend the batches in order, starting at the expected number.",
	},
	session_replaced: {
		status: 409,
		expected: "A newer channel has taken over this device session.",
		advice: "Close the older connection. If two devices are running, give each a different session value.",
	},
	sensor_unavailable: {
		status: 503,
		expected: "The sensor's process is restarting.",
		advice: "Send again in a moment.",
	},
	threshold_never_fires: {
		status: 422,
		expected: "This threshold could never raise an alarm.",
		received: "Reason: {received}.",
		advice: "Change its limits, or use a no-data alarm instead.",
	},
	sensor_id_in_use: {
		status: 409,
		expected: "Another device with the same sensor id is connected to another node of the cluster.",
		advice: "Give each device its own sensor id, or try again in 10 seconds.",
	},
});
