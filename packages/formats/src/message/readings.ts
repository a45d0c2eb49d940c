import {
	type AttributeType,
	convertUnit,
	isRecord,
	type JsonPath,
	type JsonRecord,
	LIMITS,
	type Message,
	OTHER_NUMBER,
	type Phrase,
	type PhraseData,
	phrase,
	phraseText,
	readNumberText,
	type SensoctoError,
	STRUCTURED,
	typeByValue,
	unitByValue,
} from "@sensocto/protocol";
import { columnOf, hasTextCodes } from "../recipe/apply-column.ts";
import { convertChangedUnit } from "../recipe/changed-unit.ts";
import { doubtAbout } from "../recipe/default-units.ts";
import { isUnitText } from "../recipe/name-units.ts";
import { typeNamed } from "../recipe/names.ts";
import { areIncompatible, contradictsDefault, nameWithUnit } from "../recipe/other-units.ts";
import type { RecipeColumn } from "../recipe/recipe.ts";
import { isBatteryVoltage } from "./battery-volts.ts";
import { FieldColumn } from "./field-column.ts";
import { isNumeric, numberIn } from "./field-values.ts";
import { restoreLatin1 } from "./latin-1.ts";
import { PAYLOAD_LIMITS, tooLarge } from "./payload-limits.ts";
import { eventsOf } from "./sensor-events.ts";
import { idOf } from "./signal-names.ts";
import type { StoredRecipe } from "./stored-recipe.ts";

/** An event of the sensor's channel. */
export type SensorEvent = Pick<Message, "event" | "payload">;

/** The internal event which reports that the value of the signal `name` was stored in another signal. */
export const BYPASSED = "signal_bypassed";

/** An attribute that a sensor has declared or stored. */
export interface KnownAttribute {
	readonly type: AttributeType;
	readonly unit: string | null;
	readonly last: { readonly payload: unknown; readonly timestamp: number } | null;
}

/** Looks up an attribute by the sensor id and the name that the sender uses. */
export type KnownAttributes = (sensorId: string, name: string) => KnownAttribute | undefined;

/** The settings with which a sensor's messages are read. */
export interface SensorSetup {
	readonly recipe: StoredRecipe;
	/** Whether this is the sensor's first message. */
	readonly isNew?: boolean;
	/** Number of signals that count towards the sensor's limit. */
	readonly signalCount?: number | undefined;
	/** The units that the owner has set, by attribute id. */
	readonly given?: ReadonlyMap<string, { readonly unit?: string | null }> | undefined;
}

/** Looks up a sensor's settings by the id that the sender uses. */
export type SetupOf = (sensorId: string) => SensorSetup;

/** The settings of a sensor that does not exist yet. */
export const NEW_SENSOR: SensorSetup = { recipe: { version: 1 }, isNew: true };

const PLAIN: RecipeColumn = {};

/** The words for a missing value that indicate a fault, unlike `null` or `unavailable`. */
const FAULT = /^ ?(?:err(?:or)?|invalid|ovf) ?$/i;

/** Whether a name can be part of a stored recipe. */
const isStorable = (name: string): boolean =>
	name !== "" && name.length <= LIMITS.nameLength && name.isWellFormed() && !name.includes("\0");

/** What is known about a signal besides its values. */
export interface Signal {
	readonly name: string;
	/** The attribute type, if the name does not imply it. */
	readonly type?: string | undefined;
	readonly unit?: string | undefined;
	/** Whether the unit is only implied by the name or the device's family, so that the recipe's takes precedence. */
	readonly isSuggested?: boolean | undefined;
	/** Whether the device has stated the unit in which the signal is stored, so that any other one is a change. */
	readonly hasStatedUnit?: boolean;
	/** Whether a new signal gets this unit, and not that of its type. */
	readonly keepsUnit?: boolean | undefined;
	readonly displayName?: string | undefined;
	/** Whether the device states its units only in an announcement, which may arrive later. */
	readonly awaitsUnit?: boolean | undefined;
	/** The record with its first value. The other fields may cast doubt on a default unit. */
	readonly record?: JsonRecord | undefined;
}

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
	/** The unit that the field probably has. Setting it in the recipe ends the report. */
	readonly unit?: string;
}

/** A field that was not stored. */
export interface SkippedField {
	readonly path: JsonPath;
	readonly value: unknown;
}

