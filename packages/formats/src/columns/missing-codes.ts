import { findAttributeType, phrase, rangeIn } from "@sensocto/protocol";
import { applyColumn } from "../recipe/apply-column.ts";
import { isFieldLimit } from "../recipe/check.ts";
import type { Reading, SampleBlock } from "../recording/recording.ts";

/**
 * Suggests and applies codes for "missing", unless the recipe lists them. A common code counts if the signal's type cannot
 * have that value, and all other values of the block are plausible.
 *
 * @param found the signal's codes from earlier blocks, to which new ones are added
 */
export function withoutCodes(
	block: SampleBlock,
	found: Set<number>,
	file: string,
	reading: Reading,
): SampleBlock {
	const { signal, values } = block;
	const column = reading.columnOf(signal.name);
	const type = findAttributeType(signal.type ?? signal.name);
	if (
		type === undefined ||
		type.waveform ||
		type.type === "rr" ||
		column?.missing ||
		!(values instanceof Float64Array)
	)
		return block;
	// Plots and analyses already ignore the codes that the catalogue lists.
	const listed = type.fields[0]?.unknown ?? [];
	const kept = listed.find((code) => values.includes(code));
	if (kept !== undefined)
		reading.note(
			"type_assumed",
			phrase`${file}: "${signal.name}" contains ${kept}, which devices write if they have no value.`,
		);
	const range = rangeIn(
		type,
		"plausible",
		column?.unit ?? signal.unit ?? reading.storedOf(signal)?.unit ?? null,
	);
	if (range === undefined || signal.fields || signal.attributeId) return block;
	const outside = new Set<number>();
	for (const value of values) {
		if (!(value < range[0] || value > range[1]) || listed.includes(value)) continue;
		outside.add(value);
		if (!isFieldLimit(value)) break;
	}
	if ([...outside].every((value) => isFieldLimit(value)))
		for (const code of outside) {
			found.add(code);
			reading.note("left_out", phrase`${file}: ${code} in "${signal.name}" was read as a missing value.`);
		}
	return found.size === 0
		? block
		: { ...block, values: values.map(applyColumn({ missing: [...found] }).number) };
}
