import { isMissing, LIMITS, readText, STRUCTURED } from "@sensocto/protocol";
import { typeNamed } from "../recipe/names.ts";
import type { Flattener, Scope } from "./flatten.ts";
import { type Point, storedFields } from "./line-protocol.ts";
import type { Signal } from "./signal.ts";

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

/** Returns whether a line comes from Home Assistant's InfluxDB integration. */
export const isEntityLine = ({ tags }: Point): boolean => tags.has("domain") && tags.has("entity_id");

/** Adds the fields of an entity's line, with the names and units that it states. Returns the signal of each field. */
export function addEntityLine(
	point: Point,
	flattener: Flattener,
	scope: Scope,
): { key: string; signal: Signal | undefined }[] {
	scope.sensor.name = readText(attributeOf(point, "friendly_name"), LIMITS.nameLength) ?? scope.sensor.name;
	return storedFields(point, scope).map(([key, value]) => {
		const position = scope.position.child(key);
		const unit = typeof value === "number" ? statedUnit(point, key) : undefined;
		if (position.signal === undefined && (unit !== undefined || resemblesNumber(value))) {
			const name = position.claimName();
			position.signal = {
				name,
				...(unit === undefined ? { type: STRUCTURED.type } : kindOf(name, unit, point)),
			};
		}
		const signal = flattener.field(key, value, unit === undefined ? scope : { ...scope, unit });
		return { key, signal: signal && unit !== undefined ? { ...signal, unit, isUnitOfName: false } : signal };
	});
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

/** Home Assistant never sends a number as text, so such a text must stay one. */
const resemblesNumber = (value: unknown): boolean =>
	typeof value === "string" && (/^[-+]?\d/.test(value) || isMissing(value));

/** Returns the type and the name of a new signal. */
function kindOf(name: string, unit: string, point: Point): Pick<Signal, "displayName" | "type"> {
	const quantity = name === "value" ? attributeOf(point, "device_class") : name;
	const displayName = quantity?.replaceAll("_", " ");
	if (/^°[CF]$/.test(unit) && !/^(?:min|max)_|_delta$/.test(quantity ?? ""))
		return quantity === "temperature" ? { type: "temperature" } : { type: "temperature", displayName };
	if (quantity === "humidity" && unit === "%") return { type: "humidity" };
	return name === "value" ? { displayName } : { type: typeNamed(name)?.type };
}
