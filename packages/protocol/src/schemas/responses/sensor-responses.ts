import { z } from "zod";
import { CLOCK_SOURCES } from "../../clock-periods.ts";
import { HISTORY_GAP_REASONS } from "../../history-gap.ts";
import type { JsonValue } from "../../json.ts";
import { backpressureConfigSchema } from "../backpressure-schema.ts";
import { controlSchema } from "../control-schema.ts";
import { appliedFilter } from "./applied-filter.ts";
import { deviceCommandSchema } from "./control-responses.ts";
import { timeSchema } from "./response.ts";

const instant = z.int().describe("Milliseconds since 1970.");
const provenance = z.enum(["real", "simulated", "replayed"]);
const color = z.string().nullable().optional().describe("User-defined colour, `#rrggbb`.");
const bound = z.number().nullable().optional();

/** A time in which a device's clock had one offset. */
export const clockPeriodSchema = z.object({
	from: instant.describe(
		"Server time. The period ends where the next starts, and the first also covers earlier times.",
	),
	offset_ms: z.number().describe("Server clock minus device clock."),
	source: z.enum(CLOCK_SOURCES).describe("An `inferred` offset moves no samples on the server's clock."),
	drifts: z.literal(true).optional().describe("Set if the offset changes evenly to that of the next period."),
});

/** Summary of an attribute for lists and tiles. */
export const attributeSummarySchema = z.object({
	attribute_id: z.string(),
	attribute_type: z.string(),
	display_name: z.string().nullable().describe("Name set by a user or the device; null if there is none."),
	unit: z.string().nullable(),
	fixed_unit: z
		.literal(true)
		.optional()
		.describe("Set if the values must not be converted for display. A formula's result may be a difference."),
	min: bound.describe("Lower end of the user-defined display range, if set."),
	max: bound.describe("Upper end of the user-defined display range, if set."),
	color,
	control: controlSchema.optional().describe("Set if the signal accepts commands."),
	sampling_rate: z.number().describe("Hz, as declared."),
	interval_ms: z.number().describe("Expected time between samples."),
	provenance: z
		.enum([...provenance.options, "derived"])
		.describe("Same as the sensor's, or `derived` if the server computes the attribute."),
	derived_from: z.string().nullable().describe("Attribute id it is computed from, null when it is measured."),
	last_value: z
		.object({ payload: z.custom<JsonValue>(), timestamp: z.number() })
		.nullable()
		.describe("Newest sample, its timestamp in device time."),
	rate_hz: z.number().describe("Measured samples per second."),
});

/** A difference between the timestamps that a device sends and the times of its stored samples. */
export const timeCorrectionSchema = z.object({
	reason: z
		.enum(["no_date", "same_timestamp", "late"])
		.describe(
			"The device sends an uptime or a date before 2010, several samples had one timestamp, or samples without a date may have waited at an MQTT broker.",
		),
	by_ms: z
		.number()
		.nullable()
		.describe(
			"The amount that is added. For `same_timestamp`, the largest so far, or null for heartbeats, which are spaced by their own intervals. For `late`, null.",
		),
	from: z
		.number()
		.optional()
		.describe("For `late`, the time of the first sample of the latest backlog, in ms."),
	to: z.number().optional().describe("For `late`, the time of its last sample, in ms."),
});

/** Whether a formula has values, or else the reason. */
export const formulaStatusSchema = z
	.enum(["ok", "input_deleted", "input_not_readable", "unit_changed", "rate_changed"])
	.describe("`ok`, or the reason why the formula has no values.");

