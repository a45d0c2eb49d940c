import {
	inferredAttribute,
	NUMERIC,
	OTHER_NUMBER,
	rangeIn,
	STRUCTURED,
	unitByValue,
} from "@sensocto/protocol";
import type { RecipeColumn } from "../recipe/recipe.ts";
import { typeNamed } from "./field-names.ts";
import { columnNamed, numberIn, unitAmong, unitInName } from "./field-units.ts";
import type { Scope } from "./flatten.ts";
import type { FieldHint } from "./presets.ts";
import type { Signal } from "./readings.ts";
import { idOf } from "./signal-names.ts";

const hasImpliedUnits = ({ preset, sensor }: Scope): boolean =>
	sensor.rules.impliedUnits || preset?.impliesUnits === true;

/** Returns the unit that a field's name or its neighbours state. */
export function impliedUnit(scope: Scope): string | undefined {
	const {
		position: { key, name },
		units,
	} = scope;
	if (!hasImpliedUnits(scope)) return undefined;
	return unitInName(name) ?? (units?.length ? unitAmong(units, key, name) : undefined);
}

/** Returns what a column of this name would be in a file. A device family's documentation takes precedence. */
export const fileColumn = ({ position, preset, sensor }: Scope): RecipeColumn | undefined =>
	sensor.rules.fileNames && preset === undefined ? columnNamed(position.name) : undefined;

/** Whether a value is a text of digits. */
export const isDigits = (value: unknown): value is string => typeof value === "string" && /^\d+$/.test(value);

/** Suggests the signal of a field, given its first value. */
export function describeSignal(scope: Scope, value: unknown): Signal {
	const { position, preset, record, sensor } = scope;
	const byName = preset?.fields?.find(
		([pattern, { isLater }]) => pattern.test(position.name) && (!isLater || sensor.rules.laterPresets),
	)?.[1];
	const announced = preset?.announced?.get(position.name);
	const hint: FieldHint = announced ? { ...announced, type: announced.type ?? byName?.type } : (byName ?? {});
	const name = hint.name ?? position.claimName();
	// As a number, an identifier of this length would be rounded.
	if (isDigits(value) && Number(value) > Number.MAX_SAFE_INTEGER) return { name, type: STRUCTURED.type };
	const unit = hint.unit ?? (hasImpliedUnits(scope) ? unitInName(position.name) : undefined);
	const mayImplyType = name !== position.key && (typeof value !== "number" || typeNamed(position.key));
	const byKey = mayImplyType ? inferredAttribute(position.key, value).attribute_type : undefined;
	const isGeneric = [NUMERIC, OTHER_NUMBER, STRUCTURED].some(({ type }) => type === byKey);
	const isTemperature = (unit === "°C" || unit === "°F") && !typeNamed(name) && !/diff|delta/i.test(name);
	const type = hint.type ?? (isTemperature ? "temperature" : isGeneric ? undefined : byKey);
	const displayName = type && name.replaceAll("_", " ");
	const signal = {
		name,
		unit,
		type,
		displayName,
		awaitsUnit: preset?.awaitsUnit,
		record,
		isSuggested: !announced,
	};
	const column = fileColumn(scope);
	const first = numberIn(Array.isArray(value) ? value[0] : value);
	if (!column || !(column.type ?? column.unit) || type !== undefined || first === undefined) return signal;
	// The numbers stay as they are: a signal that gains a type keeps the unit in which it is sent.
	const stated = scope.unit ?? impliedUnit(scope) ?? unitByValue(value);
	if (typeNamed(idOf(name)))
		return stated === undefined && column.unit ? { ...signal, unit: column.unit, keepsUnit: true } : signal;
	if (stated !== undefined && stated !== column.unit) return signal;
	return {
		...signal,
		type: isPlausible(column, first) ? column.type : undefined,
		unit: column.unit ?? undefined,
		keepsUnit: true,
	};
}

function isPlausible({ type, unit }: RecipeColumn, value: number): boolean {
	// A first message has no preview, so a type must not bring a default unit that is often wrong.
	if (!unit && (type === "temperature" || type === "pressure")) return false;
	const known = typeNamed(type ?? "");
	const range = known?.waveform ? undefined : known && rangeIn(known, "plausible", unit ?? null);
	return range === undefined || (value >= range[0] && value <= range[1]);
}
