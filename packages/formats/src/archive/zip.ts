import { ZipWriter } from "@zip.js/zip.js/lib/zip-core-custom.js";

/** The files of an archive, by path. A file whose path ends in `.gz` is compressed with gzip. */
export type PackedFiles = Map<string, Iterable<string> | AsyncIterable<string | Uint8Array>>;

// The DOM types lack `from`, but only the server writes archives.
const streams = ReadableStream as unknown as {
	from(chunks: unknown): ReadableStream<Uint8Array<ArrayBuffer>>;
};

async function* encoded(
	chunks: Iterable<string> | AsyncIterable<string | Uint8Array>,
): AsyncGenerator<Uint8Array> {
	const encoder = new TextEncoder();
	for await (const chunk of chunks) yield typeof chunk === "string" ? encoder.encode(chunk) : chunk;
}

/** Generates a ZIP archive at the pace of the consumer. */
export async function* zip(files: PackedFiles): AsyncGenerator<Uint8Array> {
	let output: TransformStreamDefaultController;
	const { readable, writable } = new TransformStream({ start: (controller) => (output = controller) });
	const pack = async (writer: ZipWriter<unknown>): Promise<void> => {
		for (const [path, chunks] of files) {
			const bytes = streams.from(encoded(chunks));
			await writer.add(path, path.endsWith(".gz") ? bytes.pipeThrough(new CompressionStream("gzip")) : bytes);
		}
		await writer.close();
	};
	pack(new ZipWriter(writable, { level: 0, useWebWorkers: false })).catch((error) => output.error(error));
	yield* readable;
}
