import { crc32 } from "node:zlib";
import { getOrInsert } from "../../../infrastructure/get-or-insert.ts";
import type { SensorDescriptor, SeriesDescriptor } from "../write/descriptors.ts";
import type { SealedRow } from "../write/flush.ts";
import type { RunEnds } from "../write/run-ends.ts";
import type { SensorHandle } from "../write/sensor-handle.ts";
import type { SeriesHandle } from "../write/series-handle.ts";

/**
 * Identifies the flush (one write transaction) that a group of rows came from. If that flush committed, the rows must
 * not be written again.
 */
export interface FlushOrigin {
	readonly writerId: string;
	readonly shard: number;
	readonly flushId: number;
}

/** The last batch of a device session whose samples are all in this group or an earlier one. */
export interface SpilledSession {
	readonly sensor: SensorHandle;
	readonly session: string;
	readonly seq: number;
	readonly runEnds?: RunEnds | undefined;
}

/** Rows and sessions that are written as one record and applied atomically. */
export interface SpillGroup {
	readonly rows: readonly SealedRow[];
	readonly sessions: readonly SpilledSession[];
	readonly origin?: FlushOrigin | undefined;
}

/** Resolves the sensor and series descriptors in a record to handles. */
export interface HandleDirectory {
	sensor(descriptor: SensorDescriptor): SensorHandle;
	series(sensor: SensorHandle, descriptor: SeriesDescriptor): SeriesHandle;
}

/** The header that precedes each record. */
export interface RecordHeader {
	/** Zero-based number of the record in its segment. It does not change when other records are lost. */
	readonly number: number;
	/** Payload size in bytes. */
	readonly length: number;
	readonly samples: number;
	/** How many of the samples belong to waveforms. */
	readonly waveformSamples: number;
	/** CRC-32 of the payload. */
	readonly checksum: number;
}

interface RowIndex {
	series: number;
	t0: number;
	samples: number;
	/** Absent in older files, whose rows last at most `HISTORY.chunkSpanMs`. */
	spanMs?: number;
	waveform: boolean;
	length: number;
}

interface RecordIndex {
	sensors: SensorDescriptor[];
	series: { sensor: number; descriptor: SeriesDescriptor }[];
	rows: RowIndex[];
	sessions: (Omit<SpilledSession, "sensor"> & { sensor: number })[];
	origin?: FlushOrigin | undefined;
}

/** The end of a spill file's name, which is `<sort key>_<segment id>.spill`. */
export const SUFFIX = ".spill";
/** Starts every record, so that a scan can resynchronise after a damaged one. */
export const RECORD_MAGIC = Buffer.from("SPL\x01", "latin1");
/** Magic, number, length, samples, waveform samples, checksum of the payload, checksum of the header. */
export const HEADER_BYTES = 28;

/** Encodes a group as one record: the header, a JSON index, then the unmodified rows. */
export function encodeRecord(number: number, group: SpillGroup): Buffer[] {
	const sensors = new Map<SensorHandle, number>();
	const series = new Map<SeriesHandle, number>();
	const indexIn = <T>(map: Map<T, number>, key: T) => getOrInsert(map, key, () => map.size);
	const rows = group.rows.map((row) => {
		indexIn(sensors, row.series.sensor);
		const { bytes, samples, spanMs, t0 } = row;
		// Full spill files drop their waveforms.
		const waveform = row.waveform && !row.series.sensor.isAcknowledged;
		return { series: indexIn(series, row.series), t0, samples, spanMs, waveform, length: bytes.length };
	});
	const sessions = group.sessions.map(({ sensor, ...batch }) => ({
		sensor: indexIn(sensors, sensor),
		...batch,
	}));
	return assemble(
		number,
		{
			sensors: [...sensors.keys()].map(({ descriptor }) => descriptor),
			series: [...series.keys()].map(({ sensor, descriptor }) => ({
				sensor: sensors.get(sensor)!,
				descriptor,
			})),
			rows,
			sessions,
			origin: group.origin,
		},
		group.rows.map(({ bytes }) => bytes),
	);
}

/** Decodes a payload. Its checksum must already have been verified. */
export function decodeRecord(payload: Buffer, handles: HandleDirectory): SpillGroup {
	const { index, from } = readIndex(payload);
	const sensors = index.sensors.map((descriptor) => handles.sensor(descriptor));
	const series = index.series.map(({ sensor, descriptor }) => handles.series(sensors[sensor]!, descriptor));
	let at = from;
	const rows = index.rows.map(({ series: position, t0, samples, spanMs = 0, waveform, length }) => {
		const bytes = payload.subarray(at, at + length);
		at += length;
		return { series: series[position]!, t0, samples, spanMs, waveform, bytes, ordinal: 0 };
	});
	const sessions = index.sessions.map(({ sensor, ...batch }) => ({
		sensor: sensors[sensor]!,
		...batch,
	}));
	return { rows, sessions, origin: index.origin };
}

/** Re-encodes a record without its waveform rows. */
export function withoutWaveforms(number: number, payload: Buffer): Buffer[] {
	const { index, from } = readIndex(payload);
	const scalarRows: Buffer[] = [];
	let at = from;
	for (const { waveform, length } of index.rows) {
		if (!waveform) scalarRows.push(payload.subarray(at, at + length));
		at += length;
	}
	return assemble(number, { ...index, rows: index.rows.filter(({ waveform }) => !waveform) }, scalarRows);
}

/** Reads the header at offset `at`. Returns `undefined` if there is no header with a valid checksum. */
export function readHeader(bytes: Buffer, at: number): RecordHeader | undefined {
	if (at + HEADER_BYTES > bytes.length) return undefined;
	const header = bytes.subarray(at, at + HEADER_BYTES);
	if (!header.subarray(0, 4).equals(RECORD_MAGIC)) return undefined;
	if (crc32(header.subarray(0, HEADER_BYTES - 4)) !== header.readUInt32LE(HEADER_BYTES - 4)) return undefined;
	return {
		number: header.readUInt32LE(4),
		length: header.readUInt32LE(8),
		samples: header.readUInt32LE(12),
		waveformSamples: header.readUInt32LE(16),
		checksum: header.readUInt32LE(20),
	};
}

function readIndex(payload: Buffer): { index: RecordIndex; from: number } {
	const from = 4 + payload.readUInt32LE(0);
	return { index: JSON.parse(payload.toString("utf8", 4, from)) as RecordIndex, from };
}

function assemble(number: number, index: RecordIndex, rows: readonly Buffer[]): Buffer[] {
	const text = Buffer.from(JSON.stringify(index), "utf8");
	const size = Buffer.alloc(4);
	size.writeUInt32LE(text.length);
	const body = [size, text, ...rows];
	const total = (of: (row: RowIndex) => number) => index.rows.reduce((sum, row) => sum + of(row), 0);
	const header = Buffer.alloc(HEADER_BYTES);
	RECORD_MAGIC.copy(header);
	header.writeUInt32LE(number, 4);
	header.writeUInt32LE(
		body.reduce((sum, part) => sum + part.length, 0),
		8,
	);
	header.writeUInt32LE(
		total((row) => row.samples),
		12,
	);
	header.writeUInt32LE(
		total((row) => (row.waveform ? row.samples : 0)),
		16,
	);
	header.writeUInt32LE(
		body.reduce((sum, part) => crc32(part, sum), 0),
		20,
	);
	header.writeUInt32LE(crc32(header.subarray(0, HEADER_BYTES - 4)), HEADER_BYTES - 4);
	return [header, ...body];
}
