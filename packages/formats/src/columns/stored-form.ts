import {
	type AttributeType,
	findAttributeType,
	fitUnit,
	inferAttributeType,
	LIMITS,
	OTHER_NUMBER,
	readAttributeName,
	STRUCTURED,
	typeOfAttribute,
	unitOfType,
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
	const stated = (unit ?? signal.unit)?.slice(0, LIMITS.unitLength).toWellFormed();
	// An export states its signals' types and units exactly.
	if (signal.attributeId !== undefined && unit === undefined) return { id, type, unit: stated || null };
	if (!stated) return { id, type, unit: stated === undefined ? unitOfType(type, true) : null };
	const fitted = fitUnit(type, unitSymbol(stated));
	return { id, type: signal.type === undefined ? fitted.type : type, unit: fitted.unit };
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

/** Returns the position of a field in the samples of a type, or -1. */
export const fieldIndex = (type: AttributeType, field: string): number =>
	type.fields.findIndex(({ keys = [], name }) => name === field || keys.includes(field));
