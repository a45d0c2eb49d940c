import {
	check,
	type Device,
	MAX_IMPORTED_SIGNALS,
	RateMeter,
	Reading,
	type ReadNote,
	type ReadOptions,
	type Recording,
	type SampleBlock,
	type Signal,
	type SignalCorrection,
	storedForm,
} from "@sensocto/formats";
import { LIMITS, nameWithUnit, payloadProblem, phrase, SensoctoError } from "@sensocto/protocol";
import { HISTORY } from "../../storage/history/history-limits.ts";
import type { Overlap } from "../../storage/history/staging/separate-samples.ts";
import { TIME_STEP_MS } from "../samples/sample-chunk.ts";
import { type ImportedSignal, importedSignal } from "./imported-signal.ts";
import type { BatchedSeries } from "./sample-batches.ts";
import { continuationOf, type TargetSignal } from "./stored-signal.ts";

/** Maximum number of samples of a block that are checked for signs of a misreading. */
const CHECKED_SAMPLES = 4_096;

/** User-supplied options of an import. */
export interface ImportOptions extends ReadOptions {
	/** Id of the sensor that gets the samples. */
	readonly sensor?: string;
	/** Id of the import whose sensors are deleted once this one is stored. */
	readonly replace?: string | undefined;
	/** The key by which the recipe can be found again. */
	readonly recipeKey?: string | undefined;
	/** The note about the options in the request that do not exist. */
	readonly ignored?: ReadNote | undefined;
}

/** A staged series with its metadata. */
export interface StagedAttribute {
	/** Identifies the series in the staging area. */
	readonly key: string;
	readonly described: ImportedSignal["described"];
	/** Null if the file specifies the rate, or if the signal has none. */
	readonly meter: Pick<RateMeter, "rateHz"> | null;
	/** Set if one of its times may occur twice. */
	overlap?: Overlap;
}

/** The data staged so far for one device. */
export interface StagedSensor {
	/** The device's name in the files. */
	readonly name: string;
	readonly source: string;
	readonly attributes: Map<string, StagedAttribute>;
	fromMs: number;
	toMs: number;
}

interface Writer {
	readonly attribute: StagedAttribute;
	readonly meter: RateMeter | null;
	readonly imported: ImportedSignal;
	readonly sensor: StagedSensor;
	readonly series: BatchedSeries;
	/**
	 * Time of the previous sample in ms, and whether time went forwards (positive) or backwards (negative) to reach it.
	 */
	lastMs: number;
	direction: number;
	blocks: number;
	/** The kinds of finding that have been reported. */
	readonly findings: Set<string>;
}

/** Creates a series in the staging area. */
type NewSeries = (described: ImportedSignal["described"]) => BatchedSeries;

/** Reads recordings into staged series. It does not yield to the event loop, so it runs on a worker thread. */
export class ImportRun {
	readonly sensors = new Map<string, StagedSensor>();
	/** Collects notes on how the files were parsed. */
	readonly reading: Reading;
	readonly #newSeries: NewSeries;
	readonly #options: ImportOptions;
	readonly #writers = new Map<Signal, Writer | null>();
	/** The fields of all signals so far. */
	readonly #fields = new Set<string>();
	readonly #nowMs: number;
	readonly #target: ReadonlyMap<string, TargetSignal>;
	samples = 0;

	/** @param target the signals that the sensor in `options.sensor` already has, by attribute id */
	constructor(
		nowMs: number,
		newSeries: NewSeries,
		options: ImportOptions,
		target: ReadonlyMap<string, TargetSignal> = new Map(),
	) {
		this.#target = target;
		this.#nowMs = nowMs;
		this.#newSeries = newSeries;
		this.#options = options;
		this.reading = new Reading(nowMs, options);
		this.reading.stored = target;
		if (options.ignored) this.reading.notes.push(options.ignored);
	}

	/** @throws SensoctoError `unreadable_file` */
	async read(recording: Recording): Promise<void> {
		for await (const block of recording.read(this.reading)) {
			const writer = block.times.length > 0 ? this.#writerOf(block, recording) : null;
			if (writer === null) continue;
			writer.meter?.add(block.times);
			checkDepth(block, recording.name);
			this.#checkBlock(writer, block);
			const timed = this.#checkTimes(writer, block.times, recording);
			this.samples += Math.min(timed, writer.imported.append(writer.series, block));
		}
	}

