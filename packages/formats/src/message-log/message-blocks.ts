import {
	isRecord,
	type JsonRecord,
	type JsonValue,
	nameWithUnit,
	OTHER_NUMBER,
	phrase,
	SensoctoError,
	STRUCTURED,
	toMicroseconds,
	unitByValue,
} from "@sensocto/protocol";
import { Flattener } from "../message/flatten.ts";
import { addPoint, isPointLine, type Point, parseLine } from "../message/line-protocol.ts";
import { PAYLOAD_LIMITS } from "../message/payload-limits.ts";
import { Readings } from "../message/readings.ts";
import { ABSOLUTE_S, readSenml } from "../message/senml.ts";
import { numberIn } from "../recipe/field-values.ts";
import { PERSONAL_LABEL } from "../recipe/names.ts";
import { areIncompatible, inUnit } from "../recipe/other-units.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { SkippedValues } from "../recording/skipped-values.ts";
import { linesOf, textOf } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { MAX_SIGNALS } from "../table/signal-limit.ts";
import { UNIT_NS } from "../time/read-stamps.ts";
import { unixMs } from "../time/read-time.ts";

/** Maximum number of names in a note. */
const MAX_LISTED = 20;

/** Reads line protocol as one message for one sensor. */
export async function* lineProtocolBlocks(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const blocks = new MessageBlocks(file.name, reading);
	const flattener = new Flattener(blocks.message);
	const scope = flattener.scope(blocks.sensor);
	const skipped = new SkippedValues(file.name, reading);
	const { timeUnit } = reading.options;
	const timeOf = (count: number): number | undefined =>
		timeUnit === undefined ? unixMs(count) : count * (UNIT_NS[timeUnit] / UNIT_NS.ms);
	const add = (point: Point, time: number): void => {
		const fields = point.fields.filter(([key]) => !blocks.omits(key));
		try {
			addPoint({ ...point, fields }, flattener, { ...scope, time });
		} catch (error) {
			if (!(error instanceof SensoctoError)) throw error;
			throw unreadable(file.name, phrase`more than ${PAYLOAD_LIMITS.fields} columns`);
		}
	};
	let number = 0;
	for await (const lines of linesOf(textOf(file), file.name)) {
		for (const text of lines) {
			number++;
			const line = text.trim();
			if (!isPointLine(line)) continue;
			const point = parseLine(line);
			const time = point?.timestamp === undefined ? undefined : timeOf(point.timestamp);
			if (point === undefined || time === undefined) skipped.add(number, line);
			else add(point, time);
		}
		yield* blocks.take();
		if (reading.options.isPreview) yield* blocks.flush();
	}
	skipped.end();
	yield* blocks.flush();
}

/** Reads a SenML pack. Its relative times count from the start of the recording, because a file has no arrival time. */
export function* senmlBlocks(
	pack: readonly JsonRecord[],
	file: string,
	reading: Reading,
): Generator<SampleBlock> {
	const blocks = new MessageBlocks(file, reading);
	const { message, sensor } = blocks;
	readSenml(pack, sensor, message, toMicroseconds);
	sensor.readings = sensor.readings.filter(({ name }) => !blocks.omits(name));
	for (const signal of Map.groupBy(sensor.readings, ({ name }) => name).values()) roundTimes(signal);
	let startMs: number | undefined;
	for (const each of sensor.readings) {
		const time = each.time as number;
		if (time >= ABSOLUTE_S * 1_000) continue;
		startMs ??= reading.startOf(file);
		each.time = startMs + time;
	}
	yield* blocks.take();
	yield* blocks.flush();
}

/** Rounds a signal's times to whole ms, as in a message, unless that would merge two of them. */
function roundTimes(readings: readonly { time: unknown }[]): void {
	const exact = new Set(readings.map(({ time }) => time as number));
	const rounded = new Set(Array.from(exact, Math.round));
	if (rounded.size < exact.size) return;
	for (const each of readings) each.time = Math.round(each.time as number);
}

