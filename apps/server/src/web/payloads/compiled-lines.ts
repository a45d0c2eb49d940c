import type { SensorReadings, Signal } from "@sensocto/formats/messages";

/** The layout that the lines of one series repeat. */
interface Layout {
	/** The measurement and the tags. */
	readonly head: string;
	readonly sensor: SensorReadings;
	/** `prefix` is the text before the value, such as `,co2=`. */
	readonly fields: readonly { readonly prefix: string; readonly signal: Signal }[];
	readonly values: Float64Array;
}

const CHAR = { space: 32, minus: 45, point: 46, zero: 48, i: 105, return: 13 } as const;

/** A number with up to 15 digits is exact, so dividing it by one of these rounds as parsing does. */
const POWERS = Array.from({ length: 16 }, (_, exponent) => Number(`1e${exponent}`));

/**
 * Reads the lines of InfluxDB's line protocol that repeat the series and fields of an earlier line, with decimal numbers.
 * It uses no pattern and suggests nothing. Every other line is left to the full parser.
 */
export class CompiledLines {
	readonly #text: string;
	readonly #timeOf: (timestamp: number) => number | undefined;
	readonly #layouts = new Map<string, Layout>();
	#last: Layout | undefined;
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
			prefix: `${at === 0 ? " " : ","}${key}=`,
			signal: signal!,
		}));
		this.#last = { head, sensor, fields, values: new Float64Array(fields.length) };
		this.#layouts.set(head, this.#last);
	}

	/** Adds the values of the line between two positions. Returns their number, which is 0 if it fits no layout. */
	read(start: number, end: number): number {
		const text = this.#text;
		const layout = this.#layoutAt(start, end);
		if (layout === undefined) return 0;
		const { fields, head, sensor, values } = layout;
		this.#at = start + head.length;
		for (let k = 0; k < fields.length; k++) {
			const { prefix } = fields[k]!;
			if (!text.startsWith(prefix, this.#at)) return 0;
			this.#at += prefix.length;
			values[k] = this.#number(true);
			if (Number.isNaN(values[k])) return 0;
		}
		if (text.charCodeAt(this.#at++) !== CHAR.space) return 0;
		const timestamp = this.#number(false);
		if (text.charCodeAt(this.#at) === CHAR.return) this.#at++;
		if (Number.isNaN(timestamp) || this.#at !== end) return 0;
		const time = this.#timeOf(timestamp);
		for (let k = 0; k < fields.length; k++) sensor.add(fields[k]!.signal, values[k], time);
		return fields.length;
	}

	#layoutAt(start: number, end: number): Layout | undefined {
		const line = this.#text.slice(start, end);
		const head = line.slice(0, line.indexOf(" "));
		if (head !== this.#last?.head) this.#last = this.#layouts.get(head);
		return this.#last;
	}

	/** Reads an integer. A field may also have decimals, or the suffix `i`. Returns NaN if there is no digit. */
	#number(isField: boolean): number {
		const text = this.#text;
		const start = this.#at;
		const isNegative = text.charCodeAt(start) === CHAR.minus;
		let at = isNegative ? start + 1 : start;
		let digits = 0;
		let whole = 0;
		let point = -1;
		for (; at < text.length; at++) {
			const code = text.charCodeAt(at);
			if (code >= CHAR.zero && code <= CHAR.zero + 9) {
				whole = whole * 10 + (code - CHAR.zero);
				digits++;
			} else if (code === CHAR.point && isField && point < 0) point = digits;
			else break;
		}
		this.#at = isField && point < 0 && text.charCodeAt(at) === CHAR.i ? at + 1 : at;
		if (digits === 0) return Number.NaN;
		if (digits >= POWERS.length) return Number(text.slice(start, at));
		return (isNegative ? -whole : whole) / POWERS[point < 0 ? 0 : digits - point]!;
	}
}
