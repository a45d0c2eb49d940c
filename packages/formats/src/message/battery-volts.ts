import { convertUnit, unitByValue } from "@sensocto/protocol";
import { numberIn } from "./field-values.ts";
import type { KnownAttribute, Signal } from "./readings.ts";

/**
 * Whether a field `battery` contains volts instead of a percentage, as the iSpindel and many LoRaWAN decoders send it.
 * Without a unit, the first value decides, so a percentage that drains to 3.5 is not misread. One lithium cell, or two
 * or three alkaline cells, have 2 to 5 V.
 */
export function isBatteryVoltage(
	{ name, unit }: Signal,
	value: unknown,
	known: (name: string) => Partial<KnownAttribute> | undefined,
): boolean {
	const number = /(?:^|_)battery$/i.test(name) ? numberIn(value) : undefined;
	if (number === undefined) return false;
	const [stated, charge] = [unit ?? unitByValue(value), known(name)];
	const isVoltage = (text?: string | null): boolean => convertUnit(1, text ?? "", "V") !== undefined;
	if (stated !== undefined) return isVoltage(stated) && !isVoltage(charge?.unit);
	const isFirst = charge === undefined && number > 2 && !Number.isInteger(number);
	return number <= 5 && (isFirst || known(`${name}_volts`) !== undefined);
}
