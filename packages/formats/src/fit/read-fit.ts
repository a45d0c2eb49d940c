import { phrase } from "@sensocto/protocol";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import { ByteStream, viewOf } from "../recording/byte-stream.ts";
import type { FileSource, Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { terminatedText } from "../recording/text-stream.ts";
import { unreadable } from "../recording/unreadable.ts";
import { emptyPoint, type TrackPoint, TrackSignals } from "../track/track-points.ts";
import { type FitDefinition, type FitField, type FitValues, readFields } from "./fit-fields.ts";
import { accumulate12, FitBeats, StoredHeartRates, unpack12 } from "./fit-heart.ts";
import {
	IDENTIFYING,
	MESSAGE_NAMES,
	MESSAGES,
	OTHER_FIELDS,
	READ_FIELDS,
	type ScaledField,
	TRACK_FIELDS,
} from "./fit-profile.ts";

/** FIT counts seconds from 1989-12-31 UTC. */
const EPOCH_MS = 631_065_600_000;
const DEGREES = 180 / 2 ** 31;

/** Smaller timestamps count the seconds since the device was switched on. */
const MIN_ABSOLUTE = 0x1000_0000;

/** Field number of a message's timestamp. */
const TIMESTAMP = 253;

/** Maximum number of developer fields, and of the skipped kinds of data that are listed. */
const MAX_KINDS = 256;

const STORED_HEART_RATE: Signal = { name: "Stored heart rate", type: "heartrate", unit: "bpm", rateHz: null };
const MONITORED_HEART_RATE: Signal = { ...STORED_HEART_RATE, name: "Heart rate" };

/** Reads the records of a Garmin FIT file with their developer fields, beat-to-beat intervals and stored heart rates. */
export async function* readFit(file: FileSource, reading: Reading): AsyncGenerator<SampleBlock> {
	const bytes = new ByteStream(file.open());
	const run = new FitRun(file.name, reading);
	try {
		// Some applications concatenate several activities in one file.
		for (let part = 0; ; part++) {
			const size = await readHeader(bytes, file.name, part, reading);
			if (size === 0) break;
			const end = bytes.position + size;
			while (bytes.position < end) {
				if (!(await run.readMessage(bytes))) break;
				yield* run.take();
			}
			if (bytes.position < end) {
				reading.note(
					"cut_short",
					phrase`${file.name} is truncated or damaged. The data up to that point was read.`,
				);
				break;
			}
			await bytes.skip(2); // Checksum.
		}
	} finally {
		await bytes.close();
	}
	yield* run.end();
	if (run.isEmpty) throw unreadable(file.name, phrase`no records`, phrase`Choose an activity file.`);
}

/** Reads a file header. Returns the size of the messages in bytes, or 0 if there is no further part. */
async function readHeader(bytes: ByteStream, file: string, part: number, reading: Reading): Promise<number> {
	const head = (await bytes.take(12)).slice();
	if (part > 0 && head.length < 12) return 0;
	if (String.fromCharCode(...head.subarray(8, 12)) !== ".FIT") {
		reading.note("cut_short", phrase`${file} is truncated or damaged. The data up to that point was read.`);
		return 0;
	}
	await bytes.skip(head[0]! - 12);
	return viewOf(head).getUint32(4, true);
}

class FitRun {
	readonly #file: string;
	readonly #definitions = new Map<number, FitDefinition>();
	readonly #signals: TrackSignals;
	readonly #reading: Reading;
	readonly #full: SampleBlock[] = [];
	readonly #beats = new FitBeats(this.#full);
	readonly #stored = new StoredHeartRates();
	readonly #builders = new Map<Signal, BlockBuilder>();
	/** Descriptions of developer fields, by {@link developerKey}. */
	readonly #described = new Map<number, ScaledField & { readonly baseType: number }>();
	readonly #skipped = new Set<string>();
	/** Timestamp of the latest message that had one, in FIT seconds. */
	#seconds = 0;
	/** Time at which a device without a calendar was switched on, in ms since 1970. */
	#bootMs: number | undefined;
	/** Distance from packed fields, in 1/16 m. */
	#distance = 0;
	#hasBeats = false;

	constructor(file: string, reading: Reading) {
		this.#file = file;
		this.#reading = reading;
		this.#signals = new TrackSignals(file, reading);
	}

	get isEmpty(): boolean {
		return this.#signals.count === 0 && this.#builders.size === 0 && !this.#hasBeats;
	}

	/** Reads one message. Returns false if the file ends within it, or if it has no definition. */
	async readMessage(bytes: ByteStream): Promise<boolean> {
		const [header] = await bytes.take(1);
		if (header === undefined) return false;
		const isCompressed = (header & 0x80) !== 0;
		const local = isCompressed ? (header >> 5) & 0x03 : header & 0x0f;
		if (!isCompressed && (header & 0x40) !== 0) return this.#define(bytes, local, (header & 0x20) !== 0);
		const definition = this.#definitions.get(local);
		if (definition === undefined) return false;
		const message = await bytes.take(definition.size);
		if (message.length < definition.size) return false;
		if (isCompressed) {
			const offset = header & 0x1f;
			this.#seconds += (offset - (this.#seconds & 0x1f)) & 0x1f;
		}
		const values = readFields(definition.fields, definition.isLittle, message);
		this.#seconds = values.get(TIMESTAMP)?.[0] ?? this.#seconds;
		this.#dispatch(definition, values, message);
		return true;
	}

	/** Removes and returns the full blocks. */
	take(): SampleBlock[] {
		return this.#full.splice(0);
	}

	*end(): Generator<SampleBlock> {
		this.#beats.end(() => this.#timeMs());
		yield* this.take();
		yield* this.#signals.end();
		yield* lastBlocks([this.#beats.builder, ...this.#builders.values()]);
		this.#reading.noteSkipped(this.#file, this.#skipped);
	}

	async #define(bytes: ByteStream, local: number, hasMore: boolean): Promise<boolean> {
		const head = (await bytes.take(5)).slice();
		if (head.length < 5) return false;
		const isLittle = head[1] === 0;
		const table = (await bytes.take(head[4]! * 3)).slice();
		if (table.length < head[4]! * 3) return false;
		const fields = fieldsOf(table);
		const [count = 0] = hasMore ? await bytes.take(1) : [];
		const more = await bytes.take(count * 3);
		if (more.length < count * 3) return false;
		const developerFields = fieldsOf(more);
		const size = [...fields, ...developerFields].reduce((sum, field) => sum + field.size, 0);
		this.#definitions.set(local, {
			global: viewOf(head).getUint16(2, isLittle),
			isLittle,
			fields,
			developerFields,
			size,
		});
		return true;
	}

	#dispatch(definition: FitDefinition, values: FitValues, message: Uint8Array): void {
		const { global } = definition;
		if (global === MESSAGES.record) this.#takeRecord(definition, values, message);
		else if (global === MESSAGES.hrv) {
			this.#hasBeats ||= values.has(0);
			this.#beats.add(values.get(0) ?? [], () => this.#timeMs());
		} else if (global === MESSAGES.hr)
			for (const [ms, bpm] of this.#stored.read(values, values.has(TIMESTAMP) ? this.#timeMs() : Number.NaN))
				this.#push(STORED_HEART_RATE, ms, bpm);
		else if (global === MESSAGES.fieldDescription) this.#describe(values);
		else if (global === MESSAGES.monitoring && values.has(27)) {
			// Field 26 has the low 16 bits of the timestamp, and field 27 the heart rate, or 0 if it is unknown.
			this.#seconds += ((values.get(26)?.[0] ?? this.#seconds) - this.#seconds) & 0xffff;
			if (values.get(27)![0]! > 0) this.#push(MONITORED_HEART_RATE, this.#timeMs(), values.get(27)![0]!);
		} else if (!IDENTIFYING.has(global)) this.#skip(MESSAGE_NAMES[global] ?? `message ${global}`);
		if (global === MESSAGES.event && this.#seconds >= MIN_ABSOLUTE) this.#beats.reach(this.#timeMs());
	}

	/** Returns the time of the latest timestamp, in ms since 1970. */
	#timeMs(): number {
		if (this.#seconds >= MIN_ABSOLUTE) return EPOCH_MS + this.#seconds * 1_000;
		this.#bootMs ??= this.#reading.startOf(this.#file) - this.#seconds * 1_000;
		return this.#bootMs + this.#seconds * 1_000;
	}

	#takeRecord({ developerFields, isLittle }: FitDefinition, values: FitValues, message: Uint8Array): void {
		const point = this.#pointOf(values);
		this.#beats.reach(point.time);
		this.#full.push(...this.#signals.take(point));
		const push = ({ offset = 0, scale, signal }: ScaledField, [value]: readonly number[]): void =>
			this.#push(signal, point.time, value! / scale - offset);
		for (const [number, value] of values)
			if (OTHER_FIELDS.has(number)) push(OTHER_FIELDS.get(number)!, value);
			else if (!READ_FIELDS.has(number)) this.#skip(`record field ${number}`);
		const own = developerFields.map(({ baseType: application, number, size }) => {
			const key = developerKey(application, number);
			return { number: key, size, baseType: this.#described.get(key)?.baseType ?? BYTES };
		});
		const size = own.reduce((sum, field) => sum + field.size, 0);
		for (const [key, value] of readFields(own, isLittle, message.subarray(message.length - size))) {
			const field = this.#described.get(key);
			if (field !== undefined && value.length === 1) push(field, value);
			else this.#skip(field?.signal.name ?? `developer field ${key & 0xff}`);
		}
	}

	#describe(values: FitValues): void {
		const [application = 0, number = 0, baseType = BYTES, scale, offset = 0] = [0, 1, 2, 6, 7].map(
			(field) => values.get(field)?.[0],
		);
		const text = (field: number): string => terminatedText(Uint8Array.from(values.get(field) ?? []));
		const key = developerKey(application, number);
		const signal = { name: text(3) || `Field ${number}`, unit: text(8) || null, rateHz: null };
		if (this.#described.size < MAX_KINDS && !this.#described.has(key))
			this.#described.set(key, { signal, baseType, scale: scale || 1, offset });
	}

	#pointOf(values: FitValues): TrackPoint {
		const point = emptyPoint();
		const first = (field: number): number => values.get(field)?.[0] ?? Number.NaN;
		point.time = this.#timeMs();
		point.latitude = first(0) * DEGREES;
		point.longitude = first(1) * DEGREES;
		const altitude = values.get(78)?.[0] ?? first(2);
		point.altitude = altitude / 5 - 500;
		// Older watches pack the speed and the low bits of the distance into one field.
		const [speed, distance] = unpack12(values.get(8) ?? []);
		if (distance !== undefined) {
			this.#distance = accumulate12(this.#distance, distance);
			point.values.set("speed", speed! / 100).set("distance", this.#distance / 16);
		}
		for (const [field, signal, scale] of TRACK_FIELDS) {
			const value = values.get(field)?.[0];
			if (value !== undefined) point.values.set(signal, value / scale);
		}
		return point;
	}

	#push(signal: Signal, ms: number, value: number): void {
		const builder = this.#builders.get(signal) ?? new BlockBuilder(signal);
		this.#builders.set(signal, builder);
		builder.pushNumber(ms, value);
		if (builder.isFull) this.#full.push(builder.take()!);
	}

	#skip(kind: string): void {
		if (this.#skipped.size < MAX_KINDS) this.#skipped.add(kind);
	}
}

/** Base type of a byte array. */
const BYTES = 13;

const developerKey = (application: number, field: number): number => application * 256 + field;

/** Parses the field definitions of a message: three bytes each. */
function fieldsOf(table: Uint8Array): FitField[] {
	return Array.from({ length: table.length / 3 }, (_, index) => ({
		number: table[index * 3]!,
		size: table[index * 3 + 1]!,
		baseType: table[index * 3 + 2]!,
	}));
}
