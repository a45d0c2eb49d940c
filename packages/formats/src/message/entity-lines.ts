import {
	convertUnit,
	isMissing,
	LIMITS,
	OTHER_NUMBER,
	phrase,
	readText,
	STRUCTURED,
} from "@sensocto/protocol";
import { columnOf } from "../recipe/apply-column.ts";
import { unitInName } from "../recipe/name-units.ts";
import { typeNamed } from "../recipe/names.ts";
import type { Flattener, Scope } from "./flatten.ts";
import { type Point, storedFields } from "./line-protocol.ts";
import type { Readings, SensorReadings, Signal } from "./readings.ts";

/** The attributes that state a unit, each with the fields that it applies to. */
const UNIT_ATTRIBUTES = Object.entries({
	temperature_unit:
		/^(?:(?:current_|apparent_)?temperature|dew_point|(?:min|max)_temp|target_temp_(?:low|high))$/,
	pressure_unit: /^pressure$/,
	wind_speed_unit: /^wind_(?:gust_)?speed$/,
	visibility_unit: /^visibility$/,
});

/** Measurements that Home Assistant uses instead of a unit, and the usual values of its `default_measurement`. */
const NOT_A_UNIT =
	/_|[a-z]\.\w|^(?:states?|units?|values?|default|none|measurements?|hass|home.?assistant)$/i;

/** Types whose unit depends on the installation or the integration. */
const VARYING_UNIT = /temperature|pressure|speed|distance|altitude|depth/;

/** No thermostat is set to more than this in °C, or to less in °F. */
const MAX_THERMOSTAT_C = 40;

/** Returns whether a line comes from Home Assistant's InfluxDB integration. */
export const isEntityLine = ({ tags }: Point): boolean => tags.has("domain") && tags.has("entity_id");

/**
 * Reads the lines of Home Assistant's entities in one message, with the names and units that they state.
 *
 * Invariant: a number is stored as it was sent, unless the entity has changed a unit that it stated before.
 */
export class EntityLines {
	readonly #message: Readings;
	readonly #flattener: Flattener;
	/** The unit in which each signal is stored. It lacks the signals whose unit the owner has set. */
	readonly #units = new Map<Signal, string>();

	constructor(message: Readings, flattener: Flattener) {
		this.#message = message;
		this.#flattener = flattener;
	}

	/** Adds a line's fields. Returns the signal of each field that needs no conversion. */
	add(point: Point, scope: Scope): { key: string; signal: Signal | undefined }[] {
		scope.sensor.name = readText(attributeOf(point, "friendly_name"), LIMITS.nameLength) ?? scope.sensor.name;
		return storedFields(point, scope).map(([key, value]) => {
			const position = scope.position.child(key);
			const unit = typeof value === "number" ? statedUnit(point, key) : undefined;
			if (position.signal === undefined && needsOwnSignal(key, value, unit)) {
				const name = position.claimName();
				if (typeof value !== "number") position.signal = { name, type: STRUCTURED.type };
				else if (unit === undefined) position.signal = this.#withoutUnit(scope.sensor, name, value, point);
				else position.signal = this.#withUnit(scope.sensor, name, unit, point);
			}
			const stored = position.signal && this.#units.get(position.signal);
			if (stored === undefined || stored === unit)
				return { key, signal: this.#flattener.field(key, value, scope) };
			this.#flattener.field(key, value, { ...scope, unit });
			return { key, signal: undefined };
		});
	}

	#withoutUnit(sensor: SensorReadings, name: string, value: number, { tags }: Point): Signal {
		const isDoubtful =
			tags.get("domain") === "climate" && value > MAX_THERMOSTAT_C && !sensor.hasOwnUnit(name);
		if (isDoubtful && this.#message.known(sensor.id, name)?.unit === "°C")
			sensor.misfit(
				name,
				phrase`"${name}" is labelled °C, but may be in °F. Set its unit, which also applies to the stored samples.`,
				"°F",
			);
		return { name, type: OTHER_NUMBER.type };
	}

	#withUnit(sensor: SensorReadings, name: string, unit: string, point: Point): Signal {
		const known = this.#message.known(sensor.id, name);
		// Up to 1.5, a signal got the unit that its name implies, and its column got no type.
		const isAssumed = known?.unit === typeNamed(name)?.unit && !columnOf(sensor.recipe, name)?.type;
		const own = sensor.ownUnit(name);
		// The channel may take a small number without a unit for a fraction.
		const isPercent = known?.unit === "%" && (own ?? "%") === "%";
		const signal = { name, hasStatedUnit: true, ...(isPercent && { unit: "%" }) };
		if (sensor.hasOwnUnit(name)) {
			// The owner's unit corrects the one that the entity stated first, but not a later one.
			const isLater = Boolean(known?.unit) && known?.unit !== own && (isAssumed || known?.unit !== unit);
			return isLater && convertUnit(1, unit, own ?? "") !== undefined ? { name, unit } : signal;
		}
		if (known === undefined) {
			const described = { name, unit, hasStatedUnit: true, keepsUnit: true, ...kindOf(name, unit, point) };
			this.#units.set(described, unit);
			return described;
		}
		const stored = known.unit === null || isAssumed ? unit : known.unit;
		this.#units.set(signal, stored);
		if (known.unit === null) sensor.register({ name, unit });
		else if (known.unit !== stored && convertUnit(1, stored, known.unit) !== 1) {
			// Only the owner changes the label, because that suspends the signal's alarms.
			sensor.misfit(name, phrase`"${name}" is labelled ${known.unit}, but the device states ${unit}.`, unit);
		}
		return signal;
	}
}

/** Returns a text attribute. The setting `tags_attributes` turns it into a tag. */
function attributeOf({ fields, tags }: Point, name: string): string | undefined {
	const field = `${name}_str`;
	const value = fields.find(([key]) => key === field)?.[1];
	return typeof value === "string" ? value : tags.get(name);
}

function statedUnit(point: Point, key: string): string | undefined {
	if (key === "value")
		return readText(attributeOf(point, "unit_of_measurement") ?? measurementUnit(point), LIMITS.unitLength);
	const attribute = UNIT_ATTRIBUTES.find(([, fields]) => fields.test(key))?.[0];
	return attribute && readText(attributeOf(point, attribute), LIMITS.unitLength);
}

function measurementUnit({ fields, measurement, tags }: Point): string | undefined {
	// Beside a state, the value is only its code: 1 for "on".
	if (fields.some(([key]) => key === "state")) return undefined;
	return measurement === tags.get("domain") || NOT_A_UNIT.test(measurement) ? undefined : measurement;
}

/** Whether the rules for other devices would misread a field. Home Assistant never sends a number as text. */
function needsOwnSignal(key: string, value: unknown, unit: string | undefined): boolean {
	if (typeof value === "string") return /^[-+]?\d/.test(value) || isMissing(value);
	if (typeof value !== "number") return false;
	return unit !== undefined || (VARYING_UNIT.test(typeNamed(key)?.type ?? "") && !unitInName(key));
}

/** Returns the type and the name of a new signal. */
function kindOf(name: string, unit: string, point: Point): Pick<Signal, "displayName" | "type"> {
	const quantity = name === "value" ? attributeOf(point, "device_class") : name;
	const displayName = quantity?.replaceAll("_", " ");
	if (/^°[CF]$/.test(unit) && !/^(?:min|max)_|_delta$/.test(quantity ?? ""))
		return quantity === "temperature" ? { type: "temperature" } : { type: "temperature", displayName };
	if (quantity === "humidity" && unit === "%") return { type: "humidity" };
	return name === "value" ? { displayName } : { type: typeNamed(name)?.type };
}
