import { withoutNoise } from "./find-numbers.ts";
import { jsonValues } from "./json-values.ts";
import type { Line } from "./line-splitter.ts";
import { NmeaReader } from "./nmea-reader.ts";
import type { PrintedValue } from "./printed-value.ts";
import { textValues, wordsOf } from "./text-values.ts";

/** What Espressif's chips print before the sketch starts. A board that sleeps repeats it before each reading. */
const BOOT_TEXT =
	/^ ?(?:ets |rst:|configsip:|clk_drv:|mode:[DQ]|load[: ]0x|entry 0x|ho \d+ tail|tail \d|c(?:hk)?sum 0x|ESP-ROM:|Build:|SPIWP:|[IW] \(\d+\) (?:boot|cpu_start|heap_init|esp_image|spi_flash|app_init|efuse_init|main_task)[.:])/;

/** Number of lines above a table that may describe it. */
const CAPTIONS = 4;

/** A line such as `Gyroscope:`, and the patterns that have followed it. */
interface Heading {
	readonly words: string;
	readonly patterns: Set<string>;
}

/** A line that makes the one above it a heading. */
const UNDERLINE = /^[-=]{3,}$/;

/** Most values under one heading. */
const MAX_BLOCK = 64;

/** Finds the values of each line, and remembers the lines above that describe them. */
export class LineReader {
	/** The latest lines that were not rows of a table, oldest first. */
	captions: readonly string[] = [];
	readonly #nmea = new NmeaReader();
	#heading: Heading | undefined;
	/** The previous line if it had no values, and otherwise empty. */
	#message = "";

	read({ state, text }: Line): PrintedValue[] {
		if (state === "damaged" || state === "too long" || BOOT_TEXT.test(text)) return [];
		// A checksum or a pair of braces shows that a line is whole, so even the first one counts.
		const structured = this.#nmea.read(text.trim()) ?? jsonValues(text.trim());
		if (structured !== undefined) return structured;
		const line = withoutNoise(text);
		const values = textValues(line);
		const isRow = values.some(({ cell }) => cell !== undefined);
		if (line !== "" && !isRow) this.captions = [...this.captions.slice(1 - CAPTIONS), line];
		if (state === "cut") return [];
		if (values.length === 0) {
			this.#readHeading(line);
			return [];
		}
		this.#message = "";
		return this.#underHeading(values);
	}

	#readHeading(line: string): void {
		const title = UNDERLINE.test(line) ? this.#message : line;
		const words = /:$|^[-=*#[]/.test(line) ? wordsOf(title) : "";
		this.#message = line;
		if (words !== "") this.#heading = { words, patterns: new Set() };
		else if (this.#heading?.patterns.size !== 0) this.#heading = undefined;
	}

	/** A heading distinguishes equal labels, and names axes and bare numbers. Its block ends when a pattern repeats. */
	#underHeading(values: PrintedValue[]): PrintedValue[] {
		const heading = this.#heading;
		if (heading === undefined) return values;
		if (heading.patterns.size > MAX_BLOCK || values.some(({ pattern }) => heading.patterns.has(pattern))) {
			this.#heading = undefined;
			return values;
		}
		for (const { pattern } of values) heading.patterns.add(pattern);
		return values.map((each, at) => ({
			...each,
			pattern: `${heading.words}: ${each.pattern}`,
			fallbacks: [each.pattern, ...each.fallbacks],
			label: labelUnder(heading.words, each.label, values.length > 1 ? ` ${at + 1}` : ""),
			context: heading.words,
		}));
	}
}

function labelUnder(heading: string, label: string, number: string): string {
	if (label === "") return heading + number;
	return /^[WXYZ]\d?$/i.test(label) ? `${heading} ${label}` : label;
}
