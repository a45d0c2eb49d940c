import type { ErrorCode, SensoctoError } from "@sensocto/protocol";

/** The MQTT 5 reason codes (section 2.4) that this server uses. */
export const REASONS = {
	unspecified: 0x80,
	malformed: 0x81,
	protocolError: 0x82,
	badClientId: 0x85,
	badPassword: 0x86,
	notAuthorized: 0x87,
	busy: 0x89,
	shuttingDown: 0x8b,
	takenOver: 0x8e,
	badFilter: 0x8f,
	badTopic: 0x90,
	badAlias: 0x94,
	tooLarge: 0x95,
	tooMuch: 0x97,
	badPayload: 0x99,
	noSharing: 0x9e,
} as const;

const OTHER = 0x83;

const BY_ERROR: Readonly<Partial<Record<ErrorCode, number>>> = {
	unauthorized: REASONS.notAuthorized,
	forbidden: REASONS.notAuthorized,
	invalid_token: REASONS.notAuthorized,
	token_cannot_command: REASONS.notAuthorized,
	data_too_large: REASONS.badPayload,
	unread_topic: REASONS.badTopic,
	invalid_topic: REASONS.badTopic,
	command_rejected: REASONS.badTopic,
	join_crashed: REASONS.badTopic,
	too_many_channels: REASONS.tooMuch,
	too_many_attributes: REASONS.tooMuch,
};

/** Returns the most specific reason code for an error. */
export function reasonOf({ code, status }: SensoctoError): number {
	return BY_ERROR[code] ?? (status === 422 ? REASONS.badPayload : OTHER);
}
