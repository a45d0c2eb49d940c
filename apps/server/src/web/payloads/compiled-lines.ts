import type { SensorReadings, Signal } from "@sensocto/formats/messages";

/** The layout that the lines of one series repeat. */
interface Layout {
	/** The measurement and the tags. */
	readonly head: Uint16Array;
	readonly sensor: SensorReadings;
	/** `prefix` is the text before the value, such as `,co2=`. */
	readonly fields: readonly { readonly prefix: Uint16Array; readonly signal: Signal }[];
	readonly values: Float64Array;
}

const CHAR = { space: 32, minus: 45, point: 46, zero: 48, i: 105, return: 13 } as const;

/** A number with up to 15 digits is exact, so dividing it by one of these rounds as parsing does. */
const POWERS = Array.from({ length: 16 }, (_, exponent) => Number(`1e${exponent}`));

/** Maximum length of a text whose code units use {@link sharedBytes}. */
const MAX_SHARED_UNITS = 524_288;

let sharedBytes: Buffer | undefined;

/**
 * Reads the lines of InfluxDB's line protocol that repeat the series and fields of an earlier line, with decimal numbers.
 * It uses no pattern and suggests nothing. Every other line is left to the full parser.
 */
export class CompiledLines {
	readonly #text: string;
	readonly #timeOf: (timestamp: number) => number | undefined;
	readonly #layouts = new Map<string, Layout>();
	#last: Layout | undefined;
	/** The text as code units, once a layout is needed. */
	#units: Uint16Array | undefined;
	#at = 0;

	constructor(text: string, timeOf: (timestamp: number) => number | undefined) {
		this.#text = text;
		this.#timeOf = timeOf;
	}

	/** Compiles the layout of a line that the full parser has read. */
	add(
		line: string,
		sensor: SensorReadings,
		read: readonly { key: string; signal: Signal | undefined }[],
	): void {
		if (line.includes("\\") || read.some(({ signal }) => signal === undefined)) return;
		const head = line.slice(0, line.indexOf(" "));
		const fields = read.map(({ key, signal }, at) => ({
			prefix: unitsOf(`${at === 0 ? " " : ","}${key}=`),
			signal: signal!,
		}));
		this.#last = { head: unitsOf(head), sensor, fields, values: new Float64Array(fields.length) };
		this.#layouts.set(head, this.#last);
	}

	/** Adds the values of the line between two positions. Returns their number, which is 0 if it fits no layout. */
	read(start: number, end: number): number {
		const layout = this.#layoutAt(start, end);
		if (layout === undefined) return 0;
		const { fields, head, sensor, values } = layout;
		const units = this.#units!;
		this.#at = start + head.length;
		for (let k = 0; k < fields.length; k++) {
			const { prefix } = fields[k]!;
			if (!hasAt(units, prefix, this.#at)) return 0;
			this.#at += prefix.length;
			values[k] = this.#number(units, true);
			if (Number.isNaN(values[k])) return 0;
		}
		if (units[this.#at++] !== CHAR.space) return 0;
		const timestamp = this.#number(units, false);
		if (units[this.#at] === CHAR.return) this.#at++;
		if (Number.isNaN(timestamp) || this.#at !== end) return 0;
		const time = this.#timeOf(timestamp);
		for (let k = 0; k < fields.length; k++) sensor.add(fields[k]!.signal, values[k], time);
		return fields.length;
	}

	#layoutAt(start: number, end: number): Layout | undefined {
		if (this.#layouts.size === 0 || start >= end) return undefined;
		this.#units ??= sharedUnitsOf(this.#text);
		const last = this.#last;
		if (last && hasAt(this.#units, last.head, start) && this.#units[start + last.head.length] === CHAR.space)
			return last;
		const line = this.#text.slice(start, end);
		this.#last = this.#layouts.get(line.slice(0, line.indexOf(" ")));
		return this.#last;
	}

	/** Reads an integer. A field may also have decimals, or the suffix `i`. Returns NaN if there is no digit. */
	#number(units: Uint16Array, isField: boolean): number {
		const start = this.#at;
		const isNegative = units[start] === CHAR.minus;
		let at = isNegative ? start + 1 : start;
		let digits = 0;
		let whole = 0;
		let point = -1;
		for (; at < units.length; at++) {
			const code = units[at]!;
			if (code >= CHAR.zero && code <= CHAR.zero + 9) {
				whole = whole * 10 + (code - CHAR.zero);
				digits++;
			} else if (code === CHAR.point && isField && point < 0) point = digits;
			else break;
		}
		this.#at = isField && point < 0 && units[at] === CHAR.i ? at + 1 : at;
		if (digits === 0) return Number.NaN;
		if (digits >= POWERS.length) return Number(this.#text.slice(start, at));
		return (isNegative ? -whole : whole) / POWERS[point < 0 ? 0 : digits - point]!;
	}
}

/** Returns the UTF-16 code units of a text. Reading them from an array is several times faster than `charCodeAt`. */
function unitsOf(text: string): Uint16Array {
	const bytes = Buffer.from(text, "utf16le");
	return new Uint16Array(bytes.buffer, bytes.byteOffset, text.length);
}

/**
 * Like {@link unitsOf}, but the result is valid only until the next call. A new buffer for each request would cause page
 * faults and full garbage collections.
 */
function sharedUnitsOf(text: string): Uint16Array {
	if (text.length > MAX_SHARED_UNITS) return unitsOf(text);
	sharedBytes ??= Buffer.allocUnsafeSlow(2 * MAX_SHARED_UNITS);
	sharedBytes.write(text, "utf16le");
	return new Uint16Array(sharedBytes.buffer, 0, text.length);
}

function hasAt(units: Uint16Array, part: Uint16Array, at: number): boolean {
	for (let index = 0; index < part.length; index++) if (units[at + index] !== part[index]) return false;
	return true;
}
