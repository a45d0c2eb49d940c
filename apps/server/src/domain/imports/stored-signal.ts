import {
	fieldIndex,
	type Reading,
	type SampleBlock,
	type SignalCorrection,
	type StoredColumn,
} from "@sensocto/formats";
import { type AttributeType, applyRelation, decideUnit, phrase, typeOfAttribute } from "@sensocto/protocol";

/** A signal that the target sensor of an import already has. */
export interface TargetSignal extends StoredColumn {
	/** The unit that the owner has set, which describes the stored values better than `unit`. */
	readonly givenUnit: string | null;
}

/** The form in which a file's values continue a stored signal. */
export interface Continuation {
	readonly type: AttributeType;
	readonly unit: string | null;
	/** Converts a value from the unit that the file states. */
	readonly convert?: (value: number) => number;
}

/**
 * Decides how a file's signal continues a stored one. The stored type and unit stay, and a unit that the file or the recipe
 * states is converted. Values in an `otherUnit` need a further signal. Returns undefined if they are of another kind.
 */
export function continuationOf(
	block: SampleBlock,
	correction: SignalCorrection | undefined,
	target: TargetSignal & { readonly id: string },
	reading: Reading,
): Continuation | { readonly otherUnit: string } | undefined {
	const { name, unit: inFile } = block.signal;
	const type = typeOfAttribute({ attribute_id: target.id, attribute_type: target.type });
	if (!fits(block, type)) return undefined;
	const stored = { type, unit: target.unit };
	const stated = correction?.unit ?? inFile;
	const decision = decideUnit({ stated: target.unit, chosen: target.givenUnit }, stated);
	if (decision.action === "store") return stored;
	if (decision.action === "label") return { type, unit: decision.unit };
	if (decision.action === "separate") return { otherUnit: decision.unit };
	if (type.shape !== "scalar") return undefined;
	const unit = target.givenUnit ?? target.unit ?? "";
	reading.note(
		"unit_assumed",
		phrase`"${name}" was converted from ${stated ?? ""} to ${unit}, the unit of the stored values.`,
	);
	return { ...stored, convert: (value) => applyRelation(decision.relation, value) };
}

/** Returns whether a type can store every value of a block. */
function fits({ signal, values }: SampleBlock, type: AttributeType): boolean {
	if (type.shape === "structured") return true;
	if (!(values instanceof Float64Array)) return false;
	if (signal.fields === undefined) return type.shape === "scalar";
	return type.shape === "vector" && signal.fields.every((field) => fieldIndex(type, field) !== -1);
}
