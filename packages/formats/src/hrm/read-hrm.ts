import { phrase } from "@sensocto/protocol";
import { RR } from "../recipe/beat-signals.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { clockOf } from "../time/local-clock.ts";

/** Value of `Interval` in files of beat-to-beat intervals. */
const BEATS = 238;

/** Optional columns after the heart rate, in the order of the `SMode` flags, with their factors to metric units. */
const COLUMNS: readonly (readonly [signal: Signal, scale: number, imperialScale: number])[] = [
	[{ name: "Speed", type: "speed", unit: "km/h", rateHz: null }, 0.1, 0.160_934_4],
	[{ name: "Cadence", unit: "/min", rateHz: null }, 1, 1],
	[{ name: "Altitude", type: "altitude", unit: "m", rateHz: null }, 1, 0.3048],
	[{ name: "Power", unit: "W", rateHz: null }, 1, 1],
];

const HEART: Signal = { name: "Heart rate", type: "heartrate", unit: "bpm", rateHz: null };

/** Reads a Polar HRM file: either beat-to-beat intervals, or heart rate samples with any additional columns. */
export async function* readHrm(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const params = new Map<string, string>();
	let section = "";
	let at = 0;
	let run: HrmRun | undefined;
	for await (const lines of linesOf(textOf(file), file.name))
		for (const line of lines) {
			at++;
			const text = line.trim();
			if (text === "") continue;
			if (text.startsWith("[")) {
				section = text;
				if (section === "[HRData]") run = new HrmRun(params, file.name, reading);
			} else if (section === "[Params]") {
				const [name = "", value = ""] = text.split("=");
				params.set(name, value);
			} else if (section === "[HRData]") yield* run!.take(text, at);
		}
	if (run === undefined) throw unreadable(file.name, phrase`no section [HRData]`, phrase`Export it again.`);
	yield* run.end();
}

class HrmRun {
	readonly #builders: readonly BlockBuilder[];
	readonly #scales: readonly number[];
	readonly #isBeats: boolean;
	readonly #stepMs: number;
	readonly #skipped: SkippedValues;
	#time: number;

	constructor(params: ReadonlyMap<string, string>, file: string, reading: Reading) {
		const interval = Number(params.get("Interval"));
		if (!(interval > 0))
			throw unreadable(
				file,
				phrase`the interval "${params.get("Interval") ?? ""}"`,
				phrase`Export it again.`,
			);
		this.#skipped = new SkippedValues(file, reading);
		this.#isBeats = interval === BEATS;
		this.#stepMs = interval * 1_000;
		this.#time = reading.givenStart() ?? startOf(params, file, reading);
		const mode = params.get("SMode") ?? "000000000";
		const isImperial = mode[7] === "1";
		const columns = this.#isBeats ? [] : COLUMNS.filter((_, index) => mode[index] === "1");
		this.#builders = [this.#isBeats ? RR : HEART, ...columns.map(([signal]) => signal)].map(
			(signal) => new BlockBuilder(signal),
		);
		this.#scales = [1, ...columns.map(([, metric, imperial]) => (isImperial ? imperial : metric))];
	}

	*take(line: string, at: number): Generator<SampleBlock> {
		const values = line.split(/\s+/).map(Number);
		if (this.#isBeats) this.#time += values[0] || 0;
		for (const [index, builder] of this.#builders.entries()) {
			const value = values[index];
			// A heart rate of 0 means that the chest strap sent no signal.
			if (value === undefined || (builder.signal === HEART && value === 0)) continue;
			if (Number.isNaN(value)) this.#skipped.add(at, line, builder.signal.name);
			else builder.pushNumber(this.#time, value * this.#scales[index]!);
			if (builder.isFull) yield* lastBlocks([builder]);
		}
		if (!this.#isBeats) this.#time += this.#stepMs;
	}

	end(): Generator<SampleBlock> {
		this.#skipped.end();
		return lastBlocks(this.#builders);
	}
}

function startOf(params: ReadonlyMap<string, string>, file: string, reading: Reading): number {
	const date = /^(\d{4})(\d\d)(\d\d)$/.exec(params.get("Date") ?? "");
	const clock = /^(\d\d?):(\d\d):(\d\d(?:\.\d+)?)$/.exec(params.get("StartTime") ?? "");
	if (date === null || clock === null) return reading.startOf(file);
	const [year, month, day] = date.slice(1).map(Number) as [number, number, number];
	const [hours, minutes, seconds] = clock.slice(1).map(Number) as [number, number, number];
	return clockOf(file, reading).toUtc(
		Date.UTC(year, month - 1, day, hours, minutes) + Math.round(seconds * 1_000),
	);
}
