import {
	isRecord,
	type JsonPath,
	type JsonRecord,
	type Message,
	type Phrase,
	type PhraseData,
	phrase,
	phraseText,
	type SensoctoError,
	STRUCTURED,
} from "@sensocto/protocol";
import { hasTextCodes } from "../recipe/apply-column.ts";
import { typeNamed } from "../recipe/names.ts";
import type { RecipeColumn } from "../recipe/recipe.ts";
import { columnOf } from "../recording/recipe-fields.ts";
import type { FieldColumn } from "./field-column.ts";
import type { Readings } from "./readings.ts";
import { isStorable, SensorColumns } from "./sensor-columns.ts";
import { eventsOf } from "./sensor-events.ts";
import type { SensorSetup } from "./sensor-setup.ts";
import type { Signal } from "./signal.ts";
import { idOf } from "./signal-names.ts";
import type { StoredRecipe } from "./stored-recipe.ts";

/** The most notes that a response has, and the most misfits that one message reports for a sensor. */
export const MAX_NOTES = 5;

/** The words for a missing value that indicate a fault, unlike `null` or `unavailable`. */
const FAULT = /^ ?(?:err(?:or)?|invalid|ovf) ?$/i;

/** An event of the sensor's channel. */
export type SensorEvent = Pick<Message, "event" | "payload">;

/** One value of a signal. The sensor's channel interprets both the value and the time. */
export interface Reading {
	readonly name: string;
	readonly value: unknown;
	/** Undefined for the arrival time. A date without a zone is text until `placeTimes` has run. */
	time: unknown;
	/** The original, if the device sent a measurement in the channel's own format. */
	readonly measurement?: unknown;
}

/**
 * V8 allocates the objects of a literal in its old generation once many of them have survived a collection, as the readings
 * of a large message do. Only a full collection frees them there. It never does this for the instances of a class.
 */
class ShortLivedReading implements Reading {
	readonly name: string;
	readonly value: unknown;
	time: unknown;

	constructor(name: string, value: unknown, time: unknown) {
		this.name = name;
		this.value = value;
		this.time = time;
	}
}

/** A part of a message that did not fit its recipe. */
export interface Misfit {
	readonly field: string | null;
	readonly problem: PhraseData | SensoctoError;
	/** Set if the field was not stored. Skipping it in the recipe ends the report. */
	readonly isDropped?: true;
}

/** The part of a message that belongs to one sensor. */
export class SensorReadings {
	readonly id: string;
	readonly misfits: Misfit[] = [];
	recipe: StoredRecipe;
	/** Whether the rows, time and sensor of the recipe are still to be suggested. */
	isNew: boolean;
	/** Whether the recipe has divided the message into rows. */
	isDivided = false;
	/** Whether the columns so far pass every number on as it is. */
	keepsNumbers = true;
	/** The sensor whose recipe has assigned rows to this one. */
	parent: SensorReadings | undefined;
	readings: Reading[] = [];
	/** The display name, if the message has one. */
	name: string | undefined;
	/** The sensor through which this one sends. */
	gateway: string | undefined;
	/** Whether a timestamp identifies a value, as in line protocol, so that a repetition is no new sample. */
	hasPoints = false;
	/** Whether every text is valid, also in a field that has had numbers. */
	keepsTexts = false;
	/** Whether the device has sent a message without values, which keeps its sensor online. */
	isHeartbeat = false;
	readonly #message: Readings;
	readonly #storedRecipe: StoredRecipe;
	readonly #given: SensorSetup["given"];
	readonly columns = new SensorColumns({
		column: (field) => this.#storedColumn(field),
		columnCount: () => Object.keys(this.recipe.columns ?? {}).length,
		signal: (name) => this.#message.known(this.id, name),
	});
	readonly #droppedKeys = new Set<string>();
	readonly #columnBatches: SensorEvent[] = [];
	#columnValues = 0;

	constructor(id: string, message: Readings) {
		const { given, isNew = false, recipe } = message.setupOf(id);
		this.recipe = this.#storedRecipe = recipe;
		this.isNew = isNew;
		this.#given = given;
		this.id = id;
		this.#message = message;
	}

	/** Number of values. */
	get count(): number {
		return this.readings.length + this.#columnValues;
	}

	get isEmpty(): boolean {
		const hasValues = this.readings.length + this.#columnBatches.length > 0;
		return !(hasValues || this.isHeartbeat || this.columns.declaresSignals);
	}

	/** Whether the recipe, or that of the parent, declares the timestamps exact. */
	get hasExactTimes(): boolean {
		return this.recipe.time?.exact ?? this.parent?.recipe.time?.exact ?? false;
	}

