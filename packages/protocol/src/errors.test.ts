import { describe, expect, it } from "vitest";
import { codeFromReason, ERRORS, type ErrorCode, SensoctoError, wireReason } from "./errors.ts";
import { HEARTBEAT_INTERVAL_MS, IDLE_TIMEOUT_MS, LIMITS } from "./limits.ts";

const CODES = Object.keys(ERRORS) as ErrorCode[];

/** Wire reasons that deployed clients compare. They must never change. */
const FIXED: Partial<Record<ErrorCode, string>> = {
	unmatched_topic: "unmatched topic",
	join_crashed: "join crashed",
	too_many_channels: "too many channels joined",
	unauthorized: "unauthorized",
	unknown_event: "unknown_event",
	invalid_topic: "invalid_topic",
	invalid_attribute_id: "invalid_attribute_id",
	invalid_batch: "invalid_batch",
	invalid_action: "invalid_action",
	invalid_connector_name: "invalid_connector_name",
	missing_fields: "missing_fields",
	batch_too_large: "batch_too_large",
	payload_too_large: "payload_too_large",
	too_many_attributes: "too_many_attributes",
	rate_limited: "rate_limited",
	invalid_room_id: "invalid room id",
};

/** Close codes of the connection. */
const CLOSES: Partial<Record<ErrorCode, number>> = {
	malformed_frame: 1007,
	frame_too_large: 1009,
	idle_timeout: 1002,
	slow_consumer: 1013,
	server_shutdown: 1012,
	connection_crashed: 1011,
	too_many_connections: 1013,
	connection_quota_exceeded: 1013,
};

