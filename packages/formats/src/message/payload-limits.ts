import { LIMITS, SensoctoError } from "@sensocto/protocol";

/** Limits on one HTTP body or MQTT message. */
export const PAYLOAD_LIMITS = {
	/** Size after decompression, in bytes. */
	unpackedBytes: LIMITS.bodyBytes,
	/** Nesting depth: that of the deepest valid value, plus room for an envelope. */
	depth: LIMITS.payloadDepth + 8,
	/** Number of distinct fields. A field that repeats in the records of a list counts once. */
	fields: 20_000,
	/** Number of table rows, or of JSON objects and arrays. */
	records: 250_000,
	/** Number of JSON values. */
	values: 1_000_000,
	sensors: 1_000,
	/** Number of fields that a response or an unrecognised message lists. */
	listedFields: 50,
} as const;

/** Returns the error for a payload that cannot be read. `received` completes the sentence "It was …". */
export function unreadable(received: string): SensoctoError {
	return new SensoctoError("unreadable_data", { received });
}

/** Like {@link unreadable}, for a payload that must be split. Telegraf does so after status 413, and drops it after 422. */
export function tooLarge(received: string): SensoctoError {
	return new SensoctoError("data_too_large", { received });
}

/** Rejects text with too many lines. @throws SensoctoError `data_too_large` */
export function checkLines(content: string): void {
	if (content.length <= PAYLOAD_LIMITS.records) return;
	let lines = 0;
	for (const _ of content.matchAll(/\r\n?|\n/g))
		if (++lines > PAYLOAD_LIMITS.records)
			throw tooLarge(`text with more than ${PAYLOAD_LIMITS.records} lines`);
}

/** Rejects a message with too many rows. @throws SensoctoError `data_too_large` */
export function checkRows(count: number): void {
	if (count > PAYLOAD_LIMITS.records)
		throw tooLarge(`a message with more than ${PAYLOAD_LIMITS.records} rows`);
}
