import { convertUnit, type JsonRecord, unitByValue, valueReader } from "@sensocto/protocol";
import { numberIn } from "../message/field-values.ts";
import type { Signal } from "../message/readings.ts";
import { cached } from "./cached.ts";
import { isKnownUnit, unitInName } from "./name-units.ts";
import { typeNamed } from "./names.ts";
import { contradictsDefault } from "./other-units.ts";

/** Names under which devices send different units, in ranges that do not reveal which. */
const AMBIGUOUS = /(?:^|_)(?:distance|depth|speed|light|uptime)(?:_\d+)?$/i;

/** Values that rule out a unit, such as a pressure in Pa, or a battery's millivolts or 12 V. */
const IMPOSSIBLE: Readonly<Record<string, (value: number, type: string) => boolean>> = {
	"°C": (value) => value > 200,
	hPa: (value) => value > 1_260 || (value > 0 && value < 260),
	"%": (value, type) =>
		value > 105 ||
		(value % 1 !== 0 && (type === "battery" ? value > 10.5 && value < 15 : type === "humidity" && value < 1)),
};

const hasUsUnit = cached((key) => /^(?:mph|inHg|in|in\/h)$/.test(unitInName(key) ?? ""));

/** Whether a temperature's neighbours suggest °F: they have US units, or measure air, a body or a ferment, which are cooler. */
const mayBeFahrenheit = (value: number, record: JsonRecord = {}): boolean =>
	Object.keys(record).some(
		(key) => hasUsUnit(key) || (value > 55 && /hum|heart|spo2|^(?:rh|hr|bpm|sg|gravity)$/i.test(key)),
	);

/**
 * Checks a new signal's default unit: the device may state one of an `other` quantity, or leave it `unknown`.
 * @param isGuessed Whether the message was not meant for this server, so that its defaults may not apply.
 */
export function doubtAbout(
	signal: Signal,
	value: unknown,
	isGuessed: boolean,
): "other" | "unknown" | undefined {
	const type = typeNamed(signal.type ?? signal.name);
	if (!type?.unit || type.waveform || type.medical || !(type.shape === "scalar" || type.bare))
		return undefined;
	const stated = signal.unit ?? unitByValue(value);
	if (stated !== undefined) {
		const isInconvertible = isKnownUnit(stated) && convertUnit(1, stated, type.unit) === undefined;
		return isInconvertible || contradictsDefault(stated, type.unit) ? "other" : undefined;
	}
	const number = numberIn(value);
	if (number === undefined) return undefined;
	if (AMBIGUOUS.test(signal.name) || (signal.awaitsUnit && type.unit !== "%")) return "unknown";
	const isDoubtful =
		IMPOSSIBLE[type.unit]?.(number, type.type) ||
		(type.type === "temperature" && (mayBeFahrenheit(number, signal.record) || (isGuessed && number > 45)));
	// A placeholder such as -127 is no measurement.
	return isDoubtful && !Number.isNaN(valueReader(type, type.unit).number(number)) ? "unknown" : undefined;
}
