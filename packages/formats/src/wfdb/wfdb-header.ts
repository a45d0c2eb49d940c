import { phrase } from "@sensocto/protocol";
import { unreadable } from "../recording/unreadable.ts";

/** One signal of a WFDB record. */
export interface WfdbSignal {
	readonly file: string;
	readonly format: number;
	/** Samples per frame. */
	readonly perFrame: number;
	/** Number of frames by which the signal lags in the file. */
	readonly skew: number;
	/** Byte offset of the first sample in the file. */
	readonly skipBytes: number;
	/** Value = (digital value − baseline) / gain. */
	readonly gain: number;
	readonly baseline: number;
	readonly unit: string;
	readonly name: string;
}

/** The header of a WFDB record (`.hea`). */
export interface WfdbHeader {
	readonly record: string;
	/** Frames per second. */
	readonly rateHz: number;
	/** Number of samples per signal, if specified. */
	readonly frames: number | null;
	/** Start date and time, or only the time, interpreted as UTC; null if absent. */
	readonly startWallMs: number | null;
	readonly isDated: boolean;
	readonly signals: readonly WfdbSignal[];
}

/** Maximum number of samples of a signal per frame. */
const MAX_PER_FRAME = 10_000;

const DEFAULT_RATE = 250;
const DEFAULT_GAIN = 200;

const SIGNAL =
	/^(\S+)\s+(\d+)(?:x(\d+))?(?::(\d+))?(?:\+(\d+))?(?:\s+([-\d.eE+]+)(?:\((-?\d+)\))?(?:\/(\S+))?)?(?:\s+(\d+))?(?:\s+(-?\d+))?(?:\s+-?\d+)?(?:\s+-?\d+)?(?:\s+\d+)?(?:\s+(.*))?$/;

/**
 * Parses a header (WFDB Applications Guide, header(5)).
 *
 * @throws SensoctoError `unreadable_file`, quoting the invalid line
 */
export function readWfdbHeader(text: string, file: string): WfdbHeader {
	const lines = text.split(/\r?\n/).filter((line) => line.trim() !== "" && !line.trimStart().startsWith("#"));
	const [name = "", count = "", rate = "", frames = "", clock, date] = (lines[0] ?? "").trim().split(/\s+/);
	if (name.includes("/"))
		throw unreadable(
			file,
			phrase`a multi-segment record`,
			phrase`Import the headers of its segments, each with its data.`,
		);
	if (!/^\d+$/.test(count))
		throw unreadable(file, phrase`"${lines[0]?.slice(0, 60) ?? ""}" instead of a record line`);
	const signals = lines.slice(1, 1 + Number(count)).map((line, index): WfdbSignal => {
		const parts = SIGNAL.exec(line.trim());
		if (parts === null) throw unreadable(file, phrase`"${line.slice(0, 60)}" instead of a signal`);
		const [
			,
			data,
			format,
			perFrame = "1",
			skew = "0",
			skip = "0",
			gain = "0",
			baseline,
			unit = "mV",
			,
			zero = "0",
			title,
		] = parts;
		return {
			file: data!,
			format: Number(format),
			perFrame: Math.min(Number(perFrame) || 1, MAX_PER_FRAME),
			skew: Number(skew),
			skipBytes: Number(skip),
			gain: Number(gain) || DEFAULT_GAIN,
			baseline: Number(baseline ?? zero),
			unit,
			name: title ?? `Signal ${index + 1}`,
		};
	});
	if (signals.length < Number(count))
		throw unreadable(
			file,
			phrase`${signals.length} of ${count} signals`,
			phrase`The file is truncated. Copy it again.`,
		);
	return {
		record: name,
		rateHz: Math.abs(Number.parseFloat(rate)) || DEFAULT_RATE,
		frames: Number(frames) || null,
		startWallMs: startOf(clock, date),
		isDated: date !== undefined,
		signals,
	};
}

function startOf(clock: string | undefined, date: string | undefined): number | null {
	if (clock === undefined || !/^\d/.test(clock)) return null;
	const [seconds = 0, minutes = 0, hours = 0] = clock.split(":").map(Number).reverse();
	const [day = 1, month = 1, year = 1970] = (date ?? "")
		.split("/")
		.flatMap((part) => (part === "" ? [] : [Number(part)]));
	return Date.UTC(year, month - 1, day, hours, minutes) + Math.round(seconds * 1_000);
}
