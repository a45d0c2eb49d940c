import { NUMERIC, OTHER_NUMBER, unitSymbol } from "@sensocto/protocol";
import { storedForm } from "../columns/stored-form.ts";
import { suggestColumn } from "../recipe/suggest-column.ts";
import { ByteStream } from "../recording/byte-stream.ts";
import type { FileSource, Signal } from "../recording/recording.ts";
import type { ExportedSignal } from "../writing/exported-signals.ts";
import { readAnnotations } from "./edf-annotations.ts";
import { readEdfHeader } from "./edf-header.ts";

/** The start of an annotation that describes a signal. The header has no type, and only 16 and 8 ASCII characters for the name and the unit. */
export const SIGNAL_LEGEND = "Signal in this file";

const ENTRY = new RegExp(`^${SIGNAL_LEGEND}: (\\d+) is ([^,]+), ([^,]+)(?:, (.+))?$`, "s");

/** The end of a prefiltering field: the type, the part of the ID that the label lacks, and a unit that the header cannot spell. */
const NOTE = /; type ([^;]+)(?:; id \+([^;]+))?(?:; unit ([^;]+))?$/;

/** The properties of an exported signal that an import restores. */
export type Restored = Required<Pick<Signal, "attributeId" | "name" | "type" | "unit">>;

/** Returns the signal that a label and a unit denote, or undefined if its type would be a guess. */
export function signalInHeader(label: string, stated: string | null): Restored | undefined {
	const none = new Float64Array(0);
	const { id, type, unit } = storedForm({
		signal: { name: label, unit: stated, rateHz: null },
		times: none,
		values: none,
	});
	if (stated === null || type === NUMERIC || type === OTHER_NUMBER) return undefined;
	if ((suggestColumn(label, { unit }).type ?? type.type) !== type.type) return undefined;
	return { name: label, attributeId: id, type: type.type, unit };
}

/**
 * Returns the text for the end of a signal's prefiltering field, which is empty if its label and unit describe it.
 * Returns undefined if its ID does not start with its label.
 */
export function noteOf(
	{ attributeId, attributeType, unit }: ExportedSignal,
	label: string,
	stated: string | null,
): string | undefined {
	const inHeader = signalInHeader(label, stated);
	const isSame = inHeader?.attributeId === attributeId && inHeader.type === attributeType;
	if (isSame && inHeader.unit === unit) return "";
	if (!attributeId.startsWith(label)) return undefined;
	let note = `; type ${attributeType}`;
	if (attributeId !== label) note += `; id +${attributeId.slice(label.length)}`;
	if (unit && unit !== symbolOf(stated)) note += `; unit ${encodeURIComponent(unit.toWellFormed())}`;
	return note;
}

/** Returns the signal that the note in a prefiltering field describes, or undefined if the field has none. */
export function signalInNote(
	prefiltering: string,
	label: string,
	stated: string | null,
): Restored | undefined {
	const note = NOTE.exec(prefiltering);
	if (note === null) return undefined;
	const [, type, rest = "", encoded] = note;
	// Unlike `decodeURIComponent`, this accepts a damaged text.
	const unit = encoded === undefined ? symbolOf(stated) : new URLSearchParams(`unit=${encoded}`).get("unit");
	return { name: label + rest, attributeId: label + rest, type: type!, unit };
}

function symbolOf(stated: string | null): string | null {
	return stated === null ? null : unitSymbol(stated);
}

/** Returns the annotation that describes a signal. `number` counts from 1. */
export function legendOf({ attributeId, attributeType, unit }: ExportedSignal, number: number): string {
	return `${SIGNAL_LEGEND}: ${number} is ${attributeId}, ${attributeType}${unit ? `, ${unit}` : ""}`;
}

/** Reads the legend of an export, by the index of each signal. It precedes all other annotations. */
export async function readLegend(file: FileSource): Promise<Map<number, Restored>> {
	const legend = new Map<number, Restored>();
	const bytes = new ByteStream(file.open());
	try {
		const { recordBytes, signals, width } = await readEdfHeader(bytes, file.name);
		const last = signals.at(-1)!;
		for (let record = 0; last.isAnnotations && record < signals.length; record++) {
			const { notes } = readAnnotations(
				(await bytes.take(recordBytes)).subarray(recordBytes - last.samples * width),
			);
			const entries = notes.map(({ text }) => ENTRY.exec(text)).filter((entry) => entry !== null);
			if (entries.length === 0) break;
			for (const [, number, id, type, unit = null] of entries)
				legend.set(Number(number) - 1, { name: id!, attributeId: id!, type: type!, unit });
		}
		return legend;
	} finally {
		await bytes.close();
	}
}
