import type { Misfit } from "@sensocto/formats/messages";
import { BoundedMap, DAY_MS, phraseText, SensoctoError } from "@sensocto/protocol";
import type { SensorRecipe } from "@sensocto/protocol/schemas";
import type { Format } from "./message-reader.ts";
import { exceeds } from "./unpack.ts";

/** A message as it arrived. */
export interface RawMessage {
	/** The owner of its sender, or null for the server. */
	readonly owner: string | null;
	readonly topic: string;
	readonly format: Format;
	/** Server time in ms. */
	readonly at: number;
	/** See {@link bytesToKeep}. */
	readonly bytes: Buffer | string | undefined;
}

/** Returns undefined for a payload that is too large. A part of a larger buffer is copied, at one character per byte. */
export function bytesToKeep(payload: Buffer | string): RawMessage["bytes"] {
	if (exceeds(payload, RECENT_LIMITS.sensorBytes)) return undefined;
	const bytes = typeof payload === "string" ? Buffer.from(payload) : payload;
	return bytes.length === bytes.buffer.byteLength ? bytes : bytes.toString("latin1");
}

/** Reverses {@link bytesToKeep}. */
export const payloadOf = (bytes: RawMessage["bytes"] = ""): Buffer =>
	typeof bytes === "string" ? Buffer.from(bytes, "latin1") : bytes;

/** Limits of the messages in memory. Sizes are in bytes. */
export const RECENT_LIMITS = { messages: 10, misfits: 20, sensorBytes: 262_144, totalBytes: 32e6 } as const;

/** Estimated size of a message or misfit without its payload, in bytes. */
const OVERHEAD = 500;

/** Counts misfits by field and kind, and keeps the last text of each. */
export class MisfitList extends BoundedMap<string, SensorRecipe["misfits"][number]> {
	constructor() {
		super(RECENT_LIMITS.misfits);
	}

	add({ field, isDropped, problem }: Misfit, at: number): void {
		const isError = problem instanceof SensoctoError;
		const key = `${field} ${isError ? problem.code : problem.pattern}`;
		const text = isError ? { message: problem.message } : { message: phraseText(problem), phrase: problem };
		const count = (this.get(key)?.count ?? 0) + 1;
		const entry = {
			...text,
			field,
			count,
			last_at: new Date(at).toISOString(),
			...(isDropped && { is_dropped: true }),
		};
		// The copy does not retain the message from which its texts were cut.
		this.set(key, structuredClone(entry));
	}
}

/** The recent input of one sensor. */
export interface RecentInput {
	readonly owner: string | null;
	/** The id under which the sender addresses the sensor. */
	readonly sentId: string;
	readonly messages: RawMessage[];
	readonly misfits: MisfitList;
}

const sizeOf = ({ messages, misfits }: RecentInput): number =>
	messages.reduce(
		(sum, { bytes = "", topic }) => sum + bytes.length + topic.length + OVERHEAD,
		(misfits.size + 1) * OVERHEAD,
	);

/** The last messages and misfits of each sensor. They are only held in memory, because they may contain secrets. */
export class RecentMessages {
	/** Ordered from the least to the most recently active sensor. */
	readonly #bySensor = new Map<string, RecentInput>();
	/** The sensors that each message has fed, including those that no longer list it. */
	readonly #fed = new WeakMap<RawMessage, Set<string>>();
	#bytes = 0;

	get(sensorId: string): RecentInput | undefined {
		return this.#bySensor.get(sensorId);
	}

	/** Returns the ids of the sensors whose sender has this owner, starting with the most recently active. */
	sensorsOf(owner: string | null): string[] {
		return [...this.#bySensor].flatMap(([id, input]) => (input.owner === owner ? id : [])).reverse();
	}

	add(sensorId: string, sentId: string, message: RawMessage, misfits: readonly Misfit[]): void {
		const { at, bytes, owner } = message;
		const before = this.get(sensorId);
		const input: RecentInput =
			before?.owner === owner && before.sentId === sentId
				? before
				: { owner, sentId, messages: [], misfits: new MisfitList() };
		const { messages } = input;
		this.remove(sensorId);
		for (const misfit of misfits) input.misfits.add(misfit, at);
		if (bytes !== undefined) messages.push(message);
		this.#fed.set(message, (this.#fed.get(message) ?? new Set<string>()).add(sensorId));
		while (
			messages.length > RECENT_LIMITS.messages ||
			(messages.length > 1 && sizeOf(input) > RECENT_LIMITS.sensorBytes)
		)
			messages.shift();
		this.#bySensor.set(sensorId, input);
		this.#bytes += sizeOf(input);
		while (this.#bytes > RECENT_LIMITS.totalBytes) this.remove(this.#bySensor.keys().next().value!);
	}

	remove(sensorId: string): void {
		const input = this.get(sensorId);
		if (input !== undefined) this.#bytes -= sizeOf(input);
		this.#bySensor.delete(sensorId);
	}

	/** Deletes a sensor's messages, also where they have fed other sensors. Those keep their other messages and their misfits. */
	erase(sensorId: string): void {
		this.remove(sensorId);
		for (const input of this.#bySensor.values()) {
			const kept = input.messages.filter((message) => !this.#fed.get(message)?.has(sensorId));
			if (kept.length === input.messages.length) continue;
			this.#bytes -= sizeOf(input);
			input.messages.splice(0, input.messages.length, ...kept);
			this.#bytes += sizeOf(input);
		}
	}

	clearMisfits(sensorId: string): void {
		const misfits = this.get(sensorId)?.misfits;
		this.#bytes -= (misfits?.size ?? 0) * OVERHEAD;
		misfits?.clear();
	}

	/** Deletes the input of the sensors that have been silent for a day. */
	expire(now: number): void {
		for (const [id, { messages }] of this.#bySensor)
			if (now - (messages.at(-1)?.at ?? 0) >= DAY_MS) this.remove(id);
	}
}
