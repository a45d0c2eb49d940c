import { LIMITS, readAttributeName } from "@sensocto/protocol";
import { cached } from "../recipe/cached.ts";
import { roleOf } from "../recipe/names.ts";
import { columnOf } from "../recording/recipe-fields.ts";
import { PAYLOAD_LIMITS, tooLarge } from "./payload-limits.ts";
import type { SensorReadings } from "./sensor-readings.ts";
import type { Signal } from "./signal.ts";

/** How a field contributes to the names of the signals in it. */
export type Step =
	/** Adds its key. */
	| "key"
	/** Adds a channel number. The signal's type still follows from the key before it. */
	| "channel"
	/** Adds nothing, unless the name would then be that of another field. */
	| "wrapper"
	/** Like a wrapper, but the name must not be that of another tag in an earlier message either. */
	| "tag";

/** Where a signal's values come from. */
interface Source {
	/** The keys, labels and tags that lead to the field. Unlike a name, it is unambiguous. */
	readonly path: string;
	readonly hasTag: boolean;
}

/**
 * Assigns the names of one sensor's signals. Two sources never get the same name. The recipe records the owner of a name that
 * sources can compete for, so that neither their order nor the absence of one changes it.
 */
export class SignalNames {
	readonly #sensor: SensorReadings;
	/** The signals of this message, by id. */
	readonly #taken = new Map<string, { readonly name: string; readonly source: Source }>();
	/** The sources that the recipe has recorded, by the ids of their signals. */
	readonly #recorded: Map<string, string>;

	constructor(sensor: SensorReadings) {
		this.#sensor = sensor;
		this.#recorded = new Map(
			Object.entries(sensor.recipe.sources ?? {}).map(([key, name]) => [idOf(name), key]),
		);
	}

	/** Returns whether no known source feeds a signal. */
	isFree(name: string): boolean {
		return !this.#taken.has(idOf(name)) && !this.#recorded.has(idOf(name));
	}

	/** Returns a source's name: `short` if it is free, and otherwise one that is based on `full`. */
	claim(source: Source, short: string, full: string): string {
		const { recipe } = this.#sensor;
		let name = recipe.sources?.[keyOf(source)];
		if (name === undefined || this.#taken.has(idOf(name))) {
			const rival = this.#taken.get(idOf(short));
			// A device may state its tag only now and then.
			const lacksTag =
				!source.hasTag && rival === undefined && this.#recorded.get(idOf(short))?.startsWith(TAGGED);
			const hasFull = source.hasTag && columnOf(recipe, full) !== undefined;
			name = hasFull || !this.isFree(short) ? full : short;
			for (let count = this.#taken.size || 1; !this.isFree(name); count++) name = `${count}_${full}`;
			if (lacksTag) name = short;
			if (rival !== undefined) this.#record(rival.source, rival.name);
			if (source.hasTag || name !== short) this.#record(source, name);
		}
		this.#taken.set(idOf(name), { name, source });
		return name;
	}

	#record(source: Source, name: string): void {
		const { recipe } = this.#sensor;
		const key = keyOf(source);
		if (recipe.sources?.[key] !== undefined || this.#recorded.size >= LIMITS.attributesPerSensor) return;
		if (!name.isWellFormed() || name.includes("\0")) return;
		this.#recorded.set(idOf(name), key);
		this.#sensor.recipe = { ...recipe, sources: { ...recipe.sources, [key]: name } };
	}
}

const TAGGED = "#";

const keyOf = ({ hasTag, path }: Source): string => (hasTag ? TAGGED : "") + checksumOf(path);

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
	readonly names: SignalNames;
	readonly #source: Source;
	/** The path that a tag continues. A tag identifies a record better than its place in a list. */
	readonly #tagPath: string;
	readonly #budget: { fields: number };

	/** @param budget Counts the positions of the whole message. */
	constructor(
		budget: { fields: number },
		from: SensorReadings | { parent: Position; key: string; step: Step },
	) {
		if (++budget.fields > PAYLOAD_LIMITS.fields)
			throw tooLarge(`a message with more than ${PAYLOAD_LIMITS.fields} different fields`);
		this.#budget = budget;
		if (!("step" in from)) {
			this.names = new SignalNames(from);
			this.name = this.key = this.#fullName = this.#tagPath = "";
			this.#source = { path: "", hasTag: false };
			return;
		}
		const { key, parent, step } = from;
		// An object with a `value` is the same source whether it is read whole or field by field.
		const isValue = step === "wrapper" ? roleOf(key, 0) === "value" : key === "value" && !parent.isTop;
		const path = isValue
			? parent.#source.path
			: `${step === "tag" ? parent.#tagPath : parent.#source.path}\n${key}`;
		this.names = parent.names;
		this.#source = { path, hasTag: step === "tag" || parent.#source.hasTag };
		this.#tagPath = step === "channel" ? parent.#tagPath : path;
		this.#fullName = join(parent.#fullName, key);
		this.name = step === "wrapper" || step === "tag" ? parent.name : join(parent.name, key);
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
		return this.names.claim(this.#source, this.name, this.#fullName);
	}
}

/** Returns the attribute id that the channel derives from a name. */
export const idOf = cached((name) => readAttributeName(name)?.id ?? name);

/** A top-level key is used as it is, so that the channel derives the id and keeps the key as the display name. */
export function join(name: string, key: string): string {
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