/** The unit of a signal. */
interface Label {
	readonly unit: string | null;
	/** Whether it is the default of the signal's type, which the device may never have stated. */
	readonly isDefault: boolean;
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
	readonly #given: SensorSetup["given"];
	readonly #columns = new Map<string, FieldColumn>();
	readonly #newColumns = new Map<string, RecipeColumn>();
	/** This message's changes to the recipe's `assumed_units`. */
	readonly #assumedUnits = new Map<string, boolean>();
	/** The signals for which the message states a unit, as far as that decides where a value is stored. */
	readonly #labels = new Map<string, Label>();
	/** The signals whose last value in this message was stored in another signal. */
	readonly #bypassed = new Set<string>();
	readonly #droppedKeys = new Set<string>();
	#storedCount: number | undefined;
	#events: SensorEvent[] = [];
	#columnValues = 0;

	constructor(id: string, message: Readings) {
		const { given, isNew = false, recipe } = message.setupOf(id);
		this.recipe = recipe;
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
		return !this.isHeartbeat && this.readings.length === 0 && this.#events.length === 0;
	}

	/** Whether the recipe, or that of the parent, declares the timestamps exact. */
	get hasExactTimes(): boolean {
		return this.recipe.time?.exact ?? this.parent?.recipe.time?.exact ?? false;
	}

