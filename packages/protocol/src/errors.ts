import { ERRORS, type ErrorCode } from "./error-catalogue.ts";
import { Phrase, phraseText } from "./phrase.ts";

export { ERRORS, type ErrorCode } from "./error-catalogue.ts";

/** Details of an error: the values used in its message, and any data that helps a client handle it. */
export type ErrorDetails = Readonly<Record<string, unknown>>;

/** Body of a REST error response. */
export interface ErrorBody {
	error: string;
	message: string;
	details?: ErrorDetails;
}

/**
 * The platform's only error type: a code from the error catalogue plus details.
 *
 * `message` is human-readable and states what was expected, what was received and what to do. Programs should inspect
 * `code` and `details` rather than parse the message.
 */
export class SensoctoError extends Error {
	readonly code: ErrorCode;
	/** HTTP status of this error in a REST response. */
	readonly status: number;
	/** WebSocket close code, if this error closes a connection. */
	readonly closeCode: number | undefined;
	readonly details: ErrorDetails | undefined;

	/**
	 * @param given details; a {@link Phrase} is replaced by its English text and stored in `details.phrases` for
	 * translation
	 */
	constructor(code: ErrorCode, given?: ErrorDetails, options?: { cause?: unknown }) {
		const details = given && withPhraseTexts(given);
		const entry = ERRORS[code];
		super(entry.message(details), options);
		this.name = "SensoctoError";
		this.code = code;
		this.status = entry.status;
		this.closeCode = entry.closeCode;
		this.details = details;
	}

	/** The `reason` a channel reply carries for this error. */
	get reason(): string {
		return this.code === "rejected" && typeof this.details?.reason === "string"
			? this.details.reason
			: wireReason(this.code);
	}

	/** Serialises the error for a REST response. */
	toJSON(): ErrorBody {
		const body: ErrorBody = { error: this.code, message: this.message };
		if (this.details !== undefined) body.details = this.details;
		return body;
	}

	/**
	 * Reconstructs the error from the response of an `error` reply. An unknown reason becomes `rejected`.
	 *
	 * Released clients depend on the `reason` strings, so a reason can be less specific than the error code. In that case
	 * the response also contains `code`, which takes precedence.
	 */
	static fromResponse(response: unknown): SensoctoError {
		const details: Record<string, unknown> =
			typeof response === "object" && response !== null ? { ...response } : {};
		const reason = typeof details.reason === "string" ? details.reason : "unknown";
		const { code } = details;
		const known = typeof code === "string" && Object.hasOwn(ERRORS, code);
		return new SensoctoError(known ? (code as ErrorCode) : codeFromReason(reason), { ...details, reason });
	}
}

function withPhraseTexts(details: ErrorDetails): ErrorDetails {
	const phrases = Object.entries(details).filter(
		(entry): entry is [string, Phrase] => entry[1] instanceof Phrase,
	);
	if (phrases.length === 0) return details;
	const texts = Object.fromEntries(phrases.map(([name, each]) => [name, phraseText(each)]));
	return { ...details, ...texts, phrases: Object.fromEntries(phrases) };
}

/** Returns the `reason` that channel replies use for a code. */
export function wireReason(code: ErrorCode): string {
	return ERRORS[code].wireReason;
}

const BY_REASON = new Map<string, ErrorCode>(
	(Object.keys(ERRORS) as ErrorCode[]).map((code) => [ERRORS[code].wireReason, code]),
);

/** Returns the code for a channel reply's `reason`, or `rejected` if the reason is unknown. */
export function codeFromReason(reason: string): ErrorCode {
	return BY_REASON.get(reason) ?? "rejected";
}
