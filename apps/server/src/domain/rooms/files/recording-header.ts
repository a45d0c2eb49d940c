import { createReadStream } from "node:fs";
import { pipeline, type Readable } from "node:stream";
import { createGunzip, createGzip } from "node:zlib";

/** The first line of an attached recording, which is the only one with names. */
interface Header {
	readonly signals: readonly { readonly sensor_name: string }[];
}

const NEWLINE = 0x0a;

/** Returns the content of a recording's file with other names for its sensors, or undefined if no name changes. */
export async function withSensorNames(
	path: string,
	rename: (name: string) => string,
): Promise<Readable | undefined> {
	const line = await readFirstLine(path);
	const header = JSON.parse(line.toString()) as Header;
	if (header.signals.every(({ sensor_name }) => rename(sensor_name) === sensor_name)) return undefined;
	const signals = header.signals.map((signal) => ({ ...signal, sensor_name: rename(signal.sensor_name) }));
	async function* content(): AsyncGenerator<Buffer> {
		yield Buffer.from(JSON.stringify({ ...header, signals }));
		let toSkip = line.length;
		for await (const chunk of unpacked(path)) {
			if (toSkip < chunk.length) yield chunk.subarray(toSkip);
			toSkip = Math.max(toSkip - chunk.length, 0);
		}
	}
	// The reader of the result gets any error.
	return pipeline(content, createGzip(), () => {});
}

/** Returns the line without its line break. */
async function readFirstLine(path: string): Promise<Buffer> {
	const chunks: Buffer[] = [];
	for await (const chunk of unpacked(path)) {
		const end = chunk.indexOf(NEWLINE);
		if (end !== -1) return Buffer.concat([...chunks, chunk.subarray(0, end)]);
		chunks.push(chunk);
	}
	return Buffer.concat(chunks);
}

/** The reader of the result gets any error. */
const unpacked = (path: string): AsyncIterable<Buffer> =>
	pipeline(createReadStream(path), createGunzip(), () => {});
