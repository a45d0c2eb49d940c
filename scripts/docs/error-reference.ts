import { ACCOUNT_ERRORS } from "../../packages/protocol/src/errors/account-errors.ts";
import { CALL_ERRORS } from "../../packages/protocol/src/errors/call-errors.ts";
import { CHANNEL_ERRORS } from "../../packages/protocol/src/errors/channel-errors.ts";
import { CLIENT_ERRORS } from "../../packages/protocol/src/errors/client-errors.ts";
import { CONNECTION_ERRORS } from "../../packages/protocol/src/errors/connection-errors.ts";
import type { ErrorEntry } from "../../packages/protocol/src/errors/error-entry.ts";
import { REQUEST_ERRORS } from "../../packages/protocol/src/errors/request-errors.ts";
import { ROOM_ERRORS } from "../../packages/protocol/src/errors/room-errors.ts";
import { SENSOR_ERRORS } from "../../packages/protocol/src/errors/sensor-errors.ts";
import { VIEWER_ERRORS } from "../../packages/protocol/src/errors/viewer-errors.ts";

const SECTIONS: Readonly<Record<string, Readonly<Record<string, ErrorEntry>>>> = {
	Connections: CONNECTION_ERRORS,
	Channels: CHANNEL_ERRORS,
	Devices: SENSOR_ERRORS,
	Viewers: VIEWER_ERRORS,
	"REST requests": REQUEST_ERRORS,
	Accounts: ACCOUNT_ERRORS,
	Rooms: ROOM_ERRORS,
	Calls: CALL_ERRORS,
	"Client library": CLIENT_ERRORS,
};

const INTRODUCTION = `# Errors

<!-- Generated from packages/protocol/src/errors by \`npm run docs\`. Do not edit. -->

Programs should compare an error's code, because its message can change. A REST response has the listed status (the InfluxDB routes use 400 for 422), and the code as \`error\` in the body
\`{"error", "message", "details"}\`. A [channel reply](protocol.md#errors) has it as \`reason\` or \`code\`, and the client library as the \`code\` of a \`SensoctoError\`.
An error with a [close code](protocol.md#close-codes) can close the WebSocket.

An error's message starts like its row below, and ends with advice. The names in parentheses are the error's details. If a row gives no advice, try again
later after a 429 or 503, look up the ID after a 404, delete something after reaching a limit, and otherwise correct the request.`;

/** Advice that the introduction gives once for all errors. */
const ROUTINE_ADVICE = [
	/^Try again (later|in a few seconds|when one has finished)\.$/,
	/^See the (protocol reference|API description) /,
	/^GET \S+ lists /,
	/^(Correct the (fields|values|errors) |Send (a )?(smaller|flatter) )/,
	/^Delete a \w+ that you no longer need, then try again\.$/,
];

/** Codes whose advice follows directly from their meaning, such as "Stop it first" for a running scenario. */
const SELF_EXPLANATORY = `
	account_needed batch_too_large call_full calls_disabled closed data_too_large edit_not_found forbidden
	guests_disabled header_too_long history_not_shared import_cancelled invalid_action invalid_attribute_id
	invalid_batch invalid_connector_name invalid_device_link invalid_invitation invalid_range
	invalid_session invalid_sign_in_code invalid_ticket invalid_timestamp invalid_token invalid_url
	invalid_zone led_elsewhere link_over lobby_is_open looking_only not_in_room not_joined not_room_member
	nothing_to_export nothing_to_replay participant_not_found phase_ended recording_running room_code_needed
	room_full room_not_found scenario_not_running scenario_running sensor_not_imported sensor_unavailable
	server_full session_not_found session_running signal_already_mapped signup_disabled ticket_over timeout
	too_many_attempts too_many_channels too_many_guesses too_many_replays too_many_uploads totp_code_used
	unknown_code unknown_topic unmatched_topic unsupported_version upload_stalled
`
	.trim()
	.split(/\s+/);

/** Codes that no release has raised. They stay in the catalogue, because it is exported. */
const UNUSED = ["method_not_allowed", "not_acceptable", "slow_consumer"];

/** Escapes a message for a table cell, and formats its placeholders as code. */
const cell = (text: string): string => text.replace(/[\\|<*]/g, "\\$&").replace(/\{\w+\}/g, "`$&`");

/** Returns the names of the details that an error's message quotes, formatted as code. */
function detailsOf({ also = "", received = "" }: ErrorEntry): string[] {
	const placeholders = `${received} ${also}`.matchAll(/\{(\w+)\}/g);
	return Array.from(placeholders, ([, name]) => `\`${name}\``);
}

function row([code, entry]: [string, ErrorEntry]): string {
	const { advice, closeCode, expected, status, wireReason } = entry;
	if (UNUSED.includes(code)) return `| \`${code}\` | | Never raised. |`;
	const name = wireReason === code ? `\`${code}\`` : `\`${code}\` (reason \`${wireReason}\`)`;
	const statuses = closeCode === undefined ? `${status}` : `${status}, close code ${closeCode}`;
	const sentences = [cell(expected)];
	const isRoutine = ROUTINE_ADVICE.some((pattern) => pattern.test(advice));
	if (!isRoutine && !SELF_EXPLANATORY.includes(code)) sentences.push(cell(advice));
	const details = detailsOf(entry);
	if (details.length > 0) sentences.push(`(${details.join(", ")})`);
	return `| ${name} | ${statuses} | ${sentences.join(" ")} |`;
}

/** Returns the content of docs/errors.md. */
export function errorReference(): string {
	const sections = Object.entries(SECTIONS).map(([title, errors]) =>
		[
			`## ${title}`,
			"",
			"| Code | Status | Meaning and remedy |",
			"|---|---|---|",
			...Object.entries(errors)
				.sort(([a], [b]) => (a < b ? -1 : 1))
				.map(row),
		].join("\n"),
	);
	return `${[INTRODUCTION, ...sections].join("\n\n")}\n`;
}
