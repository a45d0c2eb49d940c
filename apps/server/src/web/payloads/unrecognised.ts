import type { SkippedField } from "@sensocto/formats/messages";
import { isSecret, PAYLOAD_LIMITS } from "@sensocto/formats/messages";
import { BoundedMap, formatPath, type JsonPath } from "@sensocto/protocol";
import type { UnrecognisedMessage } from "@sensocto/protocol/schemas";

/** The last message on a topic that could not be read, or not completely. */
export interface Unrecognised extends Omit<UnrecognisedMessage, "last_at" | "scope"> {
	readonly owner: string | null;
	/** Server time in ms. */
	readonly at: number;
}

const MAX_PER_OWNER = 200;
const MAX_OWNERS = 200;
const KEEP_MS = 86_400_000;

/** Longest topic, path and sample text, in UTF-16 units. */
const MAX_TEXT = { topic: 500, path: 500, value: 100 };

/** Text that could not be parsed is hidden if it may contain a credential. */
const MAY_BE_SECRET = /pass|pwd|secret|token|key|auth/i;

/**
 * The topics with unrecognised messages, each with a sample. They are only held in memory, because they are unreviewed
 * input.
 *
 * Invariant: both maps are ordered from the least to the most recently active entry, which is evicted last.
 */
export class UnrecognisedMessages {
	readonly #byOwner = new BoundedMap<string | null, Map<string, Unrecognised>>(MAX_OWNERS);

	/** Records the unread fields of a message. */
	add(message: Omit<Unrecognised, "count" | "fields">, unread: readonly SkippedField[]): void {
		const topic = clip(message.topic, MAX_TEXT.topic);
		const fields: Unrecognised["fields"] = [];
		for (const { path, value } of unread)
			if (!isSecret(String(path?.key ?? topic.split("/").at(-1)), value)) addLeaves(fields, path, value);
		this.put({ ...message, topic, fields });
	}

	/** Records a message whose sample has already been taken. */
	put(message: Omit<Unrecognised, "count">): void {
		const topics = this.#byOwner.get(message.owner) ?? new BoundedMap<string, Unrecognised>(MAX_PER_OWNER);
		const count = (topics.get(message.topic)?.count ?? 0) + 1;
		topics.set(message.topic, { ...message, count });
		this.#byOwner.set(message.owner, topics);
	}

	/** Returns an owner's topics of the last day, newest first. */
	of(owner: string | null, now: number): Unrecognised[] {
		return [...(this.#byOwner.get(owner)?.values() ?? [])].filter(({ at }) => now - at < KEEP_MS).reverse();
	}

	/** Deletes one topic of an owner, or all. */
	remove(owner: string | null, topic?: string): void {
		if (topic === undefined) this.#byOwner.delete(owner);
		else this.#byOwner.get(owner)?.delete(topic);
	}

	/** Deletes the samples that are older than a day. */
	expire(now: number): void {
		for (const topics of this.#byOwner.values())
			for (const [topic, { at }] of topics) if (now - at >= KEEP_MS) topics.delete(topic);
	}
}

function addLeaves(fields: Unrecognised["fields"], path: JsonPath, value: unknown): void {
	if (typeof value === "object" && value !== null) {
		for (const [key, member] of Array.isArray(value) ? value.entries() : Object.entries(value)) {
			if (fields.length >= PAYLOAD_LIMITS.listedFields) return;
			if (String(key).length <= MAX_TEXT.path && !isSecret(String(key), member))
				addLeaves(fields, { parent: path, key }, member);
		}
	} else if (value !== undefined && fields.length < PAYLOAD_LIMITS.listedFields) {
		const text = clip(String(value), MAX_TEXT.value);
		const sample = path === undefined && MAY_BE_SECRET.test(text) ? "…" : text;
		fields.push({ path: clip(formatPath(path), MAX_TEXT.path), sample });
	}
}

/** Copies the start of a text. A slice would keep the whole message in memory. */
function clip(text: string, length: number): string {
	return Buffer.from(text.length > length ? `${text.slice(0, length - 1)}…` : text).toString();
}
