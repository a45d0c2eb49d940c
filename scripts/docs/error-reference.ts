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

Every error has a code. Programs should compare the code, because the message can change. The code appears in these places:

| Interface | Field |
|---|---|
| REST | \`error\` in the body \`{"error", "message", "details"}\`. The response has the HTTP status listed below. |
| [Channel reply](protocol.md#errors) | \`reason\`, or \`code\` if present. The tables note where \`reason\` has another spelling. |
| Client library | \`code\` of the \`SensoctoError\` |

An error with a [close code](protocol.md#close-codes) can close the WebSocket. In the messages below, \`{name}\` stands for the detail of that name.
A sentence is omitted if its detail is missing.`;

/** Escapes a message for a table cell, and formats its placeholders as code. */
const cell = (text: string): string => text.replace(/[\\|<*]/g, "\\$&").replace(/\{\w+\}/g, "`$&`");

function row([code, entry]: [string, ErrorEntry]): string {
	const { advice, also, closeCode, expected, received, status, wireReason } = entry;
	const name = wireReason === code ? `\`${code}\`` : `\`${code}\` (reason \`${wireReason}\`)`;
	const statuses = closeCode === undefined ? `${status}` : `${status}, close code ${closeCode}`;
	const message = [expected, received, also].filter((sentence) => sentence !== undefined).join(" ");
	return `| ${name} | ${statuses} | ${cell(message)} | ${cell(advice)} |`;
}

/** Returns the content of docs/errors.md. */
export function errorReference(): string {
	const sections = Object.entries(SECTIONS).map(([title, errors]) =>
		[
			`## ${title}`,
			"",
			"| Code | Status | Message | What to do |",
			"|---|---|---|---|",
			...Object.entries(errors)
				.sort(([a], [b]) => (a < b ? -1 : 1))
				.map(row),
		].join("\n"),
	);
	return `${[INTRODUCTION, ...sections].join("\n\n")}\n`;
}
