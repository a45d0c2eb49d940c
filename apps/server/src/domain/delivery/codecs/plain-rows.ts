import { storageKind } from "../../samples/attribute.ts";
import type { StreamSource } from "../topics/stream-source.ts";
import { shortFloat } from "./wire-number.ts";

const OUT = Buffer.allocUnsafeSlow(2 ** 18);

/** An upper bound for the size of a row, in bytes. */
const MAX_ROW_BYTES = 4_096;

/**
 * Writes rows of numbers or flat vectors as bytes, without an allocation per sample. Returns undefined if the type has
 * another form, a value is unknown, or the rows are too many.
 *
 * @param ids the members that start each row.
 */
export function plainRows(
	ids: string,
	{ ring, type }: StreamSource,
	from: number,
	to: number,
): string | undefined {
	const isVector = type.shape === "vector";
	const isFlat =
		isVector && type.fields.every(({ name, states }) => states === undefined && !name.includes("."));
	if (type.shape !== "scalar" && !isFlat) return undefined;
	const keys = isVector ? type.fields.map(({ name }, k) => `${k === 0 ? "{" : ","}"${name}":`) : [""];
	const isShort = storageKind(type) === 32;
	const headBytes = OUT.write(`,{${ids},"payload":`);
	let at = 0;
	for (let position = from; position < to; position++) {
		if (at + MAX_ROW_BYTES > OUT.length) return undefined;
		OUT.copyWithin(at, 0, headBytes);
		at += headBytes;
		for (let k = 0; k < keys.length; k++) {
			const value = ring.valueAt(position, k) as number;
			if (!Number.isFinite(value)) return undefined;
			at = writeNumber(isShort ? shortFloat(value) : value, writeAscii(keys[k]!, at));
		}
		at = writeAscii(isVector ? '},"timestamp":' : ',"timestamp":', at);
		at = writeAscii("}", writeNumber(Math.floor(ring.timeAt(position)), at));
	}
	return `[${OUT.toString("utf8", 1, at)}]`;
}

/** Writes `String(value)`, with integer arithmetic if it has at most 15 digits and 6 decimals. */
function writeNumber(value: number, from: number): number {
	const size = Math.abs(value);
	const at = value < 0 ? writeAscii("-", from) : from;
	if (size >= 1e9 && size < 1e15 && Number.isInteger(size)) {
		const millions = Math.floor(size / 1e6);
		return writeDigits(size - millions * 1e6, 6, writeDigits(millions, 1, at));
	}
	const millionths = Math.round(size * 1e6);
	if (size >= 1e9 || millionths / 1e6 !== size) return writeAscii(String(size), at);
	const whole = Math.floor(size);
	const point = writeDigits(whole, 1, at);
	if (whole === size) return point;
	let end = writeDigits(millionths - whole * 1e6, 6, writeAscii(".", point));
	while (OUT[end - 1] === 0x30) end--;
	return end;
}

/** Writes an integer below a billion, padded with zeros to `minDigits`. */
function writeDigits(value: number, minDigits: number, at: number): number {
	let rest = value | 0;
	let digits = 1;
	for (let limit = 10; limit <= rest; limit *= 10) digits++;
	const end = at + Math.max(digits, minDigits);
	for (let k = end - 1; k >= at; k--) {
		OUT[k] = 0x30 + (rest % 10);
		rest = (rest / 10) | 0;
	}
	return end;
}

function writeAscii(text: string, at: number): number {
	for (let k = 0; k < text.length; k++) OUT[at + k] = text.charCodeAt(k);
	return at + text.length;
}