/** Summary of a sensor for lists and tiles. */
export const sensorSummarySchema = z.object({
	sensor_id: z.string().describe("Id used on the wire."),
	sensor_name: z.string(),
	sensor_type: z.string(),
	connector_id: z.string(),
	connector_name: z.string(),
	owner_id: z
		.string()
		.nullable()
		.optional()
		.describe("The user or guest who owns the sensor; null or absent if the platform owns it."),
	provenance,
	source: z.string().nullable().describe("Attribution of a recording, null when there is none."),
	status: z
		.enum(["online", "disconnected", "offline"])
		.describe("`disconnected` during the grace period after the last connection closed."),
	only_past: z
		.literal(true)
		.optional()
		.describe("Set by `GET /api/sensors/:id/past`, whose response has no live state."),
	put_away: z
		.boolean()
		.optional()
		.describe("Whether the last device disconnected cleanly. Absent means false."),
	online_since: instant.nullable(),
	last_seen_at: instant.nullable(),
	attention_level: z.enum(["none", "low", "medium", "high"]),
	window_ms: z.number().describe("The device's current batch window."),
	paused: z
		.boolean()
		.optional()
		.describe("Whether the device has been asked to pause sending. Absent means false."),
	clock_offset_ms: z.number().nullable().describe("Server clock minus device clock; null while unknown."),
	clock_periods: z
		.array(clockPeriodSchema)
		.readonly()
		.optional()
		.describe(
			"The latest periods of the device's clock, oldest first, since the sensor has been shared with the caller. Absent if it was correct all that time.",
		),
	dropped: z
		.object({ at: instant, samples: z.number() })
		.optional()
		.describe(
			"Total number of samples that its devices dropped before sending them, and the time of the last loss.",
		),
	refusal: z
		.object({
			at: instant,
			message: z.string().describe("Describes the expected value, the received value and the fix."),
		})
		.optional()
		.describe("The most recent data that was rejected; absent if all data was accepted."),
	connections: z
		.int()
		.optional()
		.describe("Number of connections that send to this sensor, if more than one."),
	clock_set_ms: z
		.number()
		.nullable()
		.optional()
		.describe(
			"Correction that the server adds to device timestamps because the device clock has no date or is off by days; null or absent if timestamps are used unchanged.",
		),
	time_corrections: z
		.array(timeCorrectionSchema)
		.optional()
		.describe(
			"How the server currently changes the timestamps that the device sends. Absent means not at all.",
		),
	color,
	hidden: z.boolean().optional().describe("Whether the sensor is hidden from lists. Absent means false."),
	formula_id: z.string().optional().describe("Present if the sensor is one of the caller's formulas."),
	formula_status: formulaStatusSchema.optional(),
	attributes: z.array(attributeSummarySchema),
});

/** Response that contains one sensor. */
export const sensorResponseSchema = z.object({ sensor: sensorSummarySchema });

/** Samples of one attribute over a range. */
export const historySchema = z.object({
	sensor_id: z.string(),
	attribute_id: z.string(),
	attribute_type: z.string(),
	unit: z.string().nullable(),
	fields: z
		.array(z.string())
		.describe("Names of the numeric fields of each sample; empty for structured samples."),
	from: z.number(),
	to: z.number(),
	samples: z.int().describe("Samples in the range, before decimation."),
	decimated: z.boolean(),
	t0: z.number().describe("Time of the first point in ms since 1970; 0 when there is none."),
	dt: z.array(z.number()).describe("ms since `t0`, one per point."),
	v: z.array(z.custom<JsonValue>()).describe("Flattened by `fields`; null where a number is missing."),
	gaps: z
		.array(
			z
				.object({ from: z.number(), to: z.number(), reason: z.enum(HISTORY_GAP_REASONS).optional() })
				.readonly(),
		)
		.describe("Time ranges without samples, each with its reason if known."),
	clock_offset_ms: z
		.number()
		.nullable()
		.describe(
			"Server time minus device time when the newest of the samples were stored, or null without samples. 0 on the server's clock.",
		),
	outages: z
		.array(
			z.object({
				from: z.number(),
				to: z.number(),
				reason: z.enum(["server not running", "sensor offline", "not shared"]),
			}),
		)
		.optional()
		.describe("On request: the times in which a change of the value may have been missed."),
	shared_from: z
		.number()
		.nullable()
		.optional()
		.describe(
			"Set if earlier samples are not shared with the caller: the first readable time, or null if no history is shared.",
		),
	from_memory: z
		.literal(true)
		.optional()
		.describe(
			"Set if the samples come from memory, because the database is unavailable or has no samples of the attribute yet.",
		),
	partial: z
		.literal(true)
		.optional()
		.describe("Set if the range has more samples than one request can read, so the result is partial."),
	changes: z
		.literal(true)
		.optional()
		.describe("Set if the points are the first sample, every change of the value, and the last sample."),
	since: z
		.object({
			at: z.number(),
			exact: z.boolean().describe("False if the value may have started earlier."),
		})
		.optional()
		.describe("On request: the time since which the signal has had the value of the first point."),
	filter: appliedFilter,
	missing_inputs: z
		.array(z.object({ input: z.string(), from: z.number(), to: z.number() }))
		.optional()
		.describe("For a formula: the time ranges in which an input has no value."),
});

