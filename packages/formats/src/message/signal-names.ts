import { LIMITS, readAttributeName } from "@sensocto/protocol";
import { cached } from "../recipe/cached.ts";
import { PAYLOAD_LIMITS, tooLarge } from "./payload-limits.ts";
import type { Signal } from "./readings.ts";

/** How a field contributes to the names of the signals in it. */
export type Step =
	/** Adds its key. */
	| "key"
	/** Adds a channel number. The signal's type still follows from the key before it. */
	| "channel"
	/** Adds nothing, unless the name would then be that of another field. */
	| "wrapper";

/** A position in the structure of a message. The same field of all records in a list has one position. */
export class Position {
	/** The short name of a signal at this position. Empty at the top level. */
	readonly name: string;
	/** The last key that says what is measured. Empty at the top level. */
	readonly key: string;
	/** Set once the position has a value. */
	signal: Signal | undefined;
	/** The name including wrappers. */
	readonly #fullName: string;
	readonly #children = new Map<string, Position>();
	readonly #taken: Set<string>;
	readonly #budget: { fields: number };

	/** @param budget Counts the positions of the whole message. */
	constructor(budget: { fields: number }, from?: { parent: Position; key: string; step: Step }) {
		if (++budget.fields > PAYLOAD_LIMITS.fields)
			throw tooLarge(`a message with more than ${PAYLOAD_LIMITS.fields} different fields`);
		this.#budget = budget;
		this.#taken = from === undefined ? new Set() : from.parent.#taken;
		if (from === undefined) {
			this.name = this.key = this.#fullName = "";
			return;
		}
		const { key, parent, step } = from;
		this.#fullName = join(parent.#fullName, key);
		this.name = step === "wrapper" ? parent.name : join(parent.name, key);
		this.key = step === "key" || (step === "channel" && parent.key === "") ? key : parent.key;
	}

	get isTop(): boolean {
		return this.name === "";
	}

	/** Returns the position of a field. @throws SensoctoError `unreadable_data` if the message has too many */
	child(key: string, step: Step = "key"): Position {
		const id = step[0] + key;
		let child = this.#children.get(id);
		if (child === undefined) {
			child = new Position(this.#budget, { parent: this, key, step });
			this.#children.set(id, child);
		}
		return child;
	}

	/** Reserves a name that no other position of the sensor has. */
	claimName(): string {
		const isFree = (name: string): boolean => !this.#taken.has(idOf(name));
		const name = [this.name, this.#fullName].find(isFree) ?? `${this.#taken.size}_${this.#fullName}`;
		this.#taken.add(idOf(name));
		return name;
	}
}

/** Returns the attribute id that the channel derives from a name. */
export const idOf = cached((name) => readAttributeName(name)?.id ?? name);

/** A top-level key is used as it is, so that the channel derives the id and keeps the key as the display name. */
function join(name: string, key: string): string {
	const last = key.slice(0, LIMITS.nameLength);
	if (name === "") return last;
	return `${name}_${last}`.replace(/[^\p{L}\p{N}\p{M}%+-]+/gu, "_").slice(-LIMITS.nameLength);
}

/** Returns the FNV-1a hash of a text. Browsers have no synchronous hash function. */
export function checksumOf(text: string): string {
	let sum = 0x811c9dc5;
	for (let at = 0; at < text.length; at++) sum = Math.imul(sum ^ text.charCodeAt(at), 0x01000193);
	return (sum >>> 0).toString(16);
}
