import { decodeText } from "../recording/decode-text.ts";

/** An annotation in an EDF+ recording. */
export interface EdfAnnotation {
	/** Seconds since the start of the recording. */
	readonly onset: number;
	/** Duration in seconds; null for a point in time. */
	readonly duration: number | null;
	readonly text: string;
}

/** Delimiters: TEXT separates texts, and DURATION precedes a duration. */
const TEXT = "\x14";
const DURATION = "\x15";

/**
 * Reads the annotations of one record (EDF+ specification, 2.2.4).
 *
 * The first entry with an empty text is not an annotation. It gives the start time of the record.
 */
export function readAnnotations(bytes: Uint8Array): {
	readonly onset: number | null;
	readonly notes: readonly EdfAnnotation[];
} {
	const notes: EdfAnnotation[] = [];
	let start: number | null = null;
	for (let from = 0; from < bytes.length; from++) {
		if (bytes[from] === 0) continue;
		const end = bytes.indexOf(0, from);
		const list = bytes.subarray(from, end < 0 ? undefined : end);
		from += list.length;
		const [times = "", ...texts] = decodeText(list).split(TEXT);
		const [first = "", durationText] = times.split(DURATION);
		if (!/^[+-]\d/.test(first)) continue;
		const onset = numberOf(first);
		if (start === null && texts[0] === "") start = onset;
		const duration = durationText === undefined ? null : numberOf(durationText);
		for (const text of texts) if (text !== "") notes.push({ onset, duration, text });
	}
	return { onset: start, notes };
}

const numberOf = (text: string): number => Number(text.replace(",", "."));

/** Formats seconds without an exponent, at the resolution of 100 ns that readers support. */
const secondsText = (seconds: number): string => seconds.toFixed(7).replace(/\.?0+$/, "");

/** Encodes an annotation in EDF+ format. An empty text marks the start time of a record. */
export function annotationText({ duration, onset, text }: EdfAnnotation): string {
	const start = `${onset < 0 ? "" : "+"}${secondsText(onset)}`;
	const clean = text.replaceAll("\0", " ").replaceAll(TEXT, " ").replaceAll(DURATION, " ");
	return `${start}${duration === null ? "" : `${DURATION}${secondsText(Math.abs(duration))}`}${TEXT}${clean}${TEXT}\0`;
}