/** Converts the readings of a message to the blocks of a recording. Their times must be numbers. */
class MessageBlocks {
	readonly message = new Readings(0, () => undefined);
	readonly sensor = this.message.sensor("file");
	readonly #file: string;
	readonly #reading: Reading;
	readonly #builders = new Map<string, BlockBuilder>();
	readonly #omitted = new Set<string>();
	readonly #guessed: string[] = [];
	readonly #misfits = new Set<string>();

	constructor(file: string, reading: Reading) {
		this.#file = file;
		this.#reading = reading;
	}

	/** Returns whether a field contains personal data, which is then reported. */
	omits(name: string): boolean {
		const isPersonal = PERSONAL_LABEL.test(name);
		if (isPersonal && this.#omitted.size < MAX_LISTED) this.#omitted.add(name);
		return isPersonal;
	}

	/** Removes the readings from the message, and yields the blocks that they complete. */
	*take(): Generator<SampleBlock> {
		for (const { name, time, value } of this.sensor.readings.splice(0)) {
			const builder = this.#builderOf(name, value);
			if (builder.isJson) builder.pushJson(time as number, plain(value));
			else this.#pushNumber(builder, time as number, value);
			const block = builder.isFull ? builder.take() : undefined;
			if (block !== undefined) yield block;
		}
	}

	/** Reports the guesses and omissions, and yields the remaining samples. */
	*flush(): Generator<SampleBlock> {
		const [file, reading] = [this.#file, this.#reading];
		const guessed = this.#guessed.splice(0).slice(0, MAX_LISTED).join(", ");
		if (guessed)
			reading.note("type_assumed", phrase`${file}: these types were guessed from names: ${guessed}.`);
		for (const note of this.message.notes) reading.note("type_assumed", `${file}: ${note}`);
		const secrets = this.message.ignored.map(({ path }) => path?.key);
		const named = secrets.map((key) => (typeof key === "number" ? `#${key + 1}` : String(key)));
		reading.noteSkipped(file, new Set([...this.#omitted, ...named]));
		yield* lastBlocks(this.#builders.values());
	}

	/** Returns the builder of a value's signal. A unit that cannot be converted to the first one gets a signal of its own. */
	#builderOf(name: string, value: unknown): BlockBuilder {
		const builder = this.#builders.get(name) ?? this.#add(name, value);
		const [unit, first] = [unitByValue(value), builder.signal.unit];
		if (builder.isJson || unit === undefined || first === null || !areIncompatible(unit, first))
			return builder;
		const apart = nameWithUnit(name, unit);
		this.#reading.note(
			"unit_assumed",
			phrase`${this.#file}: the unit of "${name}" changes. Its values in ${unit} were stored in "${apart}".`,
		);
		return this.#builders.get(apart) ?? this.#add(apart, value);
	}

	#add(name: string, first: unknown): BlockBuilder {
		if (this.#builders.size >= MAX_SIGNALS)
			throw unreadable(this.#file, phrase`more than ${MAX_SIGNALS} signals`);
		const { type, unit } = this.sensor.columns.declared(name) ?? {};
		const isNumber = type !== STRUCTURED.type && numberIn(first) !== undefined;
		const signal = {
			name,
			unit: (isNumber && (unit || unitByValue(first))) || null,
			rateHz: null,
			...(isNumber && type && { type }),
		};
		if (signal.type && type !== OTHER_NUMBER.type) this.#guessed.push(`${name} (${type})`);
		const builder = new BlockBuilder(signal, isNumber ? "numbers" : "json");
		this.#builders.set(name, builder);
		return builder;
	}

	#pushNumber(builder: BlockBuilder, time: number, value: unknown): void {
		const { name, unit } = builder.signal;
		const number = numberIn(value);
		if (number !== undefined) builder.pushNumber(time, inUnit(number, unitByValue(value), unit));
		else if (!this.#misfits.has(name)) {
			this.#misfits.add(name);
			const text = JSON.stringify(value).slice(0, 60);
			this.#reading.note(
				"value_unreadable",
				phrase`${this.#file}: values of "${name}" that are not numbers in its unit were skipped, such as ${text}.`,
			);
		}
	}
}

const plain = (value: unknown): JsonValue => (isRecord(value) ? value.value : value) as JsonValue;
