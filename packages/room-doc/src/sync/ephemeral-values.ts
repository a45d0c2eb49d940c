import { BoundedMap } from "@sensocto/protocol";
import { isMap, type Json, type JsonMap } from "../values/json.ts";

/** Maximum lifetime of a value. A peer must republish it in time to keep it. */
const MAX_LIFETIME_MS = 60_000;

/** Maximum number of values per document. Beyond that, the least recently published one is evicted. */
const MAX_VALUES = 4_096;

/** Maximum number of tracked sequence numbers, one per sender and value. Beyond that, the oldest is evicted. */
const MAX_TRACKED = 16_384;

/** Maximum length of a value, in characters of JSON. */
const MAX_VALUE_LENGTH = 4_096;

const MAX_KEY_LENGTH = 255;

/** A value that a peer publishes temporarily. A null value withdraws it. */
export interface EphemeralMessage {
	/** The value's category. `id` is its key within that category. */
	readonly kind: string;
	readonly id: string;
	readonly value: Json;
	/** Remaining lifetime, in ms. */
	readonly lifetimeMs: number;
	/** The session of the originating document. */
	readonly session: string;
	/** Increases with every message of a session. */
	readonly seq: number;
}

interface Entry {
	readonly message: EphemeralMessage;
	readonly expiresAt: number;
}

/**
 * Values that expire, such as presence, cursors and moving positions.
 *
 * Invariants:
 *
 * - They are never stored in the document, and expire automatically.
 * - They reach peers that connect later.
 * - Each message is applied and relayed once.
 * - Their size, number and lifetime are bounded.
 * - A link accepts only the values that its peer may publish.
 */
export class EphemeralValues {
	readonly #session: string;
	readonly #now: () => number;
	/** By kind and id, with the most recently published one last. */
	readonly #entries = new BoundedMap<string, Entry>(MAX_VALUES);
	/** Last sequence number, by session, kind and id. */
	readonly #lastSeq = new BoundedMap<string, number>(MAX_TRACKED);
	#seq = 0;

	constructor(session: string, now: () => number) {
		this.#session = session;
		this.#now = now;
	}

	/** All values by kind and id. */
	get state(): JsonMap {
		const state: Record<string, Record<string, Json>> = {};
		for (const { message } of this.#entries.values()) {
			state[message.kind] ??= {};
			state[message.kind]![message.id] = message.value;
		}
		return state;
	}

	/** The unexpired messages, for a new peer. */
	get messages(): EphemeralMessage[] {
		const now = this.#now();
		return Array.from(this.#entries.values(), ({ expiresAt, message }) => ({
			...message,
			lifetimeMs: expiresAt - now,
		})).filter(({ lifetimeMs }) => lifetimeMs > 0);
	}

	/** Publishes or withdraws a value. @throws RangeError for a value that peers would reject */
	show(kind: string, id: string, value: Json, lifetimeMs: number): EphemeralMessage {
		this.#seq += 1;
		const message = { kind, id, value, lifetimeMs, session: this.#session, seq: this.#seq };
		if (!isEphemeralMessage(message))
			throw new RangeError(
				`expected at most ${MAX_VALUE_LENGTH} characters of JSON for at most ${MAX_LIFETIME_MS} ms`,
			);
		this.take(message);
		return message;
	}

	/** Applies a message. Returns false if it is a duplicate or outdated. */
	take(message: EphemeralMessage): boolean {
		const { id, kind, lifetimeMs, seq, session, value } = message;
		const key = JSON.stringify([kind, id]);
		const senderKey = `${session}${key}`;
		if (seq <= (this.#lastSeq.get(senderKey) ?? 0)) return false;
		this.#lastSeq.set(senderKey, seq);
		if (value === null) this.#entries.delete(key);
		else this.#entries.set(key, { message, expiresAt: this.#now() + lifetimeMs });
		return true;
	}

	/** Removes expired values. */
	expire(): void {
		const now = this.#now();
		for (const [key, { expiresAt }] of this.#entries) if (expiresAt <= now) this.#entries.delete(key);
	}
}

const isKey = (value: unknown): boolean =>
	typeof value === "string" && value.length > 0 && value.length <= MAX_KEY_LENGTH && value !== "__proto__";

/** Whether a value from a peer is a valid ephemeral message. */
export function isEphemeralMessage(value: unknown): value is EphemeralMessage {
	return (
		isMap(value) &&
		isKey(value.kind) &&
		isKey(value.id) &&
		isKey(value.session) &&
		Number.isSafeInteger(value.seq) &&
		typeof value.lifetimeMs === "number" &&
		value.lifetimeMs >= 0 &&
		value.lifetimeMs <= MAX_LIFETIME_MS &&
		value.value !== undefined &&
		JSON.stringify(value.value).length <= MAX_VALUE_LENGTH
	);
}