/** HTTP status of each code. API clients use it to decide whether to retry. */
const STATUSES: Readonly<Record<ErrorCode, number>> = {
	calls_disabled: 403,
	not_room_member: 403,
	call_full: 409,
	not_in_call: 409,
	stale_generation: 409,
	signal_too_large: 413,
	too_many_signals: 429,
	malformed_frame: 400,
	sensor_id_in_use: 409,
	threshold_never_fires: 422,
	upload_stalled: 408,
	too_many_uploads: 429,
	connection_quota_exceeded: 429,
	server_full: 429,
	quota_exceeded: 403,
	history_not_shared: 403,
	totp_required: 403,
	provider_unavailable: 503,
	too_many_attempts: 429,
	too_many_guests_here: 429,
	room_code_needed: 403,
	guests_disabled: 403,
	header_too_long: 400,
	join_crashed: 400,
	unknown_event: 400,
	rejected: 400,
	invalid_url: 400,
	bad_request: 400,
	unauthorized: 401,
	invalid_session: 401,
	unsupported_version: 403,
	origin_not_allowed: 403,
	invalid_token: 403,
	forbidden: 403,
	read_only: 403,
	account_needed: 403,
	unmatched_topic: 404,
	unknown_topic: 404,
	invalid_topic: 404,
	not_found: 404,
	unread_topic: 404,
	sensor_not_found: 404,
	edit_not_found: 404,
	removal_over: 410,
	recording_not_found: 404,
	session_not_found: 404,
	participant_not_found: 404,
	session_running: 409,
	phase_ended: 409,
	invalid_practice: 422,
	threshold_not_found: 404,
	mapping_not_found: 404,
	not_a_control: 422,
	token_cannot_command: 403,
	invalid_command: 422,
	command_rejected: 422,
	command_not_found: 404,
	too_many_mappings: 409,
	signal_already_mapped: 409,
	too_many_recordings: 409,
	too_many_thresholds: 409,
	formula_not_found: 404,
	too_many_formulas: 409,
	view_not_found: 404,
	too_many_views: 409,
	link_not_found: 404,
	too_many_links: 409,
	link_shows_more: 409,
	invalid_live_link: 410,
	replay_not_found: 404,
	nothing_to_replay: 422,
	too_many_replays: 429,
	attribute_not_found: 404,
	scenario_not_found: 404,
	scenario_connector_not_found: 404,
	method_not_allowed: 405,
	not_acceptable: 406,
	idle_timeout: 408,
	batch_out_of_order: 409,
	session_replaced: 409,
	not_joined: 409,
	conflict: 409,
	scenario_read_only: 409,
	scenario_running: 409,
	scenario_not_running: 409,
	closed: 410,
	link_over: 410,
	invitation_over: 410,
	invalid_invitation: 410,
	invalid_device_link: 410,
	invalid_sign_in_code: 410,
	invalid_phone_code: 410,
	device_link_denied: 403,
	restricted_sign_in: 403,
	practice_not_shared: 403,
	totp_code_used: 401,
	already_signed_in: 409,
	too_many_remembered: 429,
	signup_disabled: 403,
	frame_too_large: 413,
	batch_too_large: 413,
	payload_too_large: 413,
	payload_too_deep: 413,
	body_too_large: 413,
	invalid_payload: 422,
	unreadable_data: 422,
	data_too_large: 413,
	invalid_attribute_id: 422,
	missing_fields: 422,
	invalid_timestamp: 422,
	invalid_batch: 422,
	invalid_value: 422,
	too_many_attributes: 422,
	invalid_action: 422,
	invalid_metadata: 422,
	invalid_connector_name: 422,
	invalid_subscription: 422,
	invalid_attention: 422,
	validation_failed: 422,
	invalid_request: 422,
	unsupported_media_type: 415,
	invalid_range: 422,
	invalid_scenario: 422,
	unreadable_file: 422,
	file_too_large: 413,
	invalid_zone: 422,
	import_not_found: 404,
	import_cancelled: 409,
	too_many_imports: 429,
	sensor_not_imported: 409,
	nothing_to_export: 422,
	cannot_analyse: 422,
	invalid_expression: 422,
	too_many_samples: 422,
	too_many_analyses: 429,
	too_many_channels: 429,
	rate_limited: 429,
	too_many_subscriptions: 429,
	too_many_leases: 429,
	too_many_groups: 429,
	connection_crashed: 500,
	internal: 500,
	slow_consumer: 503,
	server_shutdown: 503,
	too_many_connections: 503,
	sensor_unavailable: 503,
	disconnected: 503,
	simulator_disabled: 503,
	storage_unavailable: 503,
	storage_busy: 503,
	upgrade_pending: 409,
	history_file_missing: 503,
	file_storage_unavailable: 503,
	memory_short: 503,
	too_many_guests: 503,
	removed_from_room: 403,
	mail_unavailable: 409,
	room_not_found: 404,
	invalid_room_id: 404,
	unknown_code: 404,
	invalid_ticket: 400,
	ticket_over: 410,
	ticket_not_enough: 403,
	not_connected: 503,
	led_elsewhere: 409,
	no_document: 409,
	looking_only: 403,
	not_in_room: 404,
	room_full: 409,
	waiting_for_host: 403,
	admission_declined: 403,
	not_waiting: 404,
	has_waiting_room: 409,
	too_many_corrections: 409,
	owner_stays: 409,
	lobby_is_open: 409,
	not_in_control: 409,
	file_kind: 415,
	files_full: 413,
	nothing_to_attach: 409,
	history_for_hosts: 409,
	recording_not_attached: 404,
	recording_unreachable: 503,
	recording_running: 409,
	too_many_guesses: 429,
	unavailable: 503,
	timeout: 504,
	buffer_full: 507,
};

/** Limits that appear in the messages. */
const NAMED: Partial<Record<ErrorCode, readonly number[]>> = {
	frame_too_large: [LIMITS.frameBytes],
	header_too_long: [LIMITS.eventBytes],
	idle_timeout: [IDLE_TIMEOUT_MS / 1_000, HEARTBEAT_INTERVAL_MS / 1_000],
	invalid_topic: [LIMITS.topicBytes],
	too_many_channels: [LIMITS.channelsPerConnection],
	batch_too_large: [LIMITS.batchMeasurements],
	payload_too_large: [LIMITS.payloadBytes],
	payload_too_deep: [LIMITS.payloadDepth],
	too_many_attributes: [LIMITS.attributesPerSensor],
	invalid_connector_name: [1, LIMITS.connectorNameBytes],
	too_many_subscriptions: [LIMITS.subscriptionsPerViewer],
	too_many_leases: [LIMITS.leasesPerViewer],
	body_too_large: [LIMITS.bodyBytes],
};