/** The time range of a sensor's stored samples. */
export const extentSchema = z.object({
	extent: z
		.object({ from: instant, to: instant })
		.nullable()
		.describe("Null if there is no readable sample."),
	clock_offset_ms: sensorSummarySchema.shape.clock_offset_ms,
});

/** Response to a device that sends data over HTTP. */
export const dataReceiptSchema = z
	.object({
		accepted: z.int().describe("Number of values accepted."),
		duplicates: z
			.int()
			.optional()
			.describe(
				"Number of accepted samples that repeat a recent one, and were not stored again. Absent means 0.",
			),
		attributes: z
			.record(z.string(), z.string())
			.optional()
			.describe("Ids generated for names that are not valid ids, keyed by name. Reported once."),
		message: z.string().optional().describe("Generated ids, and what the server had to guess."),
		skipped: z.array(z.string()).optional().describe("JSON paths of the fields that were not stored."),
		sensors: z
			.array(z.string())
			.optional()
			.describe("The sensors that received the values, if the body names devices of its own."),
		connector_name: z.string().optional(),
		backpressure_config: backpressureConfigSchema.optional().describe("Currently requested send interval."),
		commands: z
			.array(
				deviceCommandSchema.extend({
					sensor_id: z.string().optional().describe("Set for another sensor of the body."),
				}),
			)
			.optional()
			.describe("The commands that wait for the device. Absent if there are none."),
	})
	.meta({ examples: [{ accepted: 2 }] });

/** Numeric details of an alert, for clients that format it in their own language and units. */
const alertFiguresSchema = z.object({
	label: z.string().describe("The measured quantity, such as `heart rate`."),
	unit: z.string().nullable(),
	digits: z.int().describe("Number of decimal places needed to distinguish the value from the baseline."),
	value: z.number().optional().describe("The received value or, for a shift, the new level."),
	usual: z
		.tuple([z.number(), z.number()])
		.optional()
		.describe("The typical range or, for an implausible value, the plausible range."),
	before: z.number().optional().describe("The previous value, if the baseline is derived from it."),
	lasted_ms: z.number().optional().describe("Duration of the flat line or gap."),
	usual_ms: z.number().optional().describe("Typical duration of such a period."),
	always: z.literal(true).optional().describe("Set if all values so far were like this one."),
});

/** An anomaly detected in a sensor's stream. */
export const alertSchema = z.object({
	id: z.int().describe("Sequence number. Later alerts have higher numbers, even across server restarts."),
	at: z.number().describe("Server time, milliseconds since 1970."),
	sensor_id: z.string(),
	sensor_name: z.string(),
	attribute_id: z.string(),
	kind: z.enum(["spike", "shift", "flat line", "gap", "implausible"]),
	score: z
		.number()
		.describe(
			"Deviation from the baseline in robust standard deviations; 0 for flat lines, gaps and implausible values.",
		),
	value: z.number().nullable().describe("The unusual value; null for gaps."),
	hold_ms: z.number().describe("How long the alert raises the sensor's attention level."),
	reason: z.string().describe("Human-readable description of the baseline and the received value."),
	figures: alertFiguresSchema,
});

/** Who may see a sensor besides its owner. */
export const visibilitySchema = z.enum(["private", "room", "public"]);

/** Ownership of a sensor, from the caller's point of view. */
export const sensorAccessSchema = z.object({
	shared_from: z
		.number()
		.nullable()
		.optional()
		.describe(
			"Set if not all history is shared with the caller: its start in ms since 1970, or null if none is shared.",
		),
	visibility: visibilitySchema,
	owner: z.enum(["you", "somebody", "platform"]),
	may_command: z.boolean().describe("Whether the caller may send commands to its controls."),
	may_change: z.boolean(),
	needs_admin_access: z
		.literal(true)
		.optional()
		.describe(
			"Set for an admin who needs `shared_only=false` to edit the sensor, or to read the times that its owner has not shared.",
		),
});

