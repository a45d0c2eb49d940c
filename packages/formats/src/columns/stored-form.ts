import {
	type AttributeType,
	findAttributeType,
	inferAttributeType,
	LIMITS,
	OTHER_NUMBER,
	readAttributeName,
	STRUCTURED,
	typeOfAttribute,
	unitSymbol,
} from "@sensocto/protocol";
import type { SampleBlock, Signal, SignalCorrection } from "../recording/recording.ts";

/** Returns the attribute ID, type and unit with which an import stores the signal of a block. */
export function storedForm(
	{ signal, values }: SampleBlock,
	{ name, unit }: SignalCorrection = {},
): { id: string; type: AttributeType; unit: string | null } {
	const id = readAttributeName(name ?? signal.attributeId ?? signal.name)?.id ?? "signal";
	const type = typeOf(signal, id, !(values instanceof Float64Array));
	return { id, type, unit: unitOf(signal, type, unit) || null };
}

function typeOf({ fields, type: named }: Signal, id: string, isJson: boolean): AttributeType {
	const declared = named ?? inferAttributeType(id);
	const type = typeOfAttribute({ attribute_id: id, attribute_type: declared });
	if (isJson) return named !== undefined && findAttributeType(named) !== undefined ? type : STRUCTURED;
	if (fields === undefined) return type.shape === "scalar" ? type : OTHER_NUMBER;
	return type.shape === "vector" && fields.every((field) => fieldIndex(type, field) !== -1)
		? type
		: STRUCTURED;
}

/** Returns the unit to store. A waveform without a unit gets arbitrary units, not its type's default. */
function unitOf(signal: Signal, type: AttributeType, corrected: string | undefined): string | null {
	const unit = (corrected ?? signal.unit)?.slice(0, LIMITS.unitLength).toWellFormed() ?? null;
	if (signal.attributeId !== undefined && corrected === undefined) return unit;
	if (unit !== null) {
		// "/min" and "bpm" are the same unit. Use the type's spelling, so that breaths are not labelled as beats.
		const symbol = unitSymbol(unit);
		return type.unit !== null && unitSymbol(type.unit) === symbol ? type.unit : symbol;
	}
	return type.waveform === true && type.unit !== null ? "a.u." : type.unit;
}

/** Returns the position of a field in the samples of a type, or -1. */
export const fieldIndex = (type: AttributeType, field: string): number =>
	type.fields.findIndex(({ keys = [], name }) => name === field || keys.includes(field));