function placeholders(code: ErrorCode): string[] {
	const { expected, received, advice } = ERRORS[code];
	return [...`${expected} ${received} ${advice}`.matchAll(/\{(\w+)\}/g)].map((match) => match[1]!);
}

describe.each(CODES)("%s", (code) => {
	it("states what was expected, what was received and what to do, including every detail", () => {
		const names = placeholders(code);
		const details = Object.fromEntries(names.map((name) => [name, `<${name}>`]));
		const { message } = new SensoctoError(code, details);
		for (const name of names) expect(message).toContain(`<${name}>`);
		expect(message.startsWith(ERRORS[code].expected)).toBe(true);
		expect(message.endsWith(ERRORS[code].advice)).toBe(true);
		expect(message).not.toMatch(/\{\w+\}|undefined/);
	});

	it("omits the received value from the message if it is unknown", () => {
		const { expected, advice, received } = ERRORS[code];
		const stated = received !== undefined && !received.includes("{") ? ` ${received}` : "";
		expect(new SensoctoError(code).message).toBe(`${expected}${stated} ${advice}`);
	});

	it("has the status, close code and wire reason of its catalogue entry, and can be looked up by the reason", () => {
		const error = new SensoctoError(code);
		expect(error.status).toBe(STATUSES[code]);
		expect(error.closeCode).toBe(CLOSES[code]);
		expect(error.reason).toBe(FIXED[code] ?? code);
		expect(wireReason(code)).toBe(FIXED[code] ?? code);
		expect(codeFromReason(error.reason)).toBe(code);
	});
});

it.each(Object.keys(NAMED) as ErrorCode[])("%s states the actual limit", (code) => {
	const limits = NAMED[code]!;
	const numbers = new SensoctoError(code).message.match(/\d+/g)?.map(Number) ?? [];
	expect(numbers.slice(0, limits.length)).toEqual(limits);
});

describe("SensoctoError", () => {
	it("keeps its cause and details", () => {
		const cause = new Error("disk");
		const error = new SensoctoError("storage_unavailable", { shard: 3 }, { cause });
		expect(error.cause).toBe(cause);
		expect(error.details).toEqual({ shard: 3 });
		expect(error.name).toBe("SensoctoError");
	});

	it("serialises to a REST response body without its stack or cause", () => {
		const error = new SensoctoError("sensor_not_found", { sensor_id: "a1" }, { cause: new Error("secret") });
		expect(JSON.parse(JSON.stringify(error))).toEqual({
			error: "sensor_not_found",
			message:
				"There is no sensor with this id. The id was a1. GET /api/sensors lists the sensors and their attributes.",
			details: { sensor_id: "a1" },
		});
		expect(new SensoctoError("internal").toJSON()).not.toHaveProperty("details");
	});

	it("writes numbers into messages", () => {
		expect(new SensoctoError("invalid_batch", { failed_count: 3 }).message).toContain(
			"3 of them were not valid.",
		);
	});

	it("is rebuilt from an error reply", () => {
		const error = SensoctoError.fromResponse({ reason: "invalid_batch", failed_count: 2 });
		expect(error.code).toBe("invalid_batch");
		expect(error.details).toEqual({ reason: "invalid_batch", failed_count: 2 });
	});

	it.each([
		[{ reason: "set_quality_failed" }, "set_quality_failed"],
		[{}, "unknown"],
		[null, "unknown"],
		["text", "unknown"],
	])("keeps the reason of the unknown reply %j", (response, reason) => {
		const error = SensoctoError.fromResponse(response);
		expect(error.code).toBe("rejected");
		expect(error.reason).toBe(reason);
		expect(error.message).toContain(reason);
	});
});