/** A sensor's MAC address, and the definition of its type. */
export const sensorHardwareSchema = z.object({
	mac_address: z.string().nullable(),
	type: z.object({
		name: z.string(),
		title: z.string().nullable(),
		allowed_attributes: z
			.array(z.string())
			.describe(
				"The attribute ids that an admin expects of this type; empty for any. Others are stored too.",
			),
	}),
});

/** Deleted samples that can still be restored. */
export const removalSchema = z.object({
	id: z.uuid(),
	attribute_id: z.string().nullable().describe("Null if the samples of all attributes were deleted."),
	from: z.iso.datetime(),
	to: z.iso.datetime(),
	undo_until: z.iso
		.datetime()
		.describe("The samples can be restored until this time. After that they are permanently deleted."),
});

/** The result of marking values as missing. */
export const markedMissingSchema = z.object({ samples: z.int(), removal: removalSchema });

/** An entry in a sensor's list of edits. */
export const sampleEditSchema = z.object({
	id: z.uuid().describe("For a deletion or a marking, also the id of its removal."),
	kind: z.enum(["delete", "mark", "shift", "rescale"]),
	attribute_id: z.string().nullable().describe("Null if the edit applies to all attributes."),
	from: z.iso.datetime().describe("With `to`, the times of the samples before the edit."),
	to: z.iso.datetime(),
	samples: z.int().nullable().describe("Null for a deletion."),
	by_ms: z.int().nullable(),
	factor: z.number().nullable(),
	offset: z.number().nullable(),
	created_at: z.iso.datetime(),
	undone_at: z.iso.datetime().nullable(),
	undo_until: z.iso.datetime().nullable().describe("Null if an undo has no time limit."),
	undo_problem: z
		.enum(["undone", "expired", "later_edit"])
		.nullable()
		.describe(
			"Why the edit cannot be undone. The undo of a shift is also refused if the old times are not free.",
		),
});

/** See {@link sampleEditSchema}. */
export type SampleEdit = z.infer<typeof sampleEditSchema>;

/** The result of shifting the times of samples. */
export const shiftedSamplesSchema = z.object({
	samples: z.int(),
	undo: z
		.object({ from: z.iso.datetime(), to: z.iso.datetime(), by_ms: z.int(), edit_id: z.uuid().optional() })
		.describe("The request that moves the samples back."),
	edit: sampleEditSchema,
});

/** An offer to transfer a sensor, as its sender sees it. */
export const sentOfferSchema = z.object({ email: z.string(), expires_at: timeSchema });

/** An offer to transfer a sensor, as its recipient sees it. */
export const receivedOfferSchema = z.object({
	sensor_id: z.string(),
	sensor_name: z.string(),
	from: z.string().nullable().describe("Name of the owner; null for the platform."),
	expires_at: timeSchema,
});

/** A device or API client that provides sensors, as its owner sees it. */
export const connectorSchema = z.object({
	id: z.uuid(),
	name: z.string().describe("Name set by the owner, or else the name reported by the device."),
	device_name: z.string().describe("Name reported by the device."),
	connector_id: z.string().describe("Id used on the wire."),
	connector_type: z.enum(["web", "native", "iot", "simulator"]),
	status: z
		.enum(["online", "offline", "idle"])
		.describe("`idle` if the device is connected but has sent nothing for two minutes."),
	configuration: z.object({}),
	last_seen_at: z.iso.datetime().nullable(),
	connected_at: z.iso.datetime().nullable(),
	inserted_at: z.iso.datetime(),
	updated_at: z.iso.datetime(),
	token: z
		.object({ id: z.uuid(), name: z.string() })
		.nullable()
		.describe("The owner's access token that the device last used, if it is still valid."),
	sensor_types: z
		.array(z.string())
		.describe("Types of all sensors that the device has registered, including former ones."),
	sensors: z.array(
		z.object({
			id: z.uuid(),
			sensor_id: z.string().describe("Id used on the wire."),
			sensor_name: z.string(),
			sensor_type: z.string(),
		}),
	),
});

/** A sensor that is linked to another one. */
export const linkedSensorSchema = z.object({
	relation: z
		.enum(["pair", "source", "result"])
		.describe(
			"`source`: this one is computed from the other one; `result`: the other one is computed from this one.",
		),
	sensor_id: z.string(),
	sensor_name: z.string(),
});