	/** The parts of the recipe that this message has suggested, if any. */
	get addition(): StoredRecipe | undefined {
		const { assumed_units: _stored, ...recipe } = this.recipe;
		const units = this.#assumedUnits.size > 0 && { assumed_units: Object.fromEntries(this.#assumedUnits) };
		if (this.#newColumns.size === 0 && !units && recipe.columns !== undefined) return undefined;
		return { ...recipe, ...units, columns: Object.fromEntries(this.#newColumns) };
	}

	/** Adds a value of a field, as the field's column specifies. */
	add(signal: Signal, raw: unknown, time: unknown): void {
		const { name, unit } = signal;
		let column = this.#columns.get(name);
		if ((unit !== undefined || column === undefined) && isBatteryVoltage(signal, raw, this.#known)) {
			const guess = `${name} was read as volts instead of percent, and stored as ${name}_volts.`;
			if (unit === undefined && isNumeric(raw)) this.#message.note(guess);
			return this.add({ name: `${name}_volts`, unit: unit ?? "V" }, raw, time);
		}
		const value = typeof raw === "string" ? this.#withQuotient(name, this.#decoded(name, raw)) : raw;
		if (column === undefined) {
			column = this.#addColumn(name);
			if (!column.isSkipped) this.#describe(signal, column, value);
		}
		if (column.isSkipped) return;
		const hasUnit = typeof value !== "number" || (unit !== undefined && !signal.isSuggested);
		const other = hasUnit ? this.#otherUnit(signal, column, value) : undefined;
		if (other !== undefined) return this.#addInOtherUnit(name, other, column, value, time);
		if (this.#bypassed.size > 0) this.#bypassed.delete(name);
		if (typeof value !== "number") this.#reportFault(signal, column, isRecord(value) ? value.value : value);
		this.readings.push(new ShortLivedReading(name, column.read(signal, value), this.#message.timeOr(time)));
	}

	/** Converts a value whose unit the channel cannot convert, or else stores it apart. */
	#addInOtherUnit(name: string, stated: string, column: FieldColumn, value: unknown, time: unknown): void {
		const unit = this.ownUnit(name) ?? this.#labels.get(name)!.unit!;
		const number = numberIn(value)!;
		const converted = convertChangedUnit(number, stated, unit);
		// The column's codes for missing values apply to the number as it was sent.
		if (converted !== undefined)
			return this.add({ name, unit }, column.explains(number) ? number : converted, time);
		const apart = nameWithUnit(name, stated);
		this.misfit(
			name,
			phrase`"${name}" is stored in ${unit}, which ${stated} cannot be converted to. These values are stored in "${apart}".`,
		);
		this.#bypassed.add(name);
		this.add({ name: apart, unit: stated, type: OTHER_NUMBER.type, keepsUnit: true }, value, time);
	}

	/** Returns the stated unit of a value that the signal cannot hold as it is. Reports a unit that may not fit. */
	#otherUnit(signal: Signal, column: FieldColumn, value: unknown): string | undefined {
		const { name } = signal;
		const stated = column.statedUnit(signal, value);
		if (stated === undefined || nameWithUnit(name, stated).length > LIMITS.nameLength) return undefined;
		if (!this.#labels.has(name)) this.#labels.set(name, this.#labelOf(signal, stated, value));
		const { isDefault, unit } = this.#labels.get(name)!;
		if (unit === null) return undefined;
		if (this.#hasAssumedUnit(name) && this.ownUnit(name) === undefined && convertUnit(1, stated, unit) === 1)
			this.#assumedUnits.set(name, false);
		if (!areIncompatible(stated, unit)) return undefined;
		const own = this.ownUnit(name);
		if (own !== undefined && !areIncompatible(stated, own)) return undefined;
		if (isDefault && !contradictsDefault(stated, unit)) {
			if (own === undefined)
				this.misfit(
					name,
					phrase`"${name}" is stored in ${unit}. The unknown unit ${stated} was read as ${unit}.`,
					unit,
				);
			return undefined;
		}
		return stated;
	}

	#hasAssumedUnit(name: string): boolean {
		return (this.#assumedUnits.get(name) ?? this.recipe.assumed_units?.[name]) === true;
	}

	/** @param first The first unit that the message states for the signal. */
	#labelOf({ hasStatedUnit, name }: Signal, first: string, value: unknown): Label {
		const known = this.#message.known(this.id, name);
		const type =
			known?.type ?? typeByValue(typeNamed(this.declaredType(name) ?? name) ?? OTHER_NUMBER, value);
		if (type.shape !== "scalar" || type.waveform) return { unit: null, isDefault: false };
		// The channel gives a new signal without a default the first unit.
		const unit =
			known?.unit ?? (type.unit !== null && !contradictsDefault(first, type.unit) ? type.unit : first);
		return { unit, isDefault: type.unit !== null && !hasStatedUnit };
	}

	/** Reports a device's word for a fault in a numeric signal. The channel stores it as a gap, without an error. */
	#reportFault({ name, type }: Signal, column: FieldColumn, text: unknown): void {
		if (typeof text !== "string" || !FAULT.test(text) || column.explains(text)) return;
		const { shape } = this.#known(name)?.type ?? typeNamed(type ?? name) ?? STRUCTURED;
		if (shape !== "structured")
			this.misfit(name, phrase`"${name}" was "${text}" instead of a number, so a gap was stored.`);
	}

	/** Reports a part of the message that does not fit the recipe, to the sender and to the owner. */
	misfit(field: string | null, problem: Phrase, unit?: string): void {
		if (this.misfits.length >= MAX_NOTES || this.misfits.some((each) => each.field === field)) return;
		this.misfits.push({ field, problem: { ...problem }, ...(unit && { unit }) });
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

	#decoded(name: string, text: string): string {
		if (text.isWellFormed()) return text;
		const decoded = restoreLatin1(text);
		if (decoded !== text)
			this.#message.note(`${name.toWellFormed()} was not valid UTF-8, so it was read as Latin-1.`);
		return decoded;
	}

	/** Returns the time of the newest stored sample of these signals in ms, or undefined if they have none. */
	newestTime(names: readonly string[]): number | undefined {
		const times = [...new Set(names)].flatMap((name) => this.#known(name)?.last?.timestamp ?? []);
		return times.length === 0 ? undefined : Math.max(...times);
	}

	/** Returns whether the recipe gives a meaning to the texts of a field. */
	readsText(name: string): boolean {
		return hasTextCodes(this.#storedColumn(name));
	}

	/** Returns whether the owner or the recipe decides the unit of a field. */
	hasOwnUnit(name: string): boolean {
		const { factor, offset, skip, unit } = this.#storedColumn(name) ?? PLAIN;
		const given = this.#given?.get(idOf(name))?.unit;
		return skip === true || unit !== undefined || (given ?? factor ?? offset) !== undefined;
	}

	/** Returns the unit that the owner or the recipe has given to a field. */
	ownUnit(name: string): string | undefined {
		return this.#given?.get(idOf(name))?.unit ?? this.#storedColumn(name)?.unit ?? undefined;
	}

	/** A device uses the settings of its parent where it has none. */
	#storedColumn(name: string): RecipeColumn | undefined {
		const own = columnOf(this.recipe, name);
		const shared = this.parent && columnOf(this.parent.recipe, name);
		return shared === undefined ? own : { ...shared, ...own };
	}

	#addColumn(name: string): FieldColumn {
		const shown = this.#given?.get(idOf(name))?.unit;
		const known = shown ? this.#message.known(this.id, name) : undefined;
		const owner =
			shown && known && shown !== known.unit
				? { shown, stored: known.unit, isAssumed: this.#hasAssumedUnit(name) }
				: undefined;
		const column = new FieldColumn(this.#storedColumn(name) ?? PLAIN, owner);
		this.#columns.set(name, column);
		this.keepsNumbers &&= column.keepsNumbers;
		this.isHeartbeat ||= column.isSkipped;
		return column;
	}

	/** Extends the recipe by a new field. Registers a new signal, unless its name implies everything about it. */
	#describe(suggested: Signal, column: FieldColumn, raw: unknown): void {
		const { name } = suggested;
		const stored = this.#storedColumn(name);
		const value = column.keepsNumbers ? raw : column.read(suggested, raw);
		const signal = { ...suggested, unit: column.unitOf(suggested) };
		const doubt = stored?.type === undefined ? doubtAbout(signal, value, this.#message.isGuessed) : undefined;
		const type = stored?.type ?? (doubt === undefined ? signal.type : OTHER_NUMBER.type);
		const displayName = stored?.name ?? signal.displayName;
		const unit = signal.keepsUnit || signal.unit !== suggested.unit ? signal.unit : undefined;
		// Looking a signal up is slow, so it is avoided where the name implies everything.
		const isNew =
			(type ?? displayName ?? unit) !== undefined && this.#message.known(this.id, name) === undefined;
		if (isNew && doubt === "unknown") this.#message.unitless.add(name);
		if (isNew) this.register({ name, type, displayName, unit });
		else if (stored?.states !== undefined) this.#fitStates(name, stored, value);
		if (stored !== undefined || !isStorable(name)) return;
		this.#storedCount ??= Object.keys(this.recipe.columns ?? {}).length;
		if (this.#storedCount + this.#newColumns.size >= LIMITS.attributesPerSensor) return;
		const isBare = doubt === undefined && (signal.unit ?? unitByValue(raw)) === undefined;
		const hasDefault = isBare && typeNamed(type ?? name)?.unit;
		if (hasDefault && this.#message.known(this.id, name) === undefined) this.#assumedUnits.set(name, true);
		this.#newColumns.set(name, {
			...(isNew && doubt === undefined && type !== undefined && { type }),
			...(signal.isSuggested && signal.unit !== undefined && { unit: signal.unit }),
		});
	}

	/** Changes the type of a signal whose states turn its text into numbers, or its numbers into text. */
	#fitStates(name: string, { states = {}, type }: RecipeColumn, value: unknown): void {
		const shape = this.#message.known(this.id, name)?.type.shape;
		const hasText = Object.values(states).some((state) => !isNumeric(state));
		if (hasText && shape !== "structured") this.register({ name, type: STRUCTURED.type });
		else if (!hasText && shape === "structured" && Number.isFinite(numberIn(value)))
			this.register({ name, type: type ?? OTHER_NUMBER.type });
	}

	/** Splits a text such as `13.4 W/m2`, whose unit the channel may not know. */
	#withQuotient(name: string, value: unknown): unknown {
		const read = typeof value === "string" && / \S+\//.test(value) && readNumberText(value, isUnitText);
		return typeof read === "object" && this.#known(name)?.type?.shape !== "structured" ? read : value;
	}

	/** Removes the values and registrations of these signals. */
	remove(names: ReadonlySet<string>): void {
		this.readings = this.readings.filter(({ name }) => !names.has(name));
		this.#events = this.#events.filter(({ payload }) => !names.has(Object(payload).attribute_id));
		for (const name of names) if (this.#columns.delete(name)) this.#message.unitless.delete(name);
	}

	/** Returns a signal that the sensor has, or that this message adds. */
	readonly #known = (name: string): Partial<KnownAttribute> | undefined =>
		this.#message.known(this.id, name) ?? (this.#columns.has(name) ? {} : undefined);

	/** Declares a signal, or changes its declaration. */
	register({ displayName, name, type, unit }: Signal): void {
		const metadata = { attribute_type: type, display_name: displayName, unit };
		this.#events.push({
			event: "update_attributes",
			payload: { action: "register", attribute_id: name, metadata },
		});
	}

	/** Declares an announced signal. One with values keeps its unit, unless the new unit may correct an assumed one. */
	announce(signal: Signal): void {
		const { displayName, name, unit: stated } = signal;
		const { last, type, unit } = this.#message.known(this.id, name) ?? {};
		if (!last || !type || !unit || stated === undefined || stated === unit) return this.register(signal);
		// With another type, the channel would replace even a unit that it can convert.
		if (!areIncompatible(stated, unit)) return this.register({ name, displayName, unit: stated });
		if (!areIncompatible(stated, this.ownUnit(name) ?? unit)) return this.register(signal);
		// Before an announcement, only a percentage is assumed.
		const isChange = type.unit === null || (unit !== "%" && contradictsDefault(stated, unit));
		if (isChange && type.shape === "scalar" && !type.waveform) return this.register({ name, displayName });
		this.misfit(
			name,
			phrase`"${name}" and its stored samples were relabelled from ${unit} to the announced ${stated}.`,
		);
		this.register(signal);
	}

	/** Returns the type with which this message has declared a signal. */
	declaredType(name: string): string | undefined {
		const event = this.#events.findLast(({ payload }) => Object(payload).attribute_id === name);
		return Object(event?.payload).metadata?.attribute_type;
	}

	/** Adds a measurement in the channel's own format. The channel rejects it if it is invalid. */
	addMeasurement(measurement: unknown): void {
		const { attribute_id, payload, timestamp } = isRecord(measurement) ? measurement : ({} as JsonRecord);
		const name = typeof attribute_id === "string" ? attribute_id : "";
		const column = this.#columns.get(name) ?? this.#addColumn(name);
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
		this.#events.push({ event: "measurements_columns", payload });
	}

	/** Returns the events for the sensor's channel. */
	events(): SensorEvent[] {
		const bypassed = Array.from(this.#bypassed, (name) => ({ event: BYPASSED, payload: { name } }));
		return [...this.#events, ...eventsOf(this, this.#message.arrived), ...bypassed];
	}
}

/** Collects everything that is read from one message. */
export class Readings {
	/** Server time in ms. */
	readonly arrived: number;
	readonly known: KnownAttributes;
	readonly setupOf: SetupOf;
	/** The MQTT topic, or the path of the URL. */
	readonly topic: string;
	/** The time that a recipe has given to the row that is being read. Null is the arrival time. */
	rowTime: number | null | undefined;
	/** Sentences that report guesses to the sender. */
	readonly notes = new Set<string>();
	/** New signals that are stored without a unit, although their names have a default. */
	readonly unitless = new Set<string>();
	/** Fields that may be readings, but could not be interpreted. */
	readonly unread: SkippedField[] = [];
	/** Secrets and envelope fields. */
	readonly ignored: SkippedField[] = [];
	/** The reason why a part of the message was rejected. The sender receives it after the rest has been stored. */
	problem: SensoctoError | undefined;
	/** Whether only its content suggests that the message is a report. Mappings and announcements take precedence. */
	isGuessed = false;
	/** Whether the message is a table. Its newest row may be old, so it does not show the zone of its device. */
	isTable = false;
	readonly #sensors = new Map<string, SensorReadings>();

	constructor(arrived: number, known: KnownAttributes, setupOf: SetupOf = () => NEW_SENSOR, topic = "") {
		this.setupOf = setupOf;
		this.topic = topic;
		this.arrived = arrived;
		this.known = known;
	}

	/** The sensors for which the message has something, in the order of their first occurrence. */
	get sensors(): SensorReadings[] {
		return [...this.#sensors.values()].filter(({ isEmpty }) => !isEmpty);
	}

	/** Returns a sensor's part of the message. @throws SensoctoError `unreadable_data` if there are too many */
	sensor(id: string): SensorReadings {
		let sensor = this.#sensors.get(id);
		if (sensor === undefined) {
			// The addressed sensor comes first. It does not count if it is only a gateway.
			const gateways = this.#sensors.values().next().value?.isEmpty ? 1 : 0;
			if (this.#sensors.size - gateways >= PAYLOAD_LIMITS.sensors)
				throw tooLarge(`a message for more than ${PAYLOAD_LIMITS.sensors} sensors`);
			sensor = new SensorReadings(id, this);
			this.#sensors.set(id, sensor);
		}
		return sensor;
	}

	/** Returns the sensor of a device that sends through a gateway. Without a gateway, the device is the sensor. */
	device(gateway: string, device: string): SensorReadings {
		if (gateway === "" || gateway === device) return this.sensor(device);
		const sensor = this.sensor(`${gateway}/${device}`);
		sensor.gateway = gateway;
		sensor.name ??= device;
		return sensor;
	}

	/** Returns the time that the recipe has given to the current row, or else `time`. */
	timeOr(time: unknown): unknown {
		return this.rowTime === undefined ? time : (this.rowTime ?? undefined);
	}

	/** Records a field that is not stored. */
	skip(reason: "ignored" | "unread", path: JsonPath, value?: unknown): void {
		if (this[reason].length < PAYLOAD_LIMITS.listedFields) this[reason].push({ path, value });
	}

	/** Reports a guess. */
	note(sentence: string): void {
		if (this.notes.size < MAX_NOTES) this.notes.add(sentence);
	}
}

const MAX_NOTES = 5;
