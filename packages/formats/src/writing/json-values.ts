import { type AttributeType, type JsonValue, present, typeOfAttribute } from "@sensocto/protocol";
import type { ExportedSignal } from "./exported-signals.ts";
import type { Cursor } from "./merged-rows.ts";
import { shortNumber } from "./number-text.ts";
import { Snippet, type TextBytes } from "./text-bytes.ts";

/** Appends the sample at a cursor. */
export type WriteValue = (out: TextBytes, cursor: Cursor) => void;

/** The value of the first field in a template. No field name contains a number with as many digits. */
const PLACEHOLDER = 1_000_000;
const PLACEHOLDERS = /(\d{7})/;

/** Returns the sample at a cursor as a JSON value. A gap in a numeric signal is NaN. */
export function valueAt({ index, page, signal }: Cursor): JsonValue {
	const { fields, precision } = signal;
	if (precision === "json") return page.values[index] as JsonValue;
	if (fields.length === 0) return shortNumber(page.values[index] as number, precision);
	const from = index * fields.length;
	const sample = (page.values as Float64Array).slice(from, from + fields.length);
	return present(
		typeOf(signal),
		sample.map((value) => shortNumber(value, precision)),
	);
}

/**
 * Returns a function that appends `encode(valueAt(cursor))`. For a sample of finite numbers it fills in a template, which
 * is several times faster.
 *
 * @param encode Must write finite numbers as JSON does.
 */
export function valueWriter(signal: ExportedSignal, encode: (value: JsonValue) => string): WriteValue {
	const { fields, precision } = signal;
	const writeAny: WriteValue = (out, cursor) => out.text(encode(valueAt(cursor)));
	const hasWords = fields.length > 0 && typeOf(signal).fields.some(({ states }) => states !== undefined);
	if (precision === "json" || hasWords) return writeAny;
	const width = Math.max(1, fields.length);
	const placeholders = Float64Array.from({ length: width }, (_, field) => PLACEHOLDER + field);
	const page = { times: Float64Array.of(0), values: placeholders };
	const parts = encode(valueAt({ signal, page, index: 0 })).split(PLACEHOLDERS);
	const texts = parts.filter((_, at) => at % 2 === 0).map((text) => new Snippet(text));
	const order = parts.filter((_, at) => at % 2 === 1).map((digits) => Number(digits) - PLACEHOLDER);
	return (out, cursor) => {
		const values = cursor.page.values as Float64Array;
		const from = cursor.index * width;
		for (let field = 0; field < width; field++)
			if (!Number.isFinite(values[from + field])) return writeAny(out, cursor);
		for (let at = 0; at < order.length; at++) {
			out.snippet(texts[at]!);
			out.number(values[from + order[at]!]!, precision);
		}
		out.snippet(texts[order.length]!);
	};
}

/** Returns the catalogue's entry for a signal. */
export function typeOf({ attributeId, attributeType }: Omit<ExportedSignal, "read">): AttributeType {
	return typeOfAttribute({ attribute_id: attributeId, attribute_type: attributeType });
}

/** Text that would be parsed as another value, or that contains a line break. */
export const LIKE_JSON = /^(?:[[{"]|-?\d|(?:true|false|null|NaN)$|$)|[\r\n]/;
