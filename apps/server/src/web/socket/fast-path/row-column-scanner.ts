import { EARLIEST_DATE_MS, LIMITS } from "@sensocto/protocol";
import { BLOCK } from "../../../domain/samples/sample-block.ts";
import { STEP_SAMPLES } from "../../../domain/sensors/live/frame-reader.ts";
import type { ScannedRow } from "../../../domain/sensors/live/scanned-batch.ts";
import { ByteScanner } from "./byte-scanner.ts";

const COMMA = 0x2c;
const CLOSE_LIST = 0x5d;

/** The byte offsets at which a row, its value and its timestamp start and end. */
export class RowLayout {
	from = 0;
	to = 0;
	valueFrom = 0;
	valueTo = 0;
	timeFrom = 0;
	timeTo = 0;
}

/** Scans a list of measurements as one column, if they differ only in their number and their date. Hot path. */
export class RowColumnScanner extends ByteScanner {
	readonly column = {
		count: 1,
		t0: 0,
		ids: [""],
		ends: new Int32Array(1),
		offsets: new Float64Array(STEP_SAMPLES),
		values: new Float64Array(STEP_SAMPLES),
	};

	/** Reads the rows after the first one, which has been scanned. Returns the offset after the list, or -1. */
	scan(bytes: Buffer, first: ScannedRow, layout: RowLayout): number {
		const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
		const { ends, ids, offsets, values } = this.column;
		const { from, timeFrom, timeTo, to, valueFrom, valueTo } = layout;
		const leading = timeFrom < valueFrom ? offsets : values;
		const trailing = timeFrom < valueFrom ? values : offsets;
		// Every row repeats three parts of the first: before, between and after its two numbers.
		const headLength = Math.min(timeFrom, valueFrom) - from;
		const middleFrom = Math.min(timeTo, valueTo);
		const middleLength = Math.max(timeFrom, valueFrom) - middleFrom;
		const tailFrom = Math.max(timeTo, valueTo);
		const tailLength = to - tailFrom;
		offsets[0] = first.time;
		values[0] = first.sample;
		let count = 1;
		let at = to;
		for (; bytes[at] === COMMA; count++) {
			if (count === STEP_SAMPLES || !repeats(view, from, at + 1, headLength)) return -1;
			at = this.numberAt(bytes, at + 1 + headLength, true);
			leading[count] = this.number;
			if (at < 0 || !repeats(view, middleFrom, at, middleLength)) return -1;
			at = this.numberAt(bytes, at + middleLength, true);
			trailing[count] = this.number;
			if (at < 0 || !repeats(view, tailFrom, at, tailLength)) return -1;
			at += tailLength;
		}
		if (count < BLOCK.minSamples || bytes[at] !== CLOSE_LIST) return -1;
		for (let k = 0; k < count; k++) if (!isDate(offsets[k]!)) return -1;
		ids[0] = first.attributeId;
		ends[0] = count;
		return at + 1;
	}
}

function isDate(timestamp: number): boolean {
	return timestamp >= EARLIEST_DATE_MS && timestamp <= LIMITS.timestampMs;
}

/** Returns whether the `length` bytes at `at` repeat those at `from`. It compares four at a time. */
function repeats(view: DataView, from: number, at: number, length: number): boolean {
	if (at + length > view.byteLength) return false;
	let k = 0;
	for (; k + 4 <= length; k += 4)
		if (view.getInt32(from + k, true) !== view.getInt32(at + k, true)) return false;
	for (; k < length; k++) if (view.getUint8(from + k) !== view.getUint8(at + k)) return false;
	return true;
}
