import { once } from "node:events";
import { createReadStream } from "node:fs";
import { pipeline } from "node:stream";
import { pipeline as piped } from "node:stream/promises";
import { constants, createGunzip, createGzip, createZstdCompress, createZstdDecompress } from "node:zlib";
import type pg from "pg";
import { from as copyFrom, to as copyTo } from "pg-copy-streams";
import { SECTION_MS } from "../history-limits.ts";
import { fromDifferences, toDifferences } from "../packing/code-differences.ts";
import { bytesField } from "../packing/packed-row.ts";
import { decodeTime } from "../read/binary-arrays.ts";
import { decodeChunk, READ_COLUMNS, READ_FIELDS, type StoredChunk, timestamp } from "../read/chunk-query.ts";
import { CopyRowReader } from "../read/copy-row-reader.ts";
import type { TimeRange } from "../read/stored-hours.ts";
import { COPY_HEADER, COPY_TRAILER, NULL_FIELD, PACKED_COLUMNS } from "../write/copy-encoder.ts";

/** The columns that readers decode, followed by the remaining columns of a chunk row. */
const COLUMNS = `${READ_COLUMNS}, series_id, lo, hi, arrived_at, clock_set_ms`;
const FIELDS = COLUMNS.split(",").length;
const ALL_COLUMNS = `${COLUMNS}, ${PACKED_COLUMNS}`;

const GZIP_FIRST_BYTE = 0x1f;

/** Differences rarely repeat, so entropy coding does the work. Short matches would only disturb it. */
const ZSTD = {
	params: {
		[constants.ZSTD_c_compressionLevel]: 1,
		[constants.ZSTD_c_minMatch]: 7,
		[constants.ZSTD_c_checksumFlag]: 1,
	},
};

/**
 * Buffer size for reading and decompressing, in bytes. It is large because each buffer waits for a thread of the pool.
 */
const BUFFER_BYTES = 262_144;

/** A byte range of a file: `start` is inclusive, `end` is exclusive. */
export interface Section {
	readonly start: number;
	readonly end: number;
}

/**
 * Yields the chunks that start within one section (see `SECTION_MS`) in the file format: compressed PostgreSQL binary
 * COPY, which can be read without the database and copied back into it.
 *
 * @param isPacked selects Zstandard, with the columns of packed rows and their value codes as differences. Otherwise the
 * section has only arrays, and is gzipped.
 */
export async function* packSection(
	client: pg.ClientBase,
	seriesId: number,
	from: number,
	isPacked: boolean,
): AsyncGenerator<Buffer> {
	const range = `t0 >= '${timestamp(from)}' and t0 < '${timestamp(from + SECTION_MS)}'`;
	const rows = client.query(
		copyTo(`copy (select ${isPacked ? ALL_COLUMNS : COLUMNS} from sensor_attribute_chunks
			where series_id = ${Math.trunc(seriesId)} and ${range} order by t0, seq) to stdout (format binary)`),
	);
	const withDifferences = (fields: Fields): Fields => convertCodes(fields, toDifferences);
	if (isPacked) yield* pipeline(mapRows(rows, withDifferences), createZstdCompress(ZSTD), leaveErrorToReader);
	// Use the fastest level. Higher levels save about 10% and take several times as long.
	else yield* pipeline(rows, createGzip({ level: 1 }), leaveErrorToReader);
}

/** Visits, in time order, the chunks of a section that start within a time range. */
export async function readSection(
	path: string,
	section: Section,
	{ from, to }: TimeRange,
	visit: (chunk: StoredChunk) => void,
): Promise<void> {
	const rows = new CopyRowReader((columns) => {
		const t0 = decodeTime(columns[0]!);
		// Filter first, because decoding samples takes most of the time.
		if (t0 >= from && t0 <= to)
			visit(decodeChunk(columns, convertCodes(columns, fromDifferences).slice(FIELDS)));
	});
	await rows.read((await openSection(path, section)).content);
}

/**
 * Copies the chunks of a section back into the database.
 *
 * @param seriesId the series that the file now belongs to. After a removal, its rows still name the visible series.
 */
export async function unpackSection(
	client: pg.ClientBase,
	seriesId: number,
	path: string,
	section: Section,
): Promise<void> {
	const { content, isPacked } = await openSection(path, section);
	const columns = isPacked ? ALL_COLUMNS : COLUMNS;
	const rows = client.query(copyFrom(`copy sensor_attribute_chunks (${columns}) from stdin (format binary)`));
	const id = Buffer.alloc(4);
	id.writeInt32BE(seriesId);
	await piped(
		mapRows(content, (fields) => convertCodes(fields, fromDifferences).with(READ_FIELDS, id)),
		rows,
	);
}

/** Returns the decompressed content of a section, and its format. */
async function openSection(
	path: string,
	{ end, start }: Section,
): Promise<{ content: AsyncIterable<Buffer>; isPacked: boolean }> {
	const file = createReadStream(path, { start, end: end - 1, highWaterMark: BUFFER_BYTES });
	await once(file, "readable");
	const first: Buffer | null = file.read();
	if (first === null) throw new Error("a history file ends before its section");
	file.unshift(first);
	const isPacked = first[0] !== GZIP_FIRST_BYTE;
	const decompress = (isPacked ? createZstdDecompress : createGunzip)({ chunkSize: BUFFER_BYTES });
	return { content: pipeline(file, decompress, leaveErrorToReader), isPacked };
}

/** The fields of a COPY row. */
type Fields = (Buffer | null)[];

/** Converts the value codes of a packed row. `bits` is their width. */
type CodeConverter = (codes: Buffer, bits: number) => Buffer;

/** Returns the fields of a row with converted value codes, if it has any. */
function convertCodes(columns: Fields, convert: CodeConverter): Fields {
	const [bits, codes] = columns.slice(FIELDS).slice(-2);
	return codes ? columns.with(-1, convert(codes, bits!.readInt16BE())) : columns;
}

/** Changes the fields of each row in a COPY stream. */
async function* mapRows(
	stream: AsyncIterable<Buffer>,
	change: (fields: Fields) => Fields,
): AsyncGenerator<Buffer> {
	const pieces: Buffer[] = [COPY_HEADER];
	const rows = new CopyRowReader((columns) => {
		pieces.push(Buffer.of(0, columns.length));
		for (const field of change(columns)) pieces.push(field ? bytesField(field) : NULL_FIELD);
	});
	for await (const bytes of stream) {
		await rows.push(bytes);
		yield Buffer.concat(pieces.splice(0));
	}
	yield COPY_TRAILER;
}

/**
 * Yields the non-empty sections with their indexes.
 * @param starts the start offset of each section, followed by the end offset of the last one
 */
export function* sectionsOf(starts: ArrayLike<number>): Generator<Section & { readonly index: number }> {
	for (let index = 0; index + 1 < starts.length; index++) {
		const [start, end] = [starts[index]!, starts[index + 1]!];
		if (end > start) yield { index, start, end };
	}
}

/** No-op `pipeline` callback. An error destroys the last stream, so the reader of that stream receives it. */
const leaveErrorToReader = (): void => {};
