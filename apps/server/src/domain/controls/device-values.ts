import {
	type CommandValue,
	type Control,
	combineScales,
	decideUnit,
	invertScale,
	isChoice,
	isIdentityScale,
	readAttributeName,
	readControl,
	readNumber,
	type Scale,
} from "@sensocto/protocol";
import type { Recipe, RecipeColumn } from "@sensocto/protocol/schemas";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import { storedUnit } from "../thresholds/signal-level.ts";
import { type Command, hasValue } from "./command.ts";

/** How a device's values become the samples of a signal. */
export interface Conversion {
	readonly scale: Scale;
	/** The sample for each text that the recipe translates. */
	readonly states: NonNullable<RecipeColumn["states"]>;
}

/** Further digits of a converted number are rounding noise. */
const DIGITS = 11;

/**
 * Returns the conversion of a signal: its recipe's column, and then its unit.
 *
 * @param isMessage Whether the device sends by HTTP or MQTT. No column applies on a channel: the client of a board
 * applies the recipe itself, in both directions.
 * @param rememberedUnit The last result of {@link deviceUnitOf}.
 */
export function conversionOf(
	record: SensorRecord | undefined,
	recipe: Recipe | undefined,
	attributeId: string,
	isMessage: boolean,
	rememberedUnit: string | null | undefined,
): Conversion {
	const [, column = {}] =
		Object.entries(recipe?.columns ?? {}).find(
			([field, { signal, skip }]) => !skip && (signal ?? readAttributeName(field)?.id) === attributeId,
		) ?? [];
	const { factor = 1, offset = 0, states = {} } = isMessage ? column : {};
	const inRecipe = (column.factor ?? column.offset ?? column.pattern) === undefined ? column.unit : undefined;
	const attribute = record?.store?.get(attributeId);
	const declared = attribute?.meta.deviceUnit ?? rememberedUnit ?? undefined;
	const chosen = record?.given?.attributes.get(attributeId)?.unit;
	const stated = storedUnit(record, attributeId);
	const unit = attribute?.lastStatedUnit ?? (isMessage ? (column.unit ?? declared) : (declared ?? inRecipe));
	const decision = decideUnit({ chosen, inRecipe, stated }, unit ?? stated);
	const relation = decision.action === "convert" ? decision.relation : { scale: 1, offset: 0 };
	return {
		states,
		scale: combineScales({ factor, offset }, { factor: relation.scale, offset: relation.offset }),
	};
}

/** Returns the unit that a device has stated, or null for none. Undefined if this node has none of its values in memory. */
export function deviceUnitOf(
	record: SensorRecord | undefined,
	attributeId: string,
): string | null | undefined {
	const attribute = record?.sensor ? record.store?.get(attributeId) : undefined;
	return (
		attribute?.lastStatedUnit ?? attribute?.meta.deviceUnit ?? (attribute?.ring.length ? null : undefined)
	);
}

/** Returns the value that a device would have to report to confirm a command. */
export function valueForDevice(command: Command, { scale, states }: Conversion): CommandValue {
	const { control, value } = command;
	const [code] =
		Object.entries(states).find(([text, state]) => isChoice(text) && hasValue(command, state)) ?? [];
	if (code !== undefined) return Number.isFinite(Number(code)) ? Number(code) : code;
	const number = readNumber(typeof value === "boolean" ? Number(value) : value);
	if (number === undefined || scale.factor === 0 || isIdentityScale(scale)) return value;
	const raw = convert(number, invertScale(scale));
	return control.kind === "switch" && (raw === 0 || raw === 1) ? raw === 1 : raw;
}

/** Returns a device's control in the unit of its signal. */
export function inSignalUnit(control: Control, { scale }: Conversion): Control | undefined {
	if (control.kind !== "number") return control;
	const ends = [convert(control.min, scale), convert(control.max, scale)];
	const step = control.step && convert(control.step, { factor: Math.abs(scale.factor), offset: 0 });
	return readControl({ kind: "number", min: Math.min(...ends), max: Math.max(...ends), step });
}

function convert(value: number, scale: Scale): number {
	if (isIdentityScale(scale)) return value;
	const result = value * scale.factor + scale.offset;
	// A product and an offset cancel only up to rounding.
	return Math.abs(result) < 10 ** -DIGITS * Math.abs(scale.offset) ? 0 : Number(result.toPrecision(DIGITS));
}
