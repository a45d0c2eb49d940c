import { type JsonValue, type Phrase, type PhraseData, phrase, phraseText } from "@sensocto/protocol";

/** A file to be read: on disk, in a browser or in memory. */
export interface FileSource {
	/** Its name without folders. */
	readonly name: string;
	/** In bytes; null while unknown. */
	readonly size: number | null;
	/** Its bytes from the beginning; some formats are read twice. */
	open(): AsyncIterable<Uint8Array>;
}

/** One signal of a recording. Two signals are the same only when they are the same object. */
export interface Signal {
	/** As the file calls it. */
	readonly name: string;
	/** As the file gives it; null when it names none. */
	readonly unit: string | null;
	/** Samples per second of an evenly sampled signal, else null. */
	readonly rateHz: number | null;
	/** Name of a type of the platform's catalogue, where the format says what the signal is. */
	readonly type?: string;
	/** Names of the numbers of each sample; absent when a sample is one number or one JSON value. */
	readonly fields?: readonly string[];
	/** Id of the attribute, in files that this platform has written. */
	readonly attributeId?: string;
	/** The device it belongs to, where a file or several that belong together name one. */
	readonly device?: Device;
}

/** What a file says about the device that recorded a signal. */
export interface Device {
	/** Tells the devices of an import apart. */
	readonly key: string;
	readonly name: string;
	/** Attribution of the data, e.g. where it was published. */
	readonly source?: string;
}

/** Samples of one signal, in the order of the file. They are valid until the next block is asked for. */
export interface SampleBlock {
	readonly signal: Signal;
	/** Time of each sample in ms since 1970, with fractions. */
	readonly times: Float64Array;
	/** A number for each sample, or for each of its fields; or JSON values. NaN stands for a gap. */
	readonly values: Float64Array | readonly JsonValue[];
}

/** Reads recordings of one format. Whoever stops asking for blocks stops the reading. */
export type ReadFile = (file: FileSource, reading: Reading) => AsyncGenerator<SampleBlock>;

/** Units in which the times of a table may count. */
export const TIME_UNITS = ["ns", "us", "ms", "s", "min", "h", "d"] as const;

/** One of {@link TIME_UNITS}. */
export type TimeUnit = (typeof TIME_UNITS)[number];

/** What a person may say about a file that the file leaves open. */
export interface ReadOptions {
	/** Time zone of times that name none, e.g. `Europe/Berlin`. Default: UTC. */
	readonly zone?: string;
	/** When a recording without a date began, in ms since 1970. Default: midnight before last. */
	readonly startMs?: number;
	/** Samples per second of a table that has no times. */
	readonly rateHz?: number;
	/** What stands first in dates such as 01/02/2024. */
	readonly dateOrder?: "day" | "month";
	/** What the times of a table count, where its title does not say. */
	readonly timeUnit?: TimeUnit;
	/** The decimal sign of a table's numbers. */
	readonly decimal?: "point" | "comma";
	/** Only the begin is going to be read: a table hands over its rare signals without waiting for a full block. */
	readonly isPreview?: boolean;
}

/** Something a person should know about how a file was read. */
export interface ReadNote {
	readonly reason:
		| "zone_assumed"
		| "start_assumed"
		| "rate_assumed"
		| "time_unit_assumed"
		| "date_order_assumed"
		| "value_unreadable"
		| "left_out"
		| "unordered"
		| "cut_short"
		| "already_imported";
	/** In English. */
	readonly message: string;
	/** The message for translation; absent where it was noted as plain text. */
	readonly phrase?: PhraseData;
}

/** Notes that one reading keeps. */
const MAX_NOTES = 100;

const DAY_MS = 86_400_000;

/** One reading of files: what is known beforehand, and what came up on the way. */
export class Reading {
	readonly options: ReadOptions;
	readonly notes: ReadNote[] = [];
	readonly #nowMs: number;
	readonly #told = new Set<string>();

	/** @param nowMs the present, in ms since 1970 */
	constructor(nowMs: number, options: ReadOptions = {}) {
		this.#nowMs = nowMs;
		this.options = options;
	}

	/** Notes something once. */
	note(reason: ReadNote["reason"], words: Phrase | string): void {
		const message = typeof words === "string" ? words : phraseText(words);
		if (this.notes.length >= MAX_NOTES || this.#told.has(message)) return;
		this.#told.add(message);
		this.notes.push({ reason, message, ...(typeof words !== "string" && { phrase: words }) });
	}

	/** Begin of a recording that names none, in ms since 1970. */
	startOf(file: string): number {
		const { startMs } = this.options;
		if (startMs !== undefined) return startMs;
		// Most recordings last less than a day: this one does not reach into the future.
		const start = (Math.floor(this.#nowMs / DAY_MS) - 1) * DAY_MS;
		this.note(
			"start_assumed",
			phrase`${file} does not say when it was recorded: its begin was taken as ${new Date(start).toISOString()}. Import it again with another start if that matters.`,
		);
		return start;
	}
}