	/** The parts of the recipe that this message has suggested, if any. */
	get addition(): StoredRecipe | undefined {
		const { added } = this.columns;
		if (added.size === 0 && this.recipe === this.#storedRecipe && this.recipe.columns !== undefined)
			return undefined;
		return { ...this.recipe, columns: Object.fromEntries(added) };
	}

	/** Adds a value of a field, as the field's column specifies. */
	add(signal: Signal, value: unknown, time: unknown): void {
		const { name } = signal;
		let column = this.columns.get(name);
		if (column === undefined) {
			column = this.#open(name);
			if (!column.isSkipped) this.columns.describe(signal, column, value);
		}
		if (column.isSkipped) return;
		if (typeof value !== "number") this.#reportFault(signal, column, isRecord(value) ? value.value : value);
		const read = column.read(signal, value);
		this.readings.push(new ShortLivedReading(column.target ?? name, read, this.#message.timeOr(time)));
	}

	/** Reports a device's word for a fault in a numeric signal. The channel stores it as a gap, without an error. */
	#reportFault({ name, type }: Signal, column: FieldColumn, text: unknown): void {
		if (typeof text !== "string" || !FAULT.test(text) || column.explains(text)) return;
		const { shape } = this.#message.known(this.id, name)?.type ?? typeNamed(type ?? name) ?? STRUCTURED;
		if (shape !== "structured")
			this.misfit(name, phrase`"${name}" was "${text}" instead of a number, so a gap was stored.`);
	}

	/** Reports a part of the message that does not fit the recipe, to the sender and to the owner. */
	misfit(field: string | null, problem: Phrase): void {
		if (this.misfits.length >= MAX_NOTES || this.misfits.some((each) => each.field === field)) return;
		this.misfits.push({ field, problem: { ...problem } });
		this.#message.note(phraseText(problem));
	}

	/** Returns whether {@link dropped} has had this key, so that further records need no examination. */
	hasDropped(key: string): boolean {
		return this.#droppedKeys.has(key);
	}

	/** Reports a field that is not stored to the owner, unless the recipe skips it. Of the fields with one key, only the first counts. */
	dropped(key: string, field: string, problem: Phrase): void {
		if (this.#droppedKeys.has(key)) return;
		this.#droppedKeys.add(key);
		if (this.misfits.length >= MAX_NOTES || !isStorable(field) || this.skips(field)) return;
		this.misfits.push({ field, problem: { ...problem }, isDropped: true });
	}

	/** Reports a field that is not stored because it may hold a credential, to the sender and to the owner. */
	droppedSecret(field: string, path: JsonPath): void {
		this.#message.skip("ignored", path);
		this.dropped(field, field, phrase`"${field}" is not stored, because it may hold a password or key.`);
	}

	/** Returns whether the recipe skips a field. */
	skips(field: string): boolean {
		return this.#storedColumn(field)?.skip === true;
	}

	/** Returns the time of the newest stored sample of these signals in ms, or undefined if they have none. */
	newestTime(names: readonly string[]): number | undefined {
		const times = [...new Set(names)].flatMap(
			(name) => this.#message.known(this.id, name)?.last?.timestamp ?? [],
		);
		return times.length === 0 ? undefined : Math.max(...times);
	}

	/** Returns whether the recipe gives a meaning to the texts of a field. */
	readsText(name: string): boolean {
		return hasTextCodes(this.#storedColumn(name));
	}

	/** Returns whether the owner or the recipe decides the unit of a field. */
	hasOwnUnit(name: string): boolean {
		const { factor, offset, skip, unit } = this.#storedColumn(name) ?? {};
		const given = this.#given?.get(idOf(name))?.unit;
		return skip === true || unit !== undefined || (given ?? factor ?? offset) !== undefined;
	}

	/** A device uses the settings of its parent where it has none. */
	#storedColumn(name: string): RecipeColumn | undefined {
		const own = columnOf(this.recipe, name);
		const shared = this.parent && columnOf(this.parent.recipe, name);
		return shared === undefined ? own : { ...shared, ...own };
	}

	#open(name: string): FieldColumn {
		const column = this.columns.open(name);
		this.keepsNumbers &&= column.keepsNumbers;
		this.isHeartbeat ||= column.isSkipped;
		return column;
	}

	/** Removes the values and registrations of these signals. */
	remove(names: ReadonlySet<string>): void {
		this.readings = this.readings.filter(({ name }) => !names.has(name));
		for (const name of names) this.columns.remove(name);
	}

	/** Declares an announced signal. One that has values and a unit keeps its type, and each value states the new unit. */
	announce({ displayName, name, type, unit }: Signal): void {
		const known = this.#message.known(this.id, name);
		const isSettled = Boolean(known?.last && (known.unit ?? this.#given?.get(idOf(name))?.unit));
		this.columns.declare(isSettled ? { name, displayName } : { name, displayName, type, unit });
	}

	/** Adds a measurement in the channel's own format. The channel rejects it if it is invalid. */
	addMeasurement(measurement: unknown): void {
		const { attribute_id, payload, timestamp } = isRecord(measurement) ? measurement : ({} as JsonRecord);
		const name = typeof attribute_id === "string" ? attribute_id : "";
		const column = this.columns.get(name) ?? this.#open(name);
		if (column.isSkipped) return;
		const value = column.read({ name }, payload);
		this.readings.push({
			name,
			value,
			time: timestamp,
			measurement: value === payload ? measurement : { ...(measurement as JsonRecord), payload: value },
		});
	}

	/** Adds a column batch in the channel's own format. */
	addColumns(payload: JsonRecord): void {
		for (const column of Object.values(payload.columns as JsonRecord))
			if (isRecord(column) && Array.isArray(column.v)) this.#columnValues += column.v.length;
		this.#columnBatches.push({ event: "measurements_columns", payload });
	}

	/** Returns the events for the sensor's channel. */
	events(): SensorEvent[] {
		return [...this.columns.events, ...this.#columnBatches, ...eventsOf(this, this.#message.arrived)];
	}
}