	/** Reports the corrections that matched no signal. Call it after all recordings have been read. */
	reportUnusedCorrections(): void {
		const unused = Object.keys(this.reading.recipe.columns ?? {}).filter((field) => !this.#fields.has(field));
		const listed = unused.slice(0, 20).join(", ");
		if (listed) this.reading.note("option_unused", phrase`These corrections match no signal: ${listed}.`);
	}

	/** Reports signs of a misreading. A check sorts its samples, so only the blocks 1, 4, 16 and so on get one. */
	#checkBlock(writer: Writer, { signal, times, values }: SampleBlock): void {
		if (Math.log2(++writer.blocks) % 2 !== 0 || signal.attributeId !== undefined) return;
		const { attributeType: type, unit } = writer.imported.described;
		const leading = times.subarray(0, CHECKED_SAMPLES);
		const checked = {
			name: signal.name,
			type,
			unit,
			times: leading.every(isStorable) ? leading : leading.filter(isStorable),
			values: signal.fields ? [] : values.slice(0, CHECKED_SAMPLES),
		};
		for (const finding of check([checked], this.#nowMs)) {
			if (!writer.findings.has(finding.code)) this.reading.note("suspicious", finding.phrase);
			writer.findings.add(finding.code);
		}
	}

	/**
	 * Updates a sensor's time range from samples in any order, and adds a note if samples may be lost.
	 * @returns The number of timestamps that the history can store.
	 */
	#checkTimes(writer: Writer, times: Float64Array, { format, name: file }: Recording): number {
		let { fromMs, toMs } = writer.sensor;
		let { direction, lastMs } = writer;
		let count = 0;
		let isUnordered = false;
		let hasRepeats = false;
		for (let at = 0; at < times.length; at++) {
			const time = times[at]!;
			if (!isStorable(time)) continue;
			count++;
			if (time < fromMs) fromMs = time;
			if (time > toMs) toMs = time;
			const step = time > lastMs ? 1 : time < lastMs ? -1 : 0;
			if (step * direction < 0) isUnordered = true;
			if (Math.abs(time - lastMs) < TIME_STEP_MS) hasRepeats = true;
			direction = step;
			lastMs = time;
		}
		if (count < times.length)
			this.reading.note(
				"left_out",
				phrase`${file} has timestamps outside the years 1 to 9999. These samples were skipped.`,
			);
		if (isUnordered)
			this.reading.note("unordered", phrase`${file} has timestamps that are out of order. They were sorted.`);
		// Only line protocol states that a later value is a correction. Elsewhere, the clock may have been set back.
		if (isUnordered || hasRepeats)
			writer.attribute.overlap = /line protocol/i.test(format) ? "replace" : "separate";
		Object.assign(writer.sensor, { fromMs, toMs });
		Object.assign(writer, { direction, lastMs });
		return count;
	}

	#writerOf(block: SampleBlock, recording: Recording): Writer | null {
		const { signal } = block;
		const known = this.#writers.get(signal);
		if (known !== undefined) return known;
		if (this.#writers.size >= MAX_IMPORTED_SIGNALS)
			throw new SensoctoError("unreadable_file", {
				file: recording.name,
				received: phrase`more than ${MAX_IMPORTED_SIGNALS} signals`,
			});
		this.#fields.add(this.reading.fieldOf(signal.name));
		const correction = this.reading.correctionOf(signal.name);
		const writer = correction?.skip === true ? null : this.#newWriter(block, recording, correction);
		this.#writers.set(signal, writer);
		return writer;
	}

	#newWriter(block: SampleBlock, recording: Recording, correction: SignalCorrection | undefined): Writer {
		const sensor = this.#sensorOf(block.signal.device, recording);
		const { id } = storedForm(block, correction);
		let attributeId = id;
		for (let count = 2; sensor.attributes.has(attributeId); count++) attributeId = `${id}_${count}`;
		const target = this.#target.get(attributeId);
		const continuation =
			target && continuationOf(block, correction, { ...target, id: attributeId }, this.reading);
		if (continuation !== undefined && "otherUnit" in continuation) {
			const name = nameWithUnit(attributeId, continuation.otherUnit);
			this.reading.note(
				"unit_assumed",
				phrase`${recording.name}: the unit of "${attributeId}" changes. Its values in ${continuation.otherUnit} were stored in "${name}".`,
			);
			return this.#newWriter(block, recording, { ...correction, name });
		}
		const imported = importedSignal(block.signal, block, correction, continuation);
		const series = this.#newSeries(imported.described);
		const { samplingRateHz } = imported.described;
		const meter =
			block.signal.rateHz === null && samplingRateHz !== null ? new RateMeter(samplingRateHz) : null;
		const attribute = { key: series.key, described: imported.described, meter };
		sensor.attributes.set(attributeId, attribute);
		return {
			attribute,
			imported,
			sensor,
			series,
			meter,
			lastMs: Number.NaN,
			direction: 0,
			blocks: 0,
			findings: new Set(),
		};
	}

	#sensorOf(device: Device | undefined, recording: Recording): StagedSensor {
		// If a target sensor was specified, it receives all signals.
		const key = this.#options.sensor !== undefined ? "" : (device?.key ?? recording.name);
		const known = this.sensors.get(key);
		if (known !== undefined) return known;
		const from = `Imported from ${recording.name} (${recording.format})`;
		const sensor: StagedSensor = {
			name: device?.name ?? recording.name.replace(/\.[^.]+$/, ""),
			source: device?.source === undefined ? from : `${from}; ${device.source}`,
			attributes: new Map(),
			fromMs: Number.POSITIVE_INFINITY,
			toMs: Number.NEGATIVE_INFINITY,
		};
		this.sensors.set(key, sensor);
		return sensor;
	}
}

const isStorable = (time: number): boolean => time >= HISTORY.time.min && time <= HISTORY.time.max;

/** Applies the nesting limit of live payloads, because the history cannot store arbitrarily deep values. */
function checkDepth({ values }: SampleBlock, file: string): void {
	if (values instanceof Float64Array || !values.some((value) => payloadProblem(value) === "payload_too_deep"))
		return;
	throw new SensoctoError("unreadable_file", {
		file,
		received: phrase`a value nested more than ${LIMITS.payloadDepth} levels deep`,
	});
}
